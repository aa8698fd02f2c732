import { describe, expect, it } from 'vitest'
import { FLAG_MIGRATE_TO } from '../../../../src-main/engine/cluster/flags.ts'
import { parseNodesConf } from '../../../../src-main/engine/cluster/nodes-conf.ts'
import { countSpread } from '../../../../src-main/engine/cluster/replica-spread.ts'
import { restoreState } from '../../../../src-main/engine/cluster/restore-state.ts'
import { bitmapOf, findSlot, isBitmapOf, slotSpan } from '../../../../src-main/engine/cluster/slot-bitmap.ts'
import { id, LoneNode, sixNodes, slots } from './lone-node.ts'

const ownerOf = (lone: LoneNode, slot: number): number => Number(lone.core.slotOwner(slot)?.id)
const wantsReplicas = (lone: LoneNode, node: number): boolean => (lone.node(node).flags & FLAG_MIGRATE_TO) !== 0
const followsText = (node: number): string =>
  `warning: Configuration change detected. Reconfiguring myself as a replica of #${node}`

describe('a claim to slots', () => {
  it('with a greater epoch wins, and only keys of slots that we lost are deleted', () => {
    const lone = new LoneNode(['1 myself,master 0-2', '2 master 20-21', '3 master 30'])
    for (const slot of [0, 2, 20]) lone.slotsWithKeys.add(slot)
    expect(lone.hear('pong', 3, { header: { slots: slots(20, 30, 16383) } })).toEqual([
      'slot-map-changed',
      'slots-moved #3 2 3',
      'later: save',
    ])
    expect(lone.hear('pong', 3, { header: { slots: slots(0, 1, 20, 30, 16383) } })).toEqual([
      'sync',
      'unsubscribe-slots 0,1',
      'delete-keys-in-slot 0',
      'slot-map-changed',
      'slots-moved #3 2 3',
    ])
    expect([lone.line(3), lone.core.view.assignedSlots]).toEqual(['10.0.0.3:7003@17003 master - 3 0-1 20 30 16383', 7])
  })

  it('with an equal epoch changes nothing, and nor does that of a replica', () => {
    const lone = sixNodes(1)
    expect(lone.hear('pong', 2, { header: { slots: slots(20, 21, 30), configEpoch: 3n } })).toEqual(['later: sync'])
    expect(lone.hear('pong', 6, { header: { slots: slots(20, 21, 30, 99), configEpoch: 9n } })).toEqual(['later: sync'])
  })

  it('with a smaller epoch is answered with an UPDATE, which leaves out what the owner has given up', () => {
    const lone = new LoneNode(['1 myself,master 0', '2 master 20', '3 master 8 30 47'])
    expect(lone.hear('pong', 3, { header: { slots: slots(30) } })).toEqual([])
    expect(lone.hear('pong', 2, { header: { slots: slots(20, 30) } })).toEqual([
      'update to #2',
      'verbose: Node #2 has old slots configuration, sending an UPDATE message about #3',
    ])
    expect(lone.sent).toMatchObject([{ nodeId: id(3), configEpoch: 3n, slots: slots(30) }])
    lone.hear('pong', 3, { header: { slots: slots(8, 30) } })
    lone.hear('pong', 2, { header: { slots: slots(8, 20, 47) } })
    expect([ownerOf(lone, 8), ownerOf(lone, 47)]).toEqual([3, 2])
  })

  it.each([1, 4])('to the last slots of our shard makes node %i follow the new owner', (own) => {
    const lone = sixNodes(own)
    lone.slotsWithKeys.add(0)
    lone.admin({ kind: 'set-slot-importing', slot: 20, nodeId: id(2) })
    expect(lone.hear('pong', 3, { header: { slots: slots(0, 1, 30, 31) } })).toEqual([
      'sync',
      'unsubscribe-slots 0,1',
      'replicate-from #3 10.0.0.3 7003',
      'slot-map-changed',
      'slots-moved #3 2 3',
      followsText(3),
      `role-changed #${own} #3`,
    ])
    expect([lone.line(own), lone.node(1).replicas.includes(lone.core.myself), lone.core.view.size]).toEqual([
      `10.0.0.${own}:700${own}@1700${own} myself,slave #3 3`,
      false,
      2,
    ])
  })

  it('is followed after a failover, but not after a reshard, where replicas may not move', () => {
    const settings = { allowReplicaMigration: false }
    expect(sixNodes(4, settings).hear('pong', 3, { header: { slots: slots(0, 1, 30, 31) } })).not.toContain(
      followsText(3),
    )
    expect(sixNodes(4, settings).hear('pong', 5, { header: { replicaOf: undefined, configEpoch: 9n } })).toContain(
      followsText(5),
    )
    expect(
      new LoneNode(['1 myself,master', '3 master']).hear('pong', 3, { header: { slots: slots(0) } }),
    ).not.toContain(followsText(3))
  })

  it('makes the replica of a replica follow the primary above both', () => {
    const lone = sixNodes(4)
    lone.hear('pong', 1, { header: { replicaOf: id(2), slots: slots(20, 21), configEpoch: 2n } })
    expect(lone.hear('pong', 3, { header: { slots: slots(30) } })).toEqual([
      'sync',
      'replicate-from #2 10.0.0.2 7002',
      "warning: I'm a sub-replica! Reconfiguring myself as a replica of grandmaster #2",
      'slot-map-changed',
      'role-changed #4 #2',
    ])
  })

  it('in an UPDATE counts if a known node sends it about another one, with a greater epoch', () => {
    const lone = sixNodes(1)
    const update = (from: number, node: number, configEpoch: bigint): string[] =>
      lone.hear('update', from, { nodeId: id(node), configEpoch, slots: slots(20, 21) })
    expect([update(9, 6, 9n), update(3, 9, 9n), update(2, 3, 3n), update(1, 6, 9n)].flat()).toEqual([])
    expect(update(3, 1, 9n)).toEqual(['warning: Discarding UPDATE message about myself.', 'later: save'])
    expect(update(3, 6, 9n)).toEqual([
      'slot-map-changed',
      'role-changed #6 undefined',
      'slots-moved #6 2 9',
      'later: save',
    ])
    expect(lone.line(6)).toBe('10.0.0.6:7006@17006 master - 9 20-21')
  })

  it('is made for keys that were found on disk', () => {
    const [primary, replica] = [sixNodes(1), sixNodes(4)]
    for (const lone of [primary, replica]) for (const slot of [0, 20, 16383]) lone.slotsWithKeys.add(slot)
    expect(primary.step({ kind: 'data-loaded' })).toEqual([
      'sync',
      'slot-map-changed',
      'warning: I have keys for slot 20, but the slot is assigned to another node. Setting it to importing state.',
      'warning: I have keys for unassigned slot 16383. Taking responsibility for it.',
    ])
    for (const lone of [primary, replica]) expect(lone.step({ kind: 'data-loaded' })).toEqual([])
  })
})

