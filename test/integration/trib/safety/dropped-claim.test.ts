import { expect, it, onTestFinished } from 'vitest'
import { until } from '../../../tools/support/until.ts'
import { KEYS, SlotLab, TAG } from '../fix/slot-lab.ts'
import { describeOn } from '../on-kinds.ts'
import { TribCluster } from '../trib-cluster.ts'

describeOn(['valkey-8', 'valkey-9'], 'a slot that two nodes of %s import', (kind) => {
  it('keeps its keys when fix fails before the new owner has made its claim', async () => {
    const cluster = await TribCluster.start(kind, { primaries: 3 })
    onTestFinished(() => cluster.stop())
    const [owner, ...importers] = cluster.nodes
    const lab = new SlotLab(cluster, Number(await owner!.text('cluster', 'keyslot', TAG)), 0)
    await lab.fill()
    await lab.open('b')
    await lab.migrate(4, { to: 'b' })
    await lab.open('a')
    await lab.migrate(8, { first: 4 })
    const fix = () => cluster.trib('fix', '--yes', cluster.address(0))
    const pongCounts = () =>
      Promise.all(
        importers.map(async (node) => Number(/pong_received:(\d+)/.exec(await node.text('cluster', 'info'))![1])),
      )

    await lab.at('a', 'acl', 'setuser', 'default', '-cluster|setslot')
    expect((await fix()).code).toBe(1)
    const before = await pongCounts()
    await until('gossip has spread', async () => (await pongCounts()).every((count, at) => count > before[at]! + 5))
    expect(await cluster.keyTotal()).toBe(KEYS)

    await lab.at('a', 'acl', 'setuser', 'default', '+@all')
    const { stdout, stderr } = await fix()
    const counts = await Promise.all(cluster.nodes.map((node) => node.call('dbsize')))
    expect(counts.toSorted(), stdout + stderr).toEqual([0, 0, KEYS])
  })
})
