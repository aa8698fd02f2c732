import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePorts } from '../support/free-ports.ts'
import { onPath, run, start } from '../support/program.ts'
import { startNodes, stopNodes } from '../support/redis-nodes.ts'
import { until } from '../support/until.ts'

/** twemproxy knows no cluster, so it gets three servers of its own. */
export async function startTwemproxy(): Promise<{ readonly port: number; stop(): Promise<void> }> {
  const program = onPath('nutcracker')
  if (program === undefined) throw new Error('twemproxy is missing: apt-get install nutcracker')
  const servers = await startNodes('redis-server', 3, ['--save', ''])
  const [port, statsPort] = (await freePorts(2)) as [number, number]
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-bench-'))
  const pool = [
    'pool:',
    `  listen: 127.0.0.1:${port}`,
    '  redis: true',
    '  servers:',
    ...servers.map((server) => `    - 127.0.0.1:${server.port}:1`),
  ]
  writeFileSync(join(folder, 'pool.yml'), `${pool.join('\n')}\n`)
  const proxy = start(program, ['-c', join(folder, 'pool.yml'), '-a', '127.0.0.1', '-s', String(statsPort)])
  await until('twemproxy answers', async () => (await run('redis-cli', ['-p', String(port), 'get', 'a'])).code === 0)
  return {
    port,
    async stop() {
      await proxy.stop('SIGINT')
      await stopNodes(servers)
      rmSync(folder, { recursive: true })
    },
  }
}