describe('the role that a peer claims', () => {
  it('moves a replica between primaries, but not below itself or a stranger', () => {
    const lone = sixNodes(1)
    for (const primary of [2, 6, 9]) expect(lone.hear('pong', 6, { header: { replicaOf: id(primary) } })).toEqual([])
    expect(lone.hear('pong', 6, { header: { replicaOf: id(3), slots: slots(30, 31) } })).toEqual([
      'slot-map-changed',
      'role-changed #6 #3',
      'later: save',
    ])
    expect(
      [2, 3].map((node) => [lone.node(node).replicas.length, wantsReplicas(lone, node), lone.flags(node)]),
    ).toEqual([
      [0, false, 'master'],
      [1, true, 'master'],
    ])
  })

  it('takes the slots of a primary that steps down, and lets a promoted replica receive replicas', () => {
    const lone = sixNodes(1)
    expect(lone.hear('pong', 2, { header: { replicaOf: id(9) } })).toEqual(['slot-map-changed', 'later: save'])
    expect([lone.line(2), wantsReplicas(lone, 2), lone.core.view.size]).toEqual([
      '10.0.0.2:7002@17002 slave - 2',
      false,
      2,
    ])
    expect(lone.hear('pong', 5, { header: { replicaOf: undefined, slots: slots() } })).toEqual([
      'slot-map-changed',
      'role-changed #5 undefined',
      'later: save',
    ])
    expect([wantsReplicas(lone, 5), wantsReplicas(lone, 1), lone.core.myself.replicas.length]).toEqual([true, true, 1])
  })

  it.each([
    [['4 slave:1'], true],
    [[], false],
  ])('with replicas %j in the cluster, a first slot lets it receive replicas: %s', (replicas, wants) => {
    const lone = new LoneNode(['1 myself,master 0', '2 master', '3 master 3', ...replicas])
    lone.hear('pong', 2, { header: { slots: slots(2) } })
    lone.hear('pong', 3, { header: { slots: slots(3, 4) } })
    expect([wantsReplicas(lone, 2), wantsReplicas(lone, 3)]).toEqual([wants, false])
  })

  it('with our own configEpoch makes us take a new one, if we are a primary with the smaller id', () => {
    const lone = new LoneNode(['1 master', '2 myself,master 0', '3 slave:2', '4 slave:2'])
    for (const peer of [1, 3]) expect(lone.hear('pong', peer, { header: { configEpoch: 2n } })).toEqual(['later: sync'])
    expect(lone.hear('pong', 4, { header: { configEpoch: 2n, replicaOf: undefined, slots: slots() } })).toEqual([
      'sync',
      'slot-map-changed',
      'role-changed #4 undefined',
      'verbose: WARNING: configEpoch collision with node #4. configEpoch set to 21',
      'config-epoch #2 21 collision',
    ])
  })
})

