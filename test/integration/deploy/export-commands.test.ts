import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { startSandbox } from '../../../src-main/library.ts'
import { run, slotscope } from '../../tools/support/program.ts'

const parent = mkdtempSync(join(tmpdir(), 'slotscope-export-'))
afterAll(() => rmSync(parent, { recursive: true }))

async function exported(format: string, ...args: string[]): Promise<string> {
  const folder = join(mkdtempSync(join(parent, format)), 'cluster')
  const { code, stderr } = await slotscope(['export', format, '--out', folder, ...args])
  expect(code, stderr).toBe(0)
  return folder
}

it('the export of a cluster that uses TLS has no port for plain text', async () => {
  await using sandbox = await startSandbox({ replicas: 0, tls: true })
  const folder = await exported(
    'redis-conf',
    `127.0.0.1:${sandbox.addresses[0]!.port}`,
    '--tls',
    '--cacert',
    sandbox.tls!.caFile,
  )
  const lines = readFileSync(join(folder, 'conf/redis-7000.conf'), 'utf8').match(
    /^(port|tls-(port|cluster|replication)) .*/gm,
  )
  expect(lines).toEqual(['port 0', 'tls-port 7000', 'tls-cluster yes', 'tls-replication yes'])
})

it('an export of a cluster with other numbers of nodes keeps its settings', async () => {
  await using sandbox = await startSandbox({ replicas: 0 })
  const { port } = sandbox.addresses[0]!
  await slotscope(['cli', '-p', String(port), 'config', 'set', 'maxmemory-policy', 'allkeys-lfu'])
  const folder = await exported('redis-conf', `127.0.0.1:${port}`, '--masters', '4', '--replicas', '2')
  expect(readFileSync(join(folder, 'README.md'), 'utf8')).toContain('4 primaries, 8 replicas')
  expect(readFileSync(join(folder, 'conf/redis-7011.conf'), 'utf8')).toContain('\nmaxmemory-policy allkeys-lfu\n')
})

it('a review without options reads all documents of a Kubernetes export', async () => {
  const { code, stdout, stderr } = await slotscope(['review', await exported('kubernetes')])
  expect(stdout + stderr).toContain('Primaries: 3. Replicas: 3.')
  expect(code).toBe(0)
})

it('the scripts read a folder with a blank in its name, as CONFIG REWRITE saves it', async () => {
  const folder = await exported('redis-conf')
  const conf = join(folder, 'conf/redis-7000.conf')
  appendFileSync(conf, 'dir "/srv/my shop/data/7000"\n')
  const { stdout } = await run('sh', [
    '-c',
    '. "$(find "$0" -name common.sh)"; setting dir redis-server "$1"',
    folder,
    conf,
  ])
  expect(stdout).toBe('/srv/my shop/data/7000\n')
})
