import { describe, expect, it, vi } from 'vitest'
import {
  countKeys,
  countSelected,
  isOnlyWithMasters,
  firstKeysInSlots,
  setEverySlot,
  setSlots,
  textOrRefuse,
} from '../../../../src-main/trib/mover/slot-commands.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed, SILENCE } from './model/reply.ts'

const SLOTS = Array.from({ length: 40 }, (_, slot) => slot)
/** It changes a slot only once its replicas have heard of it. */
const VALKEY = 'redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.0.0\r\nrun_id:1'
const WITHOUT_REPLICAS = failed('NOREPLICAS Not enough good replicas to write.')
const replica = (lag: number, state = 'online'): string =>
  `slave0:ip=10.0.0.9,port=7009,state=${state},offset=1,lag=${lag}\r\n`

describe.each([
  ['Redis', 'redis_version:7.2.4', 1],
  ['Valkey, which waits for its replicas at each slot', VALKEY, 8],
])('many slots of %s', (_, facts, connections) => {
  it('change their state, and each refusal stands at its slot', async () => {
    const cluster = ModelCluster.start(SLOTS)
    cluster.source.facts = facts
    for (const slot of [0, 5, 39]) cluster.source.when(new RegExp(`SETSLOT ${slot} `), () => failed(`ERR ${slot}`))
    const errors = await setSlots(await cluster.node(cluster.source), SLOTS, ['MIGRATING', cluster.target.nodeId])
    expect(errors).toEqual(SLOTS.map((slot) => ([0, 5, 39].includes(slot) ? `ERR ${slot}` : undefined)))
    expect([...cluster.source.slots.migrating.keys()].sort((a, b) => a - b)).toEqual(
      SLOTS.filter((slot) => ![0, 5, 39].includes(slot)),
    )
    expect(cluster.connectionCount(7000)).toBe(connections)
  })
})

describe('a server that waits for its replicas', () => {
  function start(slots = SLOTS): ModelCluster {
    const cluster = ModelCluster.start(slots)
    cluster.source.facts = VALKEY
    return cluster
  }
  const commands = ({ source }: ModelCluster): string[] =>
    source.heard.filter((command) => command.includes('SETSLOT')).map((command) => command.split(' ')[2]!)

  it('is asked again, for those slots alone that they have not heard of', async () => {
    const cluster = start()
    cluster.source.when(/SETSLOT 0 /, () => WITHOUT_REPLICAS, 2)
    cluster.source.when(/SETSLOT 2 /, () => WITHOUT_REPLICAS)
    cluster.source.when(/SETSLOT 3 /, () => failed('ERR no'))
    expect(await setSlots(await cluster.node(cluster.source), [0, 1, 2, 3], ['STABLE'])).toEqual([
      undefined,
      undefined,
      undefined,
      'ERR no',
    ])
    expect(commands(cluster).sort()).toEqual(['0', '0', '0', '1', '2', '2', '3'])
  })

  it('is believed the third time', async () => {
    const cluster = start()
    cluster.source.when(/SETSLOT 0 /, () => WITHOUT_REPLICAS, Infinity)
    expect(await setSlots(await cluster.node(cluster.source), [0], ['STABLE'])).toEqual([
      'NOREPLICAS Not enough good replicas to write.',
    ])
    expect(commands(cluster)).toEqual(['0', '0', '0'])
  })

  it('is given no further slots once a replica hangs, which is named', async () => {
    const cluster = start()
    cluster.source.when(/SETSLOT/, () => WITHOUT_REPLICAS, Infinity)
    cluster.source.when(/INFO replication/, () => `role:master\r\n${replica(5).replace('slave0', 'slave10')}`)
    await expect(setSlots(await cluster.node(cluster.source), SLOTS, ['STABLE'])).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: [
        '[ERR] Replica 10.0.0.9:7009 of node 127.0.0.1:7000 has not answered for 5 s.',
        '      127.0.0.1:7000 changes the state of a slot only after all its replicas have heard of it. Restart or stop that replica, then continue.',
      ],
    })
    expect(commands(cluster)).toEqual(['0'])
  })

  it.each([
    ['that answered just now', replica(4)],
    ['that is still being filled', replica(9, 'wait_bgsave')],
    ['that another field speaks of', replica(9).replace('slave0', 'slave0_x')],
    ['of earlier times', `old_${replica(9)}`],
    ['of which it may not ask', failed('NOPERM')],
  ])('does not blame a replica %s', async (_, fields) => {
    const cluster = start()
    cluster.source.when(/SETSLOT/, () => WITHOUT_REPLICAS)
    cluster.source.when(/INFO replication/, () => fields)
    expect(await setSlots(await cluster.node(cluster.source), [0], ['STABLE'])).toEqual([undefined])
  })

  it('gets no more than 16 slots at once on each connection', async () => {
    const slots = Array.from({ length: 1 + 8 * 16 + 1 }, (_, slot) => slot)
    const cluster = start(slots)
    let answered = 0
    cluster.source.when(/SETSLOT 129 /, () => void (answered = commands(cluster).length))
    await setSlots(await cluster.node(cluster.source), slots, ['STABLE'])
    expect(
      commands(cluster)
        .map(Number)
        .sort((a, b) => a - b),
    ).toEqual(slots)
    expect(answered).toBe(slots.length)
  })
})