describe('a spare replica', () => {
  const SHARDS = ['1 master 1', '2 master 2', '3 master 3', '9 slave,fail:3']
  const primaryAfter = (lines: string[]): number => {
    const lone = new LoneNode(lines)
    lone.quietly(9000)
    return Number(lone.core.myself.replicaOf!.id)
  }

  it('moves when a primary has been without replicas for over five seconds, and tells everybody', () => {
    const lone = sixNodes(4)
    lone.hear('fail', 3, { failing: id(6) })
    expect([lone.quietly(100), lone.quietly(5000)].flat()).toEqual([])
    expect(lone.quietly(1)).toEqual([
      'save',
      ...[1, 2, 3, 5, 6].map((node) => `pong to #${node}`),
      'unsubscribe-slots 0,1',
      'replicate-from #2 10.0.0.2 7002',
      'warning: Migrating to orphaned master #2',
      'slot-map-changed',
      'role-changed #4 #2',
    ])
  })

  it.each<[string, number, string[]]>([
    ['it has the smallest id of the fullest shards', 3, [...SHARDS, '4 slave:2', '5 myself,slave:1', '6 slave:1']],
    ['its sibling has a smaller id', 1, [...SHARDS, '4 slave:1', '5 myself,slave:1']],
    [
      'an equally full shard has a smaller id',
      1,
      [...SHARDS, '4 slave:2', '5 myself,slave:1', '6 slave:1', '7 slave:2'],
    ],
    ['another shard is fuller', 1, [...SHARDS, '4 myself,slave:1', '5 slave:1', '6 slave:2', '7 slave:2', '8 slave:2']],
    ['its sibling is suspected', 1, [...SHARDS, '4 myself,slave:1', '5 slave,fail?:1']],
    [
      'the cluster is down',
      1,
      ['6 master,fail 6', '7 master,fail 7', '8 master,fail 8', ...SHARDS, '4 myself,slave:1', '5 slave:1'],
    ],
    [
      'other orphans have failed, have no slots or come later',
      3,
      [
        '6 master,fail 6',
        '7 master',
        ...SHARDS,
        '8 master 8',
        '16 slave,fail:6',
        '17 slave,fail:7',
        '4 myself,slave:1',
        '5 slave:1',
      ],
    ],
  ])('where %s follows node %i', (_, primary, lines) => {
    expect(primaryAfter(lines)).toBe(primary)
  })

  it('counts as orphans the working primaries that have slots and had replicas', () => {
    const lone = new LoneNode([
      '10 master 10',
      '6 master,fail 6',
      '7 master',
      '8 master,noaddr 8',
      ...SHARDS,
      '16 slave,fail:6',
      '17 slave,fail:7',
      '18 slave,fail:8',
      '4 myself,slave:1',
      '5 slave:2',
      '15 slave:2',
    ])
    expect(countSpread({ ...lone.core.view })).toEqual({ orphanedPrimaries: 1, maxReplicas: 2, ourReplicas: 1 })
  })
})

