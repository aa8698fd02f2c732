import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { asExpected, compareKeys, readServers, type Seen } from '../../tools/support/people-data/compare-keys.ts'
import type { KeyState } from '../../tools/support/people-data/key-state.ts'
import { ServerData } from '../../tools/support/people-data/server-data.ts'
import { slotscope } from '../../tools/support/program.ts'
import {
  type ServerKind,
  startNode,
  stopNodes,
  type TestNode,
  untilClusterOk,
} from '../../tools/support/redis-nodes.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { amount } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { bitfields } from './differential/commands/bitfields.ts'
import { bitmaps } from './differential/commands/bitmaps.ts'
import { geo } from './differential/commands/geo.ts'
import { groups } from './differential/commands/groups.ts'
import { hashes } from './differential/commands/hashes.ts'
import { hyperLogLogs } from './differential/commands/hyperloglogs.ts'
import { keys } from './differential/commands/keys.ts'
import { lists } from './differential/commands/lists.ts'
import { newer } from './differential/commands/newer.ts'
import { scripts } from './differential/commands/scripts.ts'
import { sets } from './differential/commands/sets.ts'
import { sorting } from './differential/commands/sorting.ts'
import { sortedSets } from './differential/commands/sorted-sets.ts'
import { streams } from './differential/commands/streams.ts'
import { floats, strings } from './differential/commands/strings.ts'
import { values } from './differential/commands/values.ts'
import { pools } from './differential/pools.ts'
import { type Command, commandOf, sometimesWrong } from './differential/template.ts'
import { Wire } from './differential/wire.ts'

/*
 * Drawn commands of all data types change the primaries of a cluster in which embedded nodes and newer servers replicate each other. Then each
 * replica has what its primary has, key by key; it takes over, and so on. SLOTSCOPE_COMMANDS says how many commands, SLOTSCOPE_SEED which ones.
 */
const COMMANDS = amount('SLOTSCOPE_COMMANDS', 3000, 12_000)
const SEED = Number(process.env.SLOTSCOPE_SEED ?? 1)
const PRIMARIES = 3
const BATCH = 500
/** Keys of so many slots, spread over the primaries. */
const TAGS = 30
const ARGUMENTS = [
  '--cluster-enabled',
  'yes',
  '--cluster-node-timeout',
  '2000',
  '--save',
  '',
  '--appendonly',
  'no',
  '--repl-diskless-sync-delay',
  '0',
]
/** They are of a connection, and this one is everybody's. */
const OF_A_CONNECTION = new Set(['MULTI', 'EXEC', 'DISCARD', 'WATCH', 'UNWATCH', 'SELECT'])

/** Where it fails, a real primary lengthens the string all the same, and tells its replicas nothing (bitfieldGeneric). */
const isUntold = ([name, ...words]: Command): boolean => name === 'BITFIELD' && words.includes('FAIL')

/** Valkey reads fewer texts as numbers than Redis, and so sorts less. */
const isReadOtherwise = ([name, ...words]: Command): boolean =>
  name === 'SORT' && words.includes('STORE') && !words.includes('ALPHA')

/** Valkey 9.1 does not see that the keys are of two slots. */
const isStraying = ([name, keyCount, ...words]: Command): boolean =>
  name === 'MSETEX' && words.some((word, i) => i % 2 === 0 && i < 2 * Number(keyCount) && !word.startsWith('{k'))

/** Nor does a primary tell its replicas of a consumer who asked and got nothing (xreadCommand, xautoclaimCommand). */
function withoutIdleConsumers({ held, ...times }: Seen): Seen {
  const told = (text: string): string => text.replaceAll(/ ?\[name \S* pel-count 0 pending \[\]\]/g, '')
  const stateOf = (state: KeyState | undefined): KeyState | undefined =>
    state?.type === 'stream' ? { ...state, text: told(state.text) } : state
  return {
    ...times,
    held: new Map(
      [...held].map(([id, places]) => [id, places.map((place) => ({ ...place, state: stateOf(place.state) }))]),
    ),
  }
}

const COMMON = [
  strings,
  floats,
  bitmaps,
  bitfields,
  keys,
  values,
  sorting,
  lists,
  sets,
  hashes,
  sortedSets,
  streams,
  groups,
  hyperLogLogs,
  geo,
  scripts,
]

async function drawn(templates: readonly (readonly string[])[], count: number): Promise<Command[]> {
  const command = fc.oneof(
    ...templates.map((group) => fc.oneof(...group.map((template) => sometimesWrong(commandOf(template, pools))))),
  )
  const sound = (await fc.sample(command, { numRuns: count, seed: SEED })).filter(
    (words) => !OF_A_CONNECTION.has(words[0]!) && !isUntold(words) && !isStraying(words) && !isReadOtherwise(words),
  )
  return sound.map((words, i) => words.map((word) => word.replaceAll('{k}', `{k${i % TAGS}}`)))
}