describe('slots that all have to change', () => {
  it('name the first that did not', async () => {
    const cluster = ModelCluster.start(SLOTS)
    for (const slot of [7, 8]) cluster.source.when(new RegExp(`SETSLOT ${slot} `), () => failed('ERR no'))
    await expect(setEverySlot(await cluster.node(cluster.source), SLOTS, ['STABLE'])).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7000 refused the change of slot 7: ERR no'],
    })
  })

  it('cost nothing when there are none', async () => {
    const cluster = ModelCluster.start(SLOTS)
    await setEverySlot(await cluster.node(cluster.source), [], ['STABLE'])
    expect(cluster.source.heard).toEqual([])
  })
})

describe('the keys of slots', () => {
  it('are counted in all databases, or in the selected one', async () => {
    const cluster = ModelCluster.start(SLOTS)
    cluster.source.settings.set('cluster-databases', '16')
    const [each, other] = [cluster.fill([1, 2]).size / 2, cluster.fill([2], 3).size]
    const node = await cluster.node(cluster.source)
    expect(await countKeys(node, [2, 1, 0])).toEqual([each + other, each, 0])
    expect(await countSelected(node, [2, 1, 0])).toEqual([each, each, 0])
  })

  it('are listed, up to so many of each slot', async () => {
    const cluster = ModelCluster.start(SLOTS)
    cluster.fill([1, 2])
    const listed = [cluster.source.keysIn(2).slice(0, 3), cluster.source.keysIn(1), []]
    expect(await firstKeysInSlots(await cluster.node(cluster.source), [2, 1, 0], [3, 1000, 5])).toEqual(listed)
  })

  it.each([
    ['COUNTKEYSINSLOT', failed('ERR no'), 'ERR no', countSelected],
    [
      'GETKEYSINSLOT',
      failed('ERR no'),
      'ERR no',
      async (...[node, slots]: Parameters<typeof countSelected>) => firstKeysInSlots(node, slots, [1]),
    ],
    [
      'GETKEYSINSLOT',
      5,
      'a reply of type integer',
      async (...[node, slots]: Parameters<typeof countSelected>) => firstKeysInSlots(node, slots, [1]),
    ],
  ])('are not taken for none when %s fails', async (command, reply, words, ask) => {
    const cluster = ModelCluster.start(SLOTS)
    cluster.source.when(new RegExp(command), () => reply)
    await expect(ask(await cluster.node(cluster.source), [1])).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: [`[ERR] Node 127.0.0.1:7000 replied to CLUSTER ${command}: ${words}`],
    })
  })

  it('are waited for while the node is busy with a large one', async () => {
    const cluster = ModelCluster.start(SLOTS)
    cluster.source.when(/COUNTKEYSINSLOT/, () => {
      setImmediate(() => vi.advanceTimersByTime(100_000))
      return SILENCE
    })
    await expect(countSelected(await cluster.node(cluster.source), [1])).rejects.toMatchObject({
      detail: 'no reply within 90000 ms',
    })
  })
})

describe('the refusal of a node that has become a replica', () => {
  it.each([
    ['ERR Please use SETSLOT only with masters.', true],
    ['ERR Please use SETSLOT only with primaries.', true],
    ['ERR Unknown node', false],
    [undefined, false],
  ])('is known: %s', (error, isKnown) => expect(isOnlyWithMasters(error)).toBe(isKnown))
})

it('of slots that went in one write, only those without replicas are sent again, and each keeps its own answer', async () => {
  const cluster = ModelCluster.start(SLOTS)
  for (const [slot, reply] of [
    [1, failed('ERR first')],
    [2, WITHOUT_REPLICAS],
    [2, failed('ERR second')],
  ] as const)
    cluster.source.when(new RegExp(`SETSLOT ${slot} `), () => reply)
  expect(await setSlots(await cluster.node(cluster.source), [0, 1, 2], ['STABLE'])).toEqual([
    undefined,
    'ERR first',
    'ERR second',
  ])
  expect(cluster.source.heardOf(/SETSLOT/)).toHaveLength(4)
})

it('no connection is opened for which there is no slot', async () => {
  const cluster = ModelCluster.start(SLOTS)
  cluster.source.facts = VALKEY
  await setSlots(await cluster.node(cluster.source), [0, 1, 2], ['STABLE'])
  expect(cluster.connectionCount(7000)).toBe(2)
})

it('nil is read as an empty text', async () => {
  const cluster = ModelCluster.start(SLOTS)
  const node = await cluster.node(cluster.source)
  cluster.source.when(/GETKEYSINSLOT/, () => [null])
  expect([await firstKeysInSlots(node, [1], [1]), textOrRefuse({ type: 'nil' }, node, 'TYPE')]).toEqual([[['']], ''])
})