describe('what an operator changes is on disk before it is told', () => {
  it('a slot that is opened, closed and handed over', () => {
    const lone = new LoneNode(['1 myself,master 0-1', '2 master 20-21'])
    const set = (
      kind: 'set-slot-migrating' | 'set-slot-importing' | 'set-slot-node' | 'set-slot-stable',
      slot: number,
      node = 2,
    ): string[] => lone.admin({ kind, slot, nodeId: id(node) })
    for (const told of [
      set('set-slot-importing', 21),
      set('set-slot-importing', 20),
      set('set-slot-migrating', 0),
      set('set-slot-migrating', 1),
      set('set-slot-stable', 21),
      set('set-slot-stable', 1),
      set('set-slot-node', 20),
      set('set-slot-node', 99, 1),
    ])
      expect(told).toEqual(['sync', 'slot-map-changed'])
    lone.slotsWithKeys.add(0)
    set('set-slot-node', 0, 1)
    expect(lone.line(1)).toBe('10.0.0.1:7001@17001 myself,master - 1 0-1 99 [0->-#2] [20-<-#2]')
    expect(set('set-slot-node', 20, 1)).toEqual([
      'sync',
      'pong to #2',
      'slot-map-changed',
      'warning: New configEpoch set to 21',
      'config-epoch #1 21 bump',
      'warning: configEpoch updated after importing slot 20',
    ])
    lone.slotsWithKeys.clear()
    for (const slot of [0, 1, 20]) set('set-slot-node', slot)
    expect(lone.line(1)).toBe('10.0.0.1:7001@17001 myself,master - 21 99')
    expect(set('set-slot-node', 99)).toEqual([
      'sync',
      'unsubscribe-slots 99',
      'replicate-from #2 10.0.0.2 7002',
      'slot-map-changed',
      followsText(2),
      'role-changed #1 #2',
    ])
  })

  it('a new primary, a reset and a first epoch', () => {
    const lone = new LoneNode(['1 myself,master', '2 master 16383'])
    expect(lone.admin({ kind: 'replicate', nodeId: id(2) })).toEqual([
      'sync',
      'pong to #2',
      'replicate-from #2 10.0.0.2 7002',
      'slot-map-changed',
      'role-changed #1 #2',
    ])
    lone.slotsWithKeys.add(0)
    expect(lone.admin({ kind: 'reset', hard: true })).toEqual([
      'sync',
      'close outbound',
      'stop-replication',
      'flush-all-keys',
      'slot-map-changed',
      'role-changed #1 undefined',
      'node-removed #2',
      'warning: configEpoch set to 0 via CLUSTER RESET HARD',
      "notice: Node hard reset, now I'm #new",
      'config-epoch #new 0 reset',
      'warning: Cluster state changed: fail',
      'state-changed fail',
    ])
    expect(lone.core.myself.flags & FLAG_MIGRATE_TO).toBe(0)
    for (const epoch of [0n, 7n])
      expect(lone.admin({ kind: 'set-config-epoch', epoch })).toEqual([
        'sync',
        `warning: configEpoch set to ${epoch} via CLUSTER SET-CONFIG-EPOCH`,
        `config-epoch #new ${epoch} set`,
      ])
    expect(lone.core.view.currentEpoch).toBe(7n)
  })
})

