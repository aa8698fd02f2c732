import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import { SlotMigration } from '../../../src-main/lab/slot-migration.ts'
import { TopologyWatch } from '../../../src-main/topology/topology-watch.ts'
import { isMissing } from '../../tools/support/program.ts'
import { stopNodes, type ServerKind, type TestNode } from '../../tools/support/redis-nodes.ts'
import { startCluster } from '../client/small-cluster.ts'

const kinds: ServerKind[] = ['slotscope', 'redis-server']
const KEYS = ['{user1000}.a', '{user1000}.b', '{user1000}.c']

/** The next two looks find that a node has not heard of anybody's epoch. @returns what happened, in order */
function hideEpoch(client: ClusterClient, port: number): string[] {
  const seen: string[] = []
  const sendTo = client.sendTo.bind(client)
  vi.spyOn(client, 'sendTo').mockImplementation(async (node, args) => {
    if (node.port === port && args[3] === 'NODE') seen.push('taken')
    if (node.port !== port || args[1] !== 'INFO') return sendTo(node, args)
    seen.push(seen.length < 2 ? '0' : 'heard')
    return seen.at(-1) === '0' ? { type: 'bulk', bytes: 'cluster_current_epoch:0\r\n' } : sendTo(node, args)
  })
  return seen
}

for (const kind of kinds) {
  const missing = kind === 'redis-server' && isMissing('redis-server', 'a slot put on its way on real servers')
  describe.skipIf(missing)(`a slot put on its way on nodes of ${kind}`, () => {
    let nodes: TestNode[] = []
    let client: ClusterClient
    let watch: TopologyWatch
    let targetId: string

    beforeAll(async () => {
      nodes = await startCluster(kind, 3, 0)
      const seed = { host: '127.0.0.1', port: nodes[0]!.port }
      client = new ClusterClient({ seed, mode: 'smart' })
      watch = new TopologyWatch({ seed })
      await Promise.all([client.connect(), watch.refresh()])
      for (const key of KEYS) await client.send(['set', key, key])
      targetId = await nodes[1]!.text('cluster', 'myid')
    }, 40_000)
    afterAll(async () => {
      client?.close()
      watch?.stop()
      await stopNodes(nodes)
    })

    it('comes home with its keys and leaves nothing open', async () => {
      const migration = new SlotMigration(3443, targetId, client, () => watch.topology)
      await migration.take('open')
      expect(await migration.take('move-one')).toMatchObject({ phase: 'open', keysAtSource: 2, keysAtTarget: 1 })
      expect(await migration.take('undo')).toMatchObject({ phase: 'undone', keysAtSource: 3, keysAtTarget: 0 })
      expect(migration.isOpen).toBe(false)
      for (const node of nodes) expect(await node.text('cluster', 'nodes')).not.toMatch(/\[3443/)
    })

    it('comes home whole, whatever clients have added at the other end, and is refused when it is that large', async () => {
      const count = 10_100
      const migration = new SlotMigration(3443, targetId, client, () => watch.topology)
      await migration.take('open')
      const added = Array.from({ length: count }, (_, i) => `{user1000}:${i}`)
      await Promise.all(added.map((key) => nodes[1]!.callAsking('set', key, 'x')))
      expect(await migration.take('undo')).toMatchObject({ keysAtSource: KEYS.length + count, keysAtTarget: 0 })
      await expect(new SlotMigration(3443, targetId, client, () => watch.topology).take('open')).rejects.toThrow(
        `holds ${KEYS.length + count} keys`,
      )
      expect(await nodes[1]!.text('cluster', 'nodes')).not.toContain('[3443')
      for (const key of added) await nodes[0]!.call('del', key)
    })

    it('refuses a slot that is open already, and a target that is no primary', async () => {
      const migration = new SlotMigration(3443, targetId, client, () => watch.topology)
      await migration.take('open')
      await watch.refresh()
      expect(() => new SlotMigration(3443, targetId, client, () => watch.topology)).toThrow('open already')
      expect(() => new SlotMigration(1, 'f'.repeat(40), client, () => watch.topology)).toThrow('no primary')
      await migration.take('undo')
      await watch.refresh()
    })

    it('belongs to the target once finished, and every primary says so', async () => {
      const migration = new SlotMigration(3443, targetId, client, () => watch.topology)
      await migration.take('open')
      const epochs = hideEpoch(client, nodes[1]!.port)
      expect(await migration.take('finish')).toMatchObject({
        phase: 'finished',
        keysAtSource: 0,
        keysAtTarget: 3,
        next: [],
      })
      expect(epochs).toEqual(['0', '0', 'heard', 'taken'])
      const { trace, reply } = await client.sendTraced(['get', KEYS[0]!])
      expect(trace.hops.map(({ reply: said }) => said.kind)).toEqual(['moved', 'reply'])
      expect(reply).toMatchObject({ bytes: KEYS[0] })
      for (const node of nodes)
        expect(await node.text('cluster', 'nodes')).toMatch(new RegExp(`^${targetId} .* 3443( |$)`, 'm'))
    })
  })
}
