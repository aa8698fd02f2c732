import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { reshard as reshardSlots } from '../../../src-main/trib/api.ts'
import { beforeCommand } from '../../tools/support/before-command.ts'
import { preloading } from '../../tools/support/preloading.ts'
import { type Finished, slotscope, startSlotscope } from '../../tools/support/program.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { variants, IS_FULL } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { KeyLedger, tagsOf } from './safe-moves/key-ledger.ts'
import { TribCluster } from './trib-cluster.ts'

/** One of each way to open and close slots. */
const KINDS = ['redis-server', 'valkey-8', 'slotscope'] as const
const PRELOAD = preloading(new URL('../../tools/support/client-between.ts', import.meta.url))
/** As many as are open at once: the client has not been to all of them when the first is closed. */
const SLOTS = 64
const KEYS_PER_SLOT = 10
/** Fix asks many questions about each. */
const FIXED_SLOTS = 4
const ENDS = [
  { verb: 'rollback', slots: SLOTS, quickKind: 'redis-server' },
  { verb: 'fix', slots: FIXED_SLOTS, quickKind: 'valkey-8' },
] as const
/** The client visits every slot before each of trib's commands, which takes minutes beside other tests. */
const RUN_MS = 360_000

let cluster: TribCluster
afterEach(() => cluster.stop())

/** Runs trib with a client that comes before each of its commands, and returns what this client missed. */
async function withClientBetween(...args: string[]): Promise<Finished & { readonly missed: string }> {
  const file = join(cluster.journalFolder, 'missed')
  const env = {
    XDG_DATA_HOME: cluster.journalFolder,
    ...PRELOAD,
    BETWEEN_TAGS: tagsOf(SLOTS).join(),
    BETWEEN_PORT: String(cluster.nodes[2]!.port),
    BETWEEN_FILE: file,
  }
  const finished = await slotscope(['trib', ...args], { env, timeoutMs: RUN_MS })
  expect(await cluster.keyTotal(), 'the client has written').toBeGreaterThan(SLOTS * KEYS_PER_SLOT)
  return { ...finished, missed: existsSync(file) ? readFileSync(file, 'utf8') : '' }
}

const reshard = (slots: number): string[] => [
  'reshard',
  cluster.address(0),
  '--from',
  cluster.ids[0]!,
  '--to',
  cluster.ids[1]!,
  '--slots',
  String(slots),
  '--yes',
  '--migration',
  'keys',
]

/** Leaves all slots open, and most of them without a key at the target. @returns the operation's name */
async function killedReshard(slots: number): Promise<string> {
  const move = startSlotscope(['trib', ...reshard(slots), '--pipeline', '2', '--throttle', '50'], {
    env: { XDG_DATA_HOME: cluster.journalFolder },
  })
  await until('the target has a key', async () => Number(await cluster.nodes[1]!.text('dbsize')) > 0, 30_000)
  await move.stop('SIGKILL')
  return /^reshard-\S+/m.exec((await cluster.trib('resume')).stdout)![0]
}

describe.each(KINDS)('a client that writes and reads between any two commands of trib, on nodes of %s', (kind) => {
  describe.skipIf(isKindMissing(kind, 'clients between commands'))(KIND_NAMES[kind], { timeout: RUN_MS }, () => {
    async function begin(): Promise<void> {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      await new KeyLedger(cluster).fill(cluster.nodes[0]!, { slots: SLOTS, keysPerSlot: KEYS_PER_SLOT })
    }

    it.each([[[]], [['--pipeline', '10']]])('misses nothing while slots move (%j)', async (options) => {
      await begin()
      const { code, stdout, missed } = await withClientBetween(...reshard(SLOTS), ...options)
      expect(code, stdout).toBe(0)
      expect(missed).toBe('')
    })

    it.each(ENDS.filter(({ quickKind }) => IS_FULL || quickKind === kind))(
      'misses nothing while $verb ends what was interrupted',
      async ({ verb, slots }) => {
        await begin()
        const operation = await killedReshard(slots)
        const { code, stdout, missed } = await withClientBetween(
          verb,
          ...(verb === 'fix' ? ['--yes', cluster.address(0)] : [operation, '--throttle', '100000']),
        )
        expect(code, stdout).toBe(0)
        expect(missed).toBe('')
      },
    )
  })
})

describe.each(variants(['redis-server', 'redis-8'], 'redis-8'))(
  'a key that a client deletes on nodes of %s while its slot is copied',
  (kind) => {
    it.skipIf(isKindMissing(kind, 'clients between commands'))(
      'stays deleted, though the node is given its first key with an end in the same moment',
      async () => {
        cluster = await TribCluster.start(kind, { primaries: 3 })
        const [source, target] = cluster.nodes as [TestNode, TestNode]
        const [deleted, ending, kept] = [0, 1, 2].map((i) => `{${tagsOf(1)[0]!}}:${i}`) as [string, string, string]
        for (const key of [deleted, ending, kept]) await source.call('set', key, 'there')
        const between = beforeCommand(/^EVAL/, async () => {
          await source.call('del', deleted)
          await source.call('expire', ending, 500)
        })
        await reshardSlots({
          seed: { host: '127.0.0.1', port: source.port },
          journalFolder: cluster.journalFolder,
          onEvent: () => undefined,
          from: [cluster.ids[0]!],
          to: cluster.ids[1]!,
          slotCount: 1,
        })
        vi.restoreAllMocks()
        expect(between.happened()).toBe(true)
        expect(await target.call('mget', deleted, ending, kept)).toEqual([null, 'there', 'there'])
        expect(Number(await target.text('ttl', ending))).toBeGreaterThan(400)
      },
    )
  },
)