describe('the bitmap of slots', () => {
  it('is kept without its empty ends, and equals no other', () => {
    const span = slotSpan((slot) => slot === 23 || slot === 32, 0, 99)
    expect([span, bitmapOf(span).length, slotSpan(() => false, 8, 99)]).toEqual([
      { at: 2, bytes: '\x80\0\x01' },
      2048,
      { at: 0, bytes: '' },
    ])
    expect(
      [slots(23, 32), slots(23), slots(0, 23, 32), slots(23, 32, 16383)].map((bitmap) => isBitmapOf(bitmap, span)),
    ).toEqual([true, false, false, false])
    expect([0, 23, 16383].map((after) => findSlot(slots(23, 16383), (slot) => slot > after))).toEqual([
      23,
      16383,
      undefined,
    ])
  })
})

describe('a line of nodes.conf', () => {
  const OWN = `${id(1)} 10.0.0.1:7001 myself,master - 0 0 11 connected`
  const VARS = 'vars currentEpoch 5 lastVoteEpoch 4\n'
  const restored = (...lines: string[]): ReturnType<typeof restoreState> => {
    const parsed = parseNodesConf(`${lines.join('\n')}\n${VARS}`)
    return parsed.ok ? restoreState(parsed.conf, 777) : parsed
  }

  it.each([
    ['vars currentEpoch', 'vars without a value'],
    ['vars currentEpoch 1x', 'currentEpoch is not a number'],
    ['vars currentEpoch x1', 'currentEpoch is not a number'],
    [OWN.replace(' connected', ''), 'a node line has at least eight fields'],
    [OWN.slice(1), 'no valid node id'],
    [OWN.replace('7001', '7001x'), "no valid address in '10.0.0.1:7001x'"],
    [OWN.replace('master', 'boss'), "unknown flag in 'myself,boss'"],
    [OWN.replace(' - ', ' x- '), 'no valid primary id'],
    [OWN.replace(' 11 ', ' -1 '), 'no valid config epoch'],
    ...['16384', '0-16384', '16384-0', 'x1', '1x', `x[1->-${id(2)}]`, `[1->-${id(2)}]x`].map((word) => [
      `${OWN} ${word}`,
      `no valid slot in '${word}'`,
    ]),
    [`${OWN} [1->-${'!'.repeat(40)}]`, `no valid node id in '[1->-${'!'.repeat(40)}]'`],
  ])('%s is refused: %s', (line, problem) => {
    expect(restored('', line)).toEqual({ ok: false, line: 2, problem })
  })

  it('must say once who we are, and may have variables that we do not know', () => {
    for (const lines of [[], [OWN, OWN]])
      expect(restored(...lines)).toEqual({ ok: false, line: 0, problem: 'not exactly one line is marked myself' })
    expect(parseNodesConf(`vars  other\t1\n${VARS}`)).toEqual({
      ok: true,
      conf: {
        nodes: [],
        currentEpoch: 5n,
        lastVoteEpoch: 4n,
        warnings: ["unknown cluster config variable 'other' was skipped"],
      },
    })
  })

  it('gives times that count from the start, slots to primaries only, and open slots to us only', () => {
    const result = restored(
      OWN,
      `${id(2)} :0@0 slave,fail ${id(1)} 9 0 3 connected 5 [1->-${id(1)}]`,
      `${id(3)} :0@0 slave,fail? ${id(3)} 0 9 3 connected`,
      `${id(4)} :0@0 noflags - 0 0 0 connected`,
    )
    if (!result.ok) throw new Error(result.problem)
    const { nodes, suspects, migratingTo } = result.state
    expect(
      [...nodes].map((node) => [
        node.busPort,
        node.failMs,
        node.pingSentMs,
        node.pongReceivedMs,
        node.configEpoch,
        node.replicaOf?.id,
      ]),
    ).toEqual([
      [17001, 0, 0, 0, 11n, undefined],
      [0, 777, 777, 0, 0n, id(1)],
      [0, 0, 0, 777, 3n, undefined],
      [0, 0, 0, 0, 0n, undefined],
    ])
    expect([[...suspects].map((node) => node.id), migratingTo.size]).toEqual([[id(3)], 0])
    expect(result.state).toMatchObject({ currentEpoch: 11n, assignedSlots: 0, startedWithSlots: false, state: 'fail' })
    expect(restored(`${OWN} 1`)).toMatchObject({ state: { startedWithSlots: true } })
  })
})
