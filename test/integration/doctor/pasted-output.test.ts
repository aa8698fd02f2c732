import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ServerSnapshot } from '../../../src-main/doctor/snapshot.ts'
import { liveSnapshot } from '../../tools/support/doctor.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { startSentinel, type TestSentinel } from '../../tools/support/sentinel.ts'
import { ALL_REAL_KINDS, cliProgram, isKindMissing } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { read } from '../../unit/doctor/text/samples.ts'

const COMMANDS = [
  'info all',
  'cluster info',
  'cluster nodes',
  'config get *',
  'acl list',
  'slowlog get 3',
  'client list',
]

function layoutOf({ view }: ServerSnapshot) {
  return new Map(
    view!.map(({ nodeId, address, role, primaryId, slotRanges }) => [nodeId, { address, role, primaryId, slotRanges }]),
  )
}

for (const kind of variants(ALL_REAL_KINDS, 'redis-6.2', 'valkey-9'))
  describe.skipIf(isKindMissing(kind, 'pasted output'))(`what the command line of ${kind} prints`, () => {
    const isOld = kind === 'redis-6.2'
    const formats = ['--raw', '--no-raw', '-3 --no-raw', '--csv', ...(isOld ? [] : ['--json', '-2 --json'])]
    let nodes: TestNode[] = []
    let sentinel: TestSentinel
    let live: ServerSnapshot

    async function cli({ port }: { port: number }, line: string): Promise<string> {
      return (await promisify(execFile)(cliProgram(kind), ['-p', String(port), ...line.split(' ')])).stdout
    }

    async function transcript(node: { port: number }, format: string, commands: readonly string[]): Promise<string> {
      const outputs = await Promise.all(commands.map((command) => cli(node, `${format} ${command}`)))
      return outputs.map((output, at) => `$ redis-cli -p ${node.port} ${format} ${commands[at]}\n${output}`).join('')
    }

    beforeAll(async () => {
      nodes = await startNodes(kind, 2)
      const [primary, replica] = nodes as [TestNode, TestNode]
      for (const line of [
        'config set repl-diskless-sync no',
        'config set slowlog-log-slower-than 0',
        'config set masterauth sesame',
        'cluster addslots 1 2 3 9',
        `cluster meet 127.0.0.1 ${replica.port}`,
      ])
        await cli(primary, line)
      const id = (await cli(primary, 'cluster myid')).trim()
      await until('the replica follows', async () => (await cli(replica, `cluster replicate ${id}`)).includes('OK'))
      await until('the primary knows it', async () =>
        /state=online.* slave /s.test(await transcript(primary, '--raw', ['info', 'cluster nodes'])),
      )
      sentinel = startSentinel((await freePorts(1))[0]!, primary.port, { kind })
      await until('the sentinel knows it', async () =>
        (await cli(sentinel, 'sentinel replicas main').catch(String)).includes('slave'),
      )
      const address = `127.0.0.1:${primary.port}`
      live = (await liveSnapshot([address], { sampleMs: 1 })).servers.find((server) => server.address === address)!
    })

    afterAll(() => Promise.all([sentinel?.stop(), stopNodes(nodes)]))

    it.each(formats)('with %s reads as the server answers', async (format) => {
      const { first, said } = await read(await transcript(nodes[0]!, format, COMMANDS))
      expect(said).toBe(
        `INFO, CLUSTER INFO, CLUSTER NODES, CONFIG GET, ACL LIST, SLOWLOG GET, CLIENT LIST of ${live.address}`,
      )
      expect(layoutOf(first)).toEqual(layoutOf(live))
      // Some of Redis 6.2's settings get their later names.
      const settings = [...live.config!].filter(([name]) => !/ziplist|_cpulist$|^lua-time-limit$|^slaveof$/.test(name))
      expect(Object.fromEntries(first.config!)).toMatchObject(Object.fromEntries(settings))
      // Newer servers list the settings for CPUs under both of their names.
      const names = new Set(
        [...live.config!.keys()].map((name) => (name.endsWith('_cpulist') ? name.replaceAll('_', '-') : name)),
      )
      expect(first.config!.size).toBe(names.size)
      expect(first.users).toEqual(live.users)
      expect(first.info!.get('run_id')).toBe(live.info!.get('run_id'))
      expect([first.earlier, first.slowCommands!.length, first.clients!.length]).toEqual([undefined, 3, 1])
    })

    it.each(formats)("with %s gives a sentinel's groups", async (format) => {
      const { first, said } = await read(
        await transcript(sentinel, format, [
          'info',
          'sentinel masters',
          'sentinel replicas main',
          'sentinel sentinels main',
        ]),
      )
      expect(said).toBe(`INFO, SENTINEL MASTERS, SENTINEL REPLICAS of 127.0.0.1:${sentinel.port}`)
      const rows = first.groups!.flatMap(({ primary, replicas }) => [primary, ...replicas])
      expect(rows.map((row) => Number(row.get('port')))).toEqual(nodes.map(({ port }) => port))
    })

    it.skipIf(isOld).each(formats)('with %s gives the shards, without a prompt', async (format) => {
      const { first, said } = await read(await cli(nodes[0]!, `${format} cluster shards`))
      expect(said).toBe('CLUSTER SHARDS of a server whose address is not given')
      expect(layoutOf(first)).toEqual(layoutOf(live))
    })

    it('for --cluster check gives the nodes', async () => {
      const text = await cli(nodes[0]!, `--cluster check ${live.address}`).catch(
        (error: { stdout: string }) => error.stdout,
      )
      expect(layoutOf((await read(text)).first)).toEqual(layoutOf(live))
    })
  })
