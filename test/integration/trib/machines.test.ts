import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { freePorts } from '../../tools/support/free-ports.ts'
import { lacksNamespaces, type NetworkNamespace, openNamespace } from '../../tools/support/network-namespace.ts'
import { isMissing, type Running, slotscope } from '../../tools/support/program.ts'
import { startNode, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'

const PORT = 6379
const SETTINGS = [
  '--cluster-enabled',
  'yes',
  '--cluster-node-timeout',
  '2000',
  '--save',
  '',
  '--appendonly',
  'no',
  '--protected-mode',
  'no',
]

/** The cluster is on another machine, a network namespace; the newcomers, and trib, are on this one. */
describe.skipIf(isMissing('redis-server', 'nodes on two machines') || lacksNamespaces('nodes on two machines'))(
  'a newcomer that is named by 127.0.0.1',
  () => {
    let network: NetworkNamespace
    let folder: string
    let members: { readonly host: string; readonly process: Running }[]
    /** At the newcomer's address, but on the cluster's machine. */
    let namesake: Running
    let newcomer: TestNode
    let shutIn: TestNode
    let address: string
    const seed = (): string => `${members[0]!.host}:${PORT}`
    const ask = (host: string, port: number, ...command: string[]): string =>
      network.run('redis-cli', ['-h', host, '-p', String(port), ...command])

    beforeAll(async () => {
      network = openNamespace()
      folder = mkdtempSync(join(tmpdir(), 'slotscope-machines-'))
      const run = (host: string, port: number, ...more: string[]): Running =>
        network.start(
          'redis-server',
          ['--port', String(port), '--bind', host, '--dir', mkdtempSync(join(folder, 'node-')), ...SETTINGS, ...more],
          folder,
        )
      // They share a machine, whose calls to itself come from whichever of its addresses was called.
      members = [11, 12, 13]
        .map((index) => network.addHost(index).behindCable)
        .map((host) => ({ host, process: run(host, PORT, '--cluster-announce-ip', host) }))
      address = members[0]!.host.replace(/\d+$/, '1')
      const [port, otherPort] = await freePorts(2)
      namesake = run('127.0.0.1', port!)
      newcomer = await startNode('redis-server', port!, [...SETTINGS, '--bind', '127.0.0.1', address])
      shutIn = await startNode('redis-server', otherPort!, SETTINGS)
      for (const { host } of members) await until(`${host} answers`, () => ask(host, PORT, 'ping').includes('PONG'))
      const made = await slotscope(['trib', 'create', '--yes', ...members.map(({ host }) => `${host}:${PORT}`)], {
        env: { XDG_DATA_HOME: folder },
      })
      if (made.code !== 0) throw new Error(made.stdout + made.stderr)
    })
    afterAll(async () => {
      await stopNodes([newcomer, shutIn])
      await Promise.all([namesake, ...members.map(({ process }) => process)].map((one) => one.stop('SIGKILL')))
      network.close()
      rmSync(folder, { recursive: true, force: true })
    })

    it('joins by the address the others see, and nobody meets its namesake over there', async () => {
      const { code, stdout, stderr } = await slotscope(['trib', 'add-node', `127.0.0.1:${newcomer.port}`, seed()], {
        env: { XDG_DATA_HOME: folder },
      })
      expect(code, stdout + stderr).toBe(0)
      for (const { host } of members)
        expect(ask(host, PORT, 'cluster', 'nodes')).toContain(` ${address}:${newcomer.port}@`)
      expect(ask('127.0.0.1', newcomer.port, 'cluster', 'info')).toContain('cluster_known_nodes:1\r\n')
    })

    it('is refused before anything changes if it listens to its own machine only', async () => {
      const { code, stderr } = await slotscope(['trib', 'add-node', `127.0.0.1:${shutIn.port}`, seed()], {
        env: { XDG_DATA_HOME: folder },
      })
      expect(code).toBe(1)
      expect(stderr).toContain(
        `[ERR] Node 127.0.0.1:${shutIn.port} listens on 127.0.0.1 only, where ${seed()} on another machine cannot reach it.`,
      )
      expect(stderr).not.toContain('trib rollback')
      expect(await shutIn.text('cluster', 'info')).toContain('cluster_known_nodes:1\r\n')
    })
  },
)
