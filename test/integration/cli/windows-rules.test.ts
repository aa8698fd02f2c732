import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { freePortRow, freePorts } from '../../tools/support/free-ports.ts'
import { isMissing, slotscope, startSlotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes } from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { CLUSTER_ARGUMENTS } from '../trib/trib-cluster.ts'

const home = mkdtempSync(join(tmpdir(), 'slotscope-windows-'))
const env = {
  SLOTSCOPE_HOME: home,
  XDG_DATA_HOME: home,
  NODE_OPTIONS: `--import ${join(import.meta.dirname, '../../tools/support/windows-rules.ts')}`,
}
afterAll(() => rmSync(home, { recursive: true, force: true }))

describe('where folders can’t be synced and processes can’t be paused, as on Windows', () => {
  it('a node keeps its data and its configuration', async () => {
    const [port] = (await freePorts(1)) as [number]
    const args = [
      'node',
      '--port',
      String(port),
      '--dir',
      home,
      '--appendonly',
      'yes',
      '--appendfsync',
      'always',
      '--cluster-enabled',
      'yes',
      '--cluster-require-full-coverage',
      'no',
    ]
    const ask = (...words: string[]): Promise<string> =>
      slotscope(['cli', '-p', String(port), ...words], { env }).then(({ stdout }) => stdout.trim())
    const node = startSlotscope(args, { env })
    await until('it answers', async () => (await ask('ping')) === 'PONG', 20_000)
    expect(await ask('cluster', 'addslotsrange', '0', '16383')).toBe('OK')
    await until('it serves', async () => (await ask('set', 'a', '1')) === 'OK', 20_000)
    expect(await node.stop()).toBe(0)
    const again = startSlotscope(args, { env })
    await until('it has the key', async () => (await ask('get', 'a')) === '1', 20_000)
    expect(await again.stop()).toBe(0)
  })

  it.skipIf(isMissing('redis-server', 'trib by Windows’ rules'))('trib makes a cluster', async () => {
    const nodes = await startNodes('redis-server', 3, CLUSTER_ARGUMENTS)
    try {
      const made = await slotscope(['trib', 'create', '--yes', ...nodes.map(({ port }) => `127.0.0.1:${port}`)], {
        env,
      })
      expect(made.code, made.stdout + made.stderr).toBe(0)
    } finally {
      await stopNodes(nodes)
    }
  })

  for (const engine of ['embedded', 'redis-server'])
    it.skipIf(engine !== 'embedded' && isMissing(engine, 'sandboxes by Windows’ rules'))(
      `a sandbox of ${engine} nodes starts and stops`,
      async () => {
        const port = await freePortRow(3)
        const sandbox = startSlotscope(
          ['sandbox', 'up', '--engine', engine, '--port', String(port), '--replicas', '0'],
          {
            env,
          },
        )
        await until(`it is ready; it said: ${sandbox.output()}`, () => sandbox.output().includes('is ready'), 20_000)
        expect(await sandbox.stop('SIGINT')).toBe(0)
      },
    )
})