describe.each(['redis-8', 'valkey-9'] as const)('embedded nodes and %s in one cluster', (kind) => {
  let nodes: TestNode[] = []
  afterEach(() => stopNodes(nodes))

  it.skipIf(isKindMissing(kind, 'a cluster of it and embedded nodes'))(
    `replicas equal their primaries through three failovers (${KIND_NAMES[kind]})`,
    async () => {
      const kinds: ServerKind[] = ['slotscope', kind, 'slotscope', kind, 'slotscope', kind]
      const ports = await freePorts(kinds.length)
      nodes = await Promise.all(kinds.map((one, i) => startNode(one, ports[i]!, ARGUMENTS)))
      await join(nodes)
      const commands = await drawn(kind === 'valkey-9' ? [...COMMON, newer] : COMMON, COMMANDS)
      const share = Math.ceil(commands.length / (PRIMARIES + 1))
      for (let round = 0; round <= PRIMARIES; round++) {
        await send(nodes, commands.slice(round * share, (round + 1) * share))
        await expectEqualPairs(nodes)
        if (round < PRIMARIES) await failOver(nodes, round)
      }
    },
    120_000 + COMMANDS * 10,
  )
})

/** The first are primaries; each has a replica of the other kind. */
async function join(nodes: readonly TestNode[]): Promise<void> {
  const primaries = nodes.slice(0, PRIMARIES)
  const created = await slotscope(['trib', 'create', '--yes', ...primaries.map(({ port }) => `127.0.0.1:${port}`)])
  expect(created.code, created.stderr).toBe(0)
  await untilClusterOk(primaries)
  for (const [i, replica] of nodes.slice(PRIMARIES).entries()) {
    const added = await slotscope([
      'trib',
      'add-node',
      `127.0.0.1:${replica.port}`,
      `127.0.0.1:${primaries[0]!.port}`,
      '--slave',
      '--master-id',
      await primaries[i]!.text('cluster', 'myid'),
    ])
    expect(added.code, added.stderr).toBe(0)
  }
  await untilClusterOk(nodes)
}

async function isPrimary(node: TestNode): Promise<boolean> {
  return (await node.text('role')).startsWith('master')
}

/** Each to the primary that serves its keys; one without keys to any. */
async function send(nodes: readonly TestNode[], commands: readonly Command[]): Promise<void> {
  const owners = await slotOwners(nodes)
  const wires = new Map<number, Wire>()
  for (const port of new Set(owners)) wires.set(port, await Wire.open(port, 2))
  for (let first = 0; first < commands.length; first += BATCH) {
    const byPort = Map.groupBy(
      commands.slice(first, first + BATCH),
      (words) => owners[keySlot(words.find((word) => word.startsWith('{k')) ?? '')]!,
    )
    await Promise.all([...byPort].map(([port, some]) => wires.get(port)!.exchange(some)))
  }
  for (const wire of wires.values()) wire.close()
}

/** The port of each slot's primary. */
async function slotOwners(nodes: readonly TestNode[]): Promise<number[]> {
  const ranges = (await nodes[0]!.call('cluster', 'slots')) as [number, number, [string, number]][]
  const owners: number[] = []
  for (const [first, last, [, port]] of ranges) for (let slot = first; slot <= last; slot++) owners[slot] = port
  return owners
}

async function pairs(nodes: readonly TestNode[]): Promise<(readonly [TestNode, TestNode])[]> {
  const replicas: TestNode[] = []
  for (const node of nodes) if (!(await isPrimary(node))) replicas.push(node)
  const portOf = async (replica: TestNode): Promise<number> =>
    Number(/^master_port:(\d+)/m.exec(await replica.text('info', 'replication'))![1])
  return Promise.all(
    replicas.map(async (replica) => {
      const port = await portOf(replica)
      return [nodes.find((node) => node.port === port)!, replica] as const
    }),
  )
}

async function expectEqualPairs(nodes: readonly TestNode[]): Promise<void> {
  const found = await pairs(nodes)
  expect(found).toHaveLength(PRIMARIES)
  for (const [primary, replica] of found) {
    const offset = async (node: TestNode): Promise<string | undefined> =>
      /^master_repl_offset:(\d+)/m.exec(await node.text('info', 'replication'))?.[1]
    await until(
      `${replica.kind} ${replica.port} is in sync with ${primary.kind} ${primary.port}`,
      async () => (await offset(primary)) === (await offset(replica)),
      30_000,
    )
    expect(replica.process.output()).not.toMatch(/CRITICAL|cannot be followed/)
    const [theirs, ours] = [new ServerData(primary.port), new ServerData(replica.port, 1, true)]
    try {
      const expected = asExpected(withoutIdleConsumers(await readServers([theirs])))
      expect(
        compareKeys(expected, withoutIdleConsumers(await readServers([ours]))),
        `${replica.kind} as a replica of ${primary.kind}`,
      ).toEqual([])
    } finally {
      theirs.close()
      ours.close()
    }
  }
}

/** The one is asked to, the next replica finds its primary killed. */
async function failOver(nodes: TestNode[], round: number): Promise<void> {
  const [primary, replica] = (await pairs(nodes)).toSorted(([a], [b]) => nodes.indexOf(a) - nodes.indexOf(b))[0]!
  if (round % 2 === 0) await replica.call('cluster', 'failover')
  else await primary.crash()
  await until(`${replica.kind} ${replica.port} takes over`, () => isPrimary(replica), 20_000)
  if (round % 2 === 1)
    nodes[nodes.indexOf(primary)] = await startNode(primary.kind, primary.port, ARGUMENTS, primary.folder)
  await untilClusterOk(nodes)
  await until(
    'every replica follows',
    async () =>
      (await pairs(nodes)).length === PRIMARIES &&
      (
        await Promise.all(
          (await pairs(nodes)).map(async ([, one]) =>
            (await one.text('info', 'replication')).includes('master_link_status:up'),
          ),
        )
      ).every(Boolean),
    30_000,
  )
}
