import { beforeEach, describe, expect, it } from 'vitest'
import type { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import type { MigrationStep } from '../../../src-main/lab/lab-data.ts'
import { MigrationRefusal, SlotMigration } from '../../../src-main/lab/slot-migration.ts'
import type { Topology } from '../../../src-main/topology/topology.ts'
import { nodeId, sampleNode, sampleTopology } from '../../unit/renderer/topology-samples.ts'
import { withoutWaiting } from '../../unit/client/no-waiting.ts'
import { PEOPLE_NAMES } from '../client/people-names.ts'

const pauses = withoutWaiting()

const SLOT = 42
const [SOURCE, TARGET, OTHER] = [7000, 7001, 7002]

/** Three primaries that know of one slot: which keys they have, what is open, and who owns it. */
class SlotServers {
  readonly sent: string[] = []
  readonly keys = new Map<number, string[]>([
    [SOURCE, [...PEOPLE_NAMES]],
    [TARGET, []],
    [OTHER, []],
  ])
  readonly marks = new Map<number, string>()
  readonly refused = new Map<string, string>()
  epochs = { source: 3, target: 3 }

  readonly client = {
    sendTo: (node: NodeAddress, args: readonly string[]) => Promise.resolve(this.answer(node.port, args)),
  } as unknown as ClusterClient

  private answer(port: number, args: readonly string[]): unknown {
    const [name, second, ...rest] = args
    const words = args.join(' ')
    for (const [beginning, message] of this.refused)
      if (`${port} ${words}`.startsWith(beginning)) return { type: 'error', message }
    const own = this.keys.get(port)!
    if (second === 'COUNTKEYSINSLOT') return { type: 'integer', value: BigInt(own.length) }
    if (second === 'GETKEYSINSLOT')
      return { type: 'array', items: own.slice(0, Number(rest[1])).map((bytes) => ({ type: 'bulk', bytes })) }
    if (second === 'INFO')
      return {
        type: 'bulk',
        bytes: `cluster_current_epoch:${port === TARGET ? this.epochs.target++ : 9}\r\ncluster_my_epoch:${port === SOURCE ? this.epochs.source : 1}\r\n`,
      }
    this.sent.push(`${port} ${name === 'MIGRATE' ? words.replace(/KEYS .*/s, `KEYS ${args.length - 7}`) : words}`)
    if (name === 'MIGRATE') this.migrate(own, Number(second === '127.0.0.1' ? rest[0] : Number.NaN), args.slice(7))
    else this.marks.set(port, rest.slice(1).join(' '))
    return { type: 'simple', text: 'OK' }
  }

  private migrate(own: string[], to: number, keys: readonly string[]): void {
    this.keys.get(to)!.push(...keys.map((key) => own.splice(own.indexOf(key), 1)[0]!))
  }
}

const set = (port: number, what: string): string => `${port} CLUSTER SETSLOT ${SLOT} ${what}`
const migrate = (from: number, to: number, count: number): string =>
  `${from} MIGRATE 127.0.0.1 ${to}  0 5000 KEYS ${count}`
const OPENED = [set(TARGET, `IMPORTING ${nodeId(0)}`), set(SOURCE, `MIGRATING ${nodeId(1)}`)]
/** With a primary that is gone: nobody tells it anything. */
const topology =
  (change: (topology: Topology) => Topology = (same) => same) =>
  (): Topology => {
    const known = sampleTopology(3)
    return change({ ...known, nodes: [...known.nodes, sampleNode(9, { health: 'fail' })] })
  }

let servers: SlotServers
beforeEach(() => {
  servers = new SlotServers()
})
async function taken(...steps: MigrationStep[]): Promise<SlotMigration> {
  const migration = new SlotMigration(SLOT, nodeId(1), servers.client, topology())
  for (const step of steps) await migration.take(step)
  return migration
}

describe('one slot on its way', () => {
  it('is opened at its new home first, and every key is still at the old one', async () => {
    const migration = await taken('open')
    expect(servers.sent).toEqual(OPENED)
    expect(migration.isOpen).toBe(true)
    const { next, sent, ...picture } = await migration.picture()
    expect(picture).toMatchObject({
      slot: SLOT,
      phase: 'open',
      keysAtSource: PEOPLE_NAMES.length,
      keysAtTarget: 0,
      from: { port: SOURCE, nodeId: nodeId(0), shard: 'A' },
      to: { port: TARGET, nodeId: nodeId(1), shard: 'B' },
    })
    expect(next.map(({ step }) => step)).toEqual(['move-one', 'move-all', 'finish', 'undo'])
    expect(sent.map(({ node, command }) => `${node.port} ${command}`)).toEqual(OPENED)
  })

  it('gives its keys one by one, then all the others, and has an owner at every moment of the end', async () => {
    servers.keys.set(
      SOURCE,
      Array.from({ length: 250 }, (_, i) => `${PEOPLE_NAMES[i % 9]}:${i}`),
    )
    const all = [...servers.keys.get(SOURCE)!]
    const migration = await taken('open', 'move-one', 'move-all')
    expect([...servers.keys.values()].map(({ length }) => length)).toEqual([0, 250, 0])
    expect(servers.sent.slice(2)).toEqual([1, 100, 100, 49].map((count) => migrate(SOURCE, TARGET, count)))
    expect((await migration.picture()).next.map(({ step }) => step)).toEqual(['finish', 'undo'])
    servers.sent.splice(0)
    expect(await migration.take('finish')).toMatchObject({ phase: 'finished', next: [], keysAtTarget: 250 })
    expect(servers.sent).toEqual([TARGET, SOURCE, OTHER].map((port) => set(port, `NODE ${nodeId(1)}`)))
    expect([servers.keys.get(TARGET), migration.isOpen]).toEqual([all, false])
  })

  it('takes along the keys that came last, however it is finished', async () => {
    await taken('open', 'finish')
    expect(servers.keys.get(TARGET)).toEqual(PEOPLE_NAMES)
    expect(servers.sent.slice(2, 4)).toEqual([
      migrate(SOURCE, TARGET, PEOPLE_NAMES.length),
      set(TARGET, `NODE ${nodeId(1)}`),
    ])
  })

  it('comes home with all its keys when it is undone: the old home closes first, the new one last', async () => {
    const migration = await taken('open', 'move-all', 'undo')
    expect([servers.keys.get(SOURCE), servers.keys.get(TARGET)]).toEqual([PEOPLE_NAMES, []])
    expect(servers.sent.slice(3)).toEqual([
      set(SOURCE, 'STABLE'),
      migrate(TARGET, SOURCE, PEOPLE_NAMES.length),
      set(TARGET, 'STABLE'),
    ])
    expect(await migration.picture()).toMatchObject({ phase: 'undone', next: [] })
    await expect(migration.take('open')).rejects.toThrow('the slot is undone')
  })

  it('is given to nobody before its new owner has heard of the epoch it must beat', async () => {
    servers.epochs = { source: 7, target: 5 }
    await taken('open', 'finish')
    expect(pauses).toEqual([100, 100])
    servers = new SlotServers()
    servers.epochs = { source: 1000, target: 5 }
    const migration = await taken('open')
    await expect(migration.take('finish')).rejects.toThrow(
      `127.0.0.1:${TARGET} has not heard of the epoch of 127.0.0.1:${SOURCE} yet: try again in a moment`,
    )
    expect([servers.marks.get(TARGET), migration.isOpen]).toEqual([`IMPORTING ${nodeId(0)}`, true])
  })

  it('can be undone when only its new home would open', async () => {
    const migration = await taken()
    servers.refused.set(set(SOURCE, 'MIGRATING'), 'ERR no')
    await expect(migration.take('open')).rejects.toThrow(new MigrationRefusal(`127.0.0.1:${SOURCE}: ERR no`))
    expect(migration.isOpen).toBe(true)
    expect(await migration.take('undo')).toMatchObject({ phase: 'undone', keysAtSource: PEOPLE_NAMES.length })
  })

  it('is not opened at all when its new home refuses', async () => {
    servers.refused.set(set(TARGET, 'IMPORTING'), 'ERR no')
    const migration = await taken()
    await expect(migration.take('open')).rejects.toThrow('ERR no')
    expect([migration.isOpen, servers.sent]).toEqual([false, []])
    for (const step of ['move-one', 'finish', 'undo'] as const)
      await expect(migration.take(step)).rejects.toThrow('the slot is planned')
  })

  it('is left to `trib` where it has more keys than one may watch', async () => {
    servers.keys.set(SOURCE, new Array<string>(10_001).fill('k'))
    await expect(taken('open')).rejects.toThrow(
      'slot 42 holds 10001 keys; this is for slots of up to 10000. `slotscope trib reshard` moves any',
    )
    servers.keys.set(SOURCE, new Array<string>(10_000).fill('k'))
    expect((await taken('open')).isOpen).toBe(true)
  })
})

describe('what is shown of it', () => {
  const shown = async (steps: MigrationStep[]): Promise<unknown> =>
    Object.fromEntries(
      (await (await taken(...steps)).picture()).next.map(({ step, commands }) => [
        step,
        commands.map(({ node, command }) => `${node.port} ${command}`),
      ]),
    )

  it('is each command before it is sent', async () => {
    const move = `${SOURCE} MIGRATE 127.0.0.1 ${TARGET} "" 0 5000 KEYS …`
    expect(await shown([])).toEqual({ open: OPENED })
    expect(await shown(['open'])).toEqual({
      'move-one': [move],
      'move-all': [move],
      finish: [move, ...[TARGET, SOURCE, OTHER].map((port) => set(port, `NODE ${nodeId(1)}`))],
      undo: [set(SOURCE, 'STABLE'), `${TARGET} MIGRATE 127.0.0.1 ${SOURCE} "" 0 5000 KEYS …`, set(TARGET, 'STABLE')],
    })
  })

  it('is what was sent, with three keys of many, in letters that steer no screen', async () => {
    servers.keys.set(SOURCE, ['a', '\x1b[2J\xff', 'c', 'd', 'e'])
    const { sent } = await (await taken('open', 'move-all')).picture()
    expect(sent.at(-1)!.command).toBe(`MIGRATE 127.0.0.1 ${TARGET} "" 0 5000 KEYS a ?[2J? c (+2)`)
    servers.keys.set(SOURCE, ['a', 'b', 'c'])
    servers.keys.set(TARGET, [])
    expect((await (await taken('open', 'move-all')).picture()).sent.at(-1)!.command).toMatch(/KEYS a b c$/)
  })

  it('is the last 200 commands', async () => {
    servers.keys.set(
      SOURCE,
      Array.from({ length: 210 }, (_, i) => `k${i}`),
    )
    const migration = await taken('open')
    for (let i = 0; i < 210; i++) await migration.take('move-one')
    const { sent } = await migration.picture()
    expect([sent.length, sent.at(-1)!.command.slice(-4)]).toEqual([200, 'k209'])
  })
})

describe('a slot that cannot be put on its way', () => {
  const open = (where: 'migrating' | 'importing') =>
    topology((known) => ({
      ...known,
      nodes: known.nodes.map((node, i) =>
        i === 2 ? { ...node, [where]: [{ slot: SLOT, toNodeId: nodeId(1), fromNodeId: nodeId(1) }] } : node,
      ),
    }))

  it.each([
    ['nobody serves slot 42', 1, () => undefined],
    ['nobody serves slot 42', 1, topology((known) => ({ ...known, shards: known.shards.slice(1) }))],
    [`127.0.0.1:${SOURCE} owns slot 42 already: choose another shard`, 0, topology()],
    ['that node is no primary of this cluster', 4, topology()],
    ['slot 42 is open already; finish or fix that first', 1, open('migrating')],
    ['slot 42 is open already; finish or fix that first', 1, open('importing')],
  ])('is refused with the reason: %s', (message, target, known) => {
    expect(() => new SlotMigration(SLOT, nodeId(target), servers.client, known)).toThrow(new MigrationRefusal(message))
  })
})
