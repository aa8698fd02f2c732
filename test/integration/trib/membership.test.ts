import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createCluster, grow, rollBackOperation, shrink } from '../../../src-main/trib/api.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { startNode, startNodes, stopNodes, type ServerKind, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, isValkey, KIND_NAMES, REAL_KINDS } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { stopAfter } from './stop-after.ts'
import { CLUSTER_ARGUMENTS, TribCluster } from './trib-cluster.ts'

/** One that spreads no bans, one that does, and one whose bans can be hidden. */
const KINDS = variants<ServerKind>(['slotscope', ...REAL_KINDS], 'slotscope', 'redis-8', 'valkey-8')

/** Which nodes each of them lists, handshakes left out. */
async function listedBy(nodes: readonly TestNode[]): Promise<string[][]> {
  const texts = await Promise.all(nodes.map((node) => node.text('cluster', 'nodes')))
  return texts.map((text) =>
    text
      .trim()
      .split('\n')
      .filter((line) => !line.includes('handshake'))
      .map((line) => line.slice(0, 40))
      .sort(),
  )
}

/** Each node's own picture: who is there, and whose replica. */
async function membersAndRoles(nodes: readonly TestNode[]): Promise<string[]> {
  const texts = await Promise.all(nodes.map((node) => node.text('cluster', 'nodes')))
  return texts.map((text) =>
    text
      .trim()
      .split('\n')
      .map((line) => line.replace(/^(\S+) \S+ (?:myself,)?(\S+ \S+) .*$/, '$1 $2'))
      .sort()
      .join('\n'),
  )
}

/** All list all, also after every node has pinged every other: with its next pings a ban would come. */
async function expectAllListed(nodes: readonly TestNode[], ids: readonly string[]): Promise<void> {
  const all = nodes.map(() => [...ids].sort())
  expect(await listedBy(nodes)).toEqual(all)
  await new Promise((resolve) => setTimeout(resolve, 4000))
  expect(await listedBy(nodes)).toEqual(all)
}

for (const kind of KINDS) {
  describe
    .skipIf(isKindMissing(kind, 'a node that leaves and comes back'))
    .concurrent(`a node of ${KIND_NAMES[kind]} that was just removed`, () => {
      let cluster: TribCluster

      beforeAll(async () => {
        cluster = await TribCluster.start(kind, { primaries: 3, spare: 1 })
      })
      afterAll(() => cluster.stop())

      it('comes back, and stays', async () => {
        const add = ['add-node', cluster.address(3), cluster.address(0)]
        expect((await cluster.trib(...add)).code).toBe(0)
        expect((await cluster.trib('del-node', cluster.address(0), cluster.ids[3]!)).code).toBe(0)
        const { code, stdout, stderr } = await cluster.trib(...add)
        expect(code, stdout + stderr).toBe(0)
        expect(stdout).toContain('[OK] New node added correctly.')
        await expectAllListed(cluster.nodes, cluster.ids)
      })
    })
}

/** Two primaries with a replica each, and two empty nodes. */
const MEMBERS = 4
const NODES = 6

for (const kind of variants(REAL_KINDS, 'redis-server', 'valkey-9')) {
  describe
    .skipIf(isKindMissing(kind, 'bus ports chosen by the user'))
    .concurrent(`nodes of ${KIND_NAMES[kind]} with bus ports of their own`, () => {
      let nodes: TestNode[]
      let ids: string[]
      let journalFolder: string
      const addressOf = (index: number): { host: string; port: number } => ({
        host: '127.0.0.1',
        port: nodes[index]!.port,
      })

      beforeAll(async () => {
        const ports = await freePorts(2 * NODES)
        const settings = [...CLUSTER_ARGUMENTS, ...(isValkey(kind) ? ['--cluster-blacklist-ttl', '15'] : [])]
        nodes = await Promise.all(
          ports
            .slice(0, NODES)
            .map((port, i) => startNode(kind, port, [...settings, '--cluster-port', String(ports[NODES + i])])),
        )
        ids = await Promise.all(nodes.map((node) => node.text('cluster', 'myid')))
        journalFolder = mkdtempSync(join(tmpdir(), 'slotscope-members-'))
        await createCluster({
          nodes: ids.slice(0, MEMBERS).map((_, i) => addressOf(i)),
          replicas: 1,
          onEvent: () => undefined,
        })
      })
      afterAll(async () => {
        await stopNodes(nodes)
        rmSync(journalFolder, { recursive: true, force: true })
      })

      it('are as before after a growth and a removal were taken back', async () => {
        const request = { seed: addressOf(0), journalFolder }
        const before = await membersAndRoles(nodes)
        const growth = await stopAfter('replicate', request, (one) =>
          grow({ ...one, newcomers: [addressOf(4), addressOf(5)], replicas: 1 }),
        )
        await rollBackOperation(growth, { ...request, onEvent: () => undefined })
        expect(await membersAndRoles(nodes)).toEqual(before)
        const replicaIds = ids.filter((id) => before[0]!.includes(`${id} slave`))
        expect(replicaIds).toHaveLength(2)
        const removal = await stopAfter('reset', request, (one) => shrink({ ...one, nodeIds: replicaIds }))
        await rollBackOperation(removal, { ...request, onEvent: () => undefined })
        await until('all are as before', async () => isDeepStrictEqual(await membersAndRoles(nodes), before))
      })
    })
}

const READABLE = "#!lua name=readable\nredis.register_function('one', function() return 1 end)"
/** Only Valkey knows `server`. */
const VALKEYS_OWN = "#!lua name=valkeys\nserver.register_function('two', function() return 2 end)"

describe
  .skipIf(
    isKindMissing('valkey-9', 'functions for older newcomers') || isKindMissing('redis-server', 'older newcomers'),
  )
  .concurrent('functions of a cluster of Valkey 9.1', () => {
    let cluster: TribCluster
    let embedded: TestNode
    let older: TestNode

    beforeAll(async () => {
      cluster = await TribCluster.start('valkey-9', { primaries: 1 })
      ;[embedded, older] = await Promise.all([startNodes('slotscope', 1), startNodes('redis-server', 1)]).then(
        ([[one], [other]]) => [one!, other!],
      )
    })
    afterAll(async () => {
      await stopNodes([embedded, older])
      await cluster.stop()
    })

    it('come to older primaries as far as these can read them', async () => {
      const addressOf = ({ port }: TestNode): string => `127.0.0.1:${port}`
      const withoutFunctions = await cluster.trib('add-node', addressOf(embedded), cluster.address(0))
      expect(withoutFunctions.code, withoutFunctions.stderr).toBe(0)

      const [member] = cluster.nodes
      await member!.call('function', 'load', VALKEYS_OWN)
      const refused = await cluster.trib('add-node', addressOf(older), cluster.address(0))
      expect(refused.code).toBe(1)
      expect(refused.stderr).toContain(
        `[ERR] New node ${addressOf(older)} cannot take the cluster's function library valkeys: `,
      )
      expect(refused.stderr).not.toContain('register_function')
      expect(await older.text('cluster', 'info')).toContain('cluster_known_nodes:1\r\n')
      const operationId = /trib rollback (\S+)/.exec(refused.stderr)![1]!
      expect((await cluster.trib('rollback', operationId)).code).toBe(0)

      await member!.call('function', 'delete', 'valkeys')
      await member!.call('function', 'load', READABLE)
      const added = await cluster.trib('add-node', addressOf(older), cluster.address(0))
      expect(added.code, added.stderr).toBe(0)
      expect(await older.text('function', 'list')).toContain('readable')
    })
  })
