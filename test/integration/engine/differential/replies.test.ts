import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { startNodes, stopNodes, type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { bitmaps } from './commands/bitmaps.ts'
import { blocking } from './commands/blocking.ts'
import { geo } from './commands/geo.ts'
import { hashes } from './commands/hashes.ts'
import { hyperLogLogs } from './commands/hyperloglogs.ts'
import { keys } from './commands/keys.ts'
import { lists } from './commands/lists.ts'
import { hashFields, keyConditions, newer } from './commands/newer.ts'
import { scripts } from './commands/scripts.ts'
import { clients, settings, shapes, users } from './commands/server.ts'
import { sets } from './commands/sets.ts'
import { equalScores, sortedSets } from './commands/sorted-sets.ts'
import { streams } from './commands/streams.ts'
import { floats, strings } from './commands/strings.ts'
import { bitfields } from './commands/bitfields.ts'
import { cluster, clusterPatterns } from './commands/cluster.ts'
import { groups } from './commands/groups.ts'
import { sorting, sortingSets } from './commands/sorting.ts'
import { values } from './commands/values.ts'
import { pools, settingDefaults, settingNames } from './pools.ts'
import { type Command, commandOf, sometimesWrong } from './template.ts'
import { comparableAll } from './unordered.ts'
import { Wire } from './wire.ts'
import { amount } from '../../../tools/support/tier.ts'

/*
 * Generated command sequences, sent to an embedded node and to redis-server, over RESP2 and RESP3: every reply must be equal
 * byte for byte. A difference is shrunk to the shortest sequence that shows it.
 * SLOTSCOPE_SEQUENCES sets how many sequences per type and protocol (230 makes over 5,000), SLOTSCOPE_SEED which ones.
 */

const SEQUENCES = amount('SLOTSCOPE_SEQUENCES', 30, 230)
/** The same ones each time, so that a difference comes from a change. Others are worth a try after changes to commands. */
const SEED = Number(process.env.SLOTSCOPE_SEED ?? 901)
/** However slow the machine: a comparison of a few says nothing. */
const MIN_SEQUENCES = 100
const STANDALONE = ['--save', '', '--appendonly', 'no', '--enable-debug-command', 'yes']
const CLUSTERED = [
  '--cluster-enabled',
  'yes',
  '--cluster-require-full-coverage',
  'no',
  '--save',
  '',
  '--appendonly',
  'no',
]
const TYPES: Readonly<Record<string, readonly string[]>> = {
  strings,
  floats,
  bitmaps,
  bitfields,
  keys,
  values,
  sorting,
  'sorting sets': sortingSets,
  lists,
  sets,
  hashes,
  'hash fields': hashFields,
  blocking,
  'sorted sets': sortedSets,
  'equal scores': equalScores,
  streams,
  groups,
  HyperLogLogs: hyperLogLogs,
  geo,
  scripts,
  ACL: users,
  CONFIG: settings,
  CLIENT: clients,
  COMMAND: shapes,
}

/** Sent as they are meant: a wrong word would ask for elements in an order that nobody promises. */
const SOUND: ReadonlySet<readonly string[]> = new Set([sortingSets, keyConditions])

describe.skipIf(isKindMissing('redis-8', 'comparison of every reply with its own'))(
  'replies of an embedded node and of redis-server',
  () => {
    let nodes: TestNode[]

    beforeAll(async () => {
      nodes = [...(await startNodes('slotscope', 1, STANDALONE)), ...(await startNodes('redis-8', 1, STANDALONE))]
    })
    afterAll(() => stopNodes(nodes))

    for (const [type, templates] of Object.entries(TYPES)) {
      for (const protocol of [2, 3] as const) {
        it(`are equal for generated sequences of ${type} commands over RESP${protocol}`, async () => {
          await expectEqualReplies(nodes, templates, {
            protocol,
            runs: type === 'blocking' ? Math.ceil(SEQUENCES / 10) : SEQUENCES,
          })
        })
      }
    }
  },
)

describe.skipIf(isKindMissing('valkey-9', 'comparison of replies to newer commands with its own'))(
  'replies of an embedded node and of Valkey 9.1',
  () => {
    let nodes: TestNode[]

    beforeAll(async () => {
      nodes = [...(await startNodes('slotscope', 1, STANDALONE)), ...(await startNodes('valkey-9', 1, STANDALONE))]
    })
    afterAll(() => stopNodes(nodes))

    for (const protocol of [2, 3] as const) {
      it(`are equal for generated sequences of newer commands over RESP${protocol}`, async () => {
        await expectEqualReplies(nodes, newer, { protocol, runs: SEQUENCES })
        await expectEqualReplies(nodes, keyConditions, { protocol, runs: SEQUENCES })
      })
    }
  },
)

/** The slot that no node owns: of the key `c`. */
const UNOWNED_SLOT = 7365

describe.each([
  ['redis-8', cluster],
  ['valkey-9', clusterPatterns],
] as const)('replies in cluster mode of an embedded node and of %s', (kind, templates) => {
  describe.skipIf(isKindMissing(kind, 'comparison of every reply with its own'))(
    'one node with all slots but one',
    () => {
      let nodes: TestNode[]

      beforeAll(async () => {
        nodes = [...(await startNodes('slotscope', 1, CLUSTERED)), ...(await startNodes(kind, 1, CLUSTERED))]
        for (const node of nodes)
          await node.call('CLUSTER', 'ADDSLOTSRANGE', 0, UNOWNED_SLOT - 1, UNOWNED_SLOT + 1, 16383)
        await untilClusterOk(nodes)
      })
      afterAll(() => stopNodes(nodes))

      for (const protocol of [2, 3] as const) {
        it(`are equal for generated sequences of commands with keys of several slots over RESP${protocol}`, async () => {
          await expectEqualReplies(nodes, templates, { protocol, runs: SEQUENCES, clean: CLEAN_CLUSTER })
        })
      }
    },
  )
})

async function expectEqualReplies(
  nodes: readonly TestNode[],
  templates: readonly string[],
  { protocol, runs, clean = CLEAN }: { protocol: 2 | 3; runs: number; clean?: readonly Command[] },
): Promise<void> {
  const wires = await Promise.all(nodes.map((node) => Wire.open(node.port, protocol)))
  const command = fc.oneof(
    ...templates.map((template) =>
      SOUND.has(templates) ? commandOf(template, pools) : sometimesWrong(commandOf(template, pools)),
    ),
  )
  // In a pipeline, Redis 8.0 doesn't answer a login with a wrong user at all.
  const answered = command.filter((words) => words[0] !== 'AUTH' || words.length !== 3)
  const sequence = fc.array(answered, { minLength: 5, maxLength: 40 })
  let compared = 0
  const compare = (commands: readonly Command[]): Promise<void> => {
    compared++
    return expectSameAnswers(wires, clean, commands.map(withoutTie))
  }
  try {
    await fc.assert(fc.property(sequence, compare), {
      numRuns: runs,
      seed: SEED,
      endOnFailure: false,
      plugins: [fc.interruptAfterTimeLimit(100_000)],
    })
    expect(compared, 'sequences compared within the time limit').toBeGreaterThanOrEqual(Math.min(runs, MIN_SEQUENCES))
  } finally {
    for (const wire of wires) wire.close()
  }
}

/** Leaves no transaction open, no key, no script and no user behind, and settings as they were. */
const CLEAN: readonly Command[] = [
  ['DISCARD'],
  ['CLIENT', 'TRACKING', 'OFF'],
  ['UNWATCH'],
  ['SELECT', '0'],
  ['FLUSHALL'],
  ['SCRIPT', 'FLUSH'],
  ['ACL', 'DELUSER', 'bob', 'alice'],
  ['CLIENT', 'SETNAME', ''],
  ...settingNames.map((name) => ['CONFIG', 'SET', name, settingDefaults[name]!]),
]

/** Slots that were given away or taken are as they were. */
const CLEAN_CLUSTER: readonly Command[] = [
  ['DISCARD'],
  ['UNWATCH'],
  ['READWRITE'],
  ['FLUSHALL'],
  ...['0', '3300', '15495', '16383'].map((slot) => ['CLUSTER', 'ADDSLOTS', slot]),
  ['CLUSTER', 'DELSLOTS', String(UNOWNED_SLOT)],
]

/** Whether GT or LT sets the same duration again depends on whether a millisecond has passed. So each such command gets its own duration. */
function withoutTie(words: Command, index: number): Command {
  const [name, key, duration = '', ...options] = words
  const unitsPerS = name === 'PEXPIRE' ? 1000 : 1
  const mayTie = /^P?EXPIRE$/.test(name!) && /^\d{4,6}$/.test(duration) && options.some((word) => /^[GL]T$/.test(word))
  return mayTie ? [name!, key!, String(Number(duration) + (index + 1) * 20 * unitsPerS), ...options] : words
}

async function expectSameAnswers(
  wires: readonly Wire[],
  clean: readonly Command[],
  commands: readonly Command[],
): Promise<void> {
  const ask = () => Promise.all(wires.map((wire) => answersOf(wire, clean, commands)))
  const [ours, real] = await (commands.some(([name]) => name === 'EXPIRETIME') ? withinOneSecond(ask, commands) : ask())
  expect(ours).toEqual(real)
}

/** EXPIRETIME rounds to seconds, so two servers agree on it only if they have set the expiry in the same rounded second. */
async function withinOneSecond<T>(work: () => Promise<T>, commands: readonly Command[]): Promise<T> {
  // A duration in milliseconds shifts the moment at which the rounding changes.
  const inMs = commands.filter((words) => words.some((word) => /^(PX|PSETEX|PEXPIRE)$/i.test(word))).flat()
  const shiftsMs = [0, ...inMs.filter((word) => /^\d+$/.test(word)).map((word) => Number(word.slice(-3)))]
  const second = (): string => shiftsMs.map((ms) => Math.round((Date.now() + ms) / 1000)).join()
  const began = second()
  const result = await work()
  return second() === began ? result : withinOneSecond(work, commands)
}

async function answersOf(wire: Wire, clean: readonly Command[], commands: readonly Command[]): Promise<string[]> {
  await wire.exchange(clean)
  const compared = comparableAll(
    commands.map(([name]) => name!),
    await wire.exchange(commands),
  )
  return commands.map((words, index) => `${words.join(' ')} -> ${compared[index]!}`)
}
