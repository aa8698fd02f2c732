import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { elementsOf } from '../../../src-main/proxy/reply-cutter.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { type RunningProxy, startProxy } from '../../tools/support/running-proxy.ts'
import { amount } from '../../tools/support/tier.ts'
import { bitfields } from '../engine/differential/commands/bitfields.ts'
import { bitmaps } from '../engine/differential/commands/bitmaps.ts'
import { blocking } from '../engine/differential/commands/blocking.ts'
import { geo } from '../engine/differential/commands/geo.ts'
import { groups } from '../engine/differential/commands/groups.ts'
import { hashes } from '../engine/differential/commands/hashes.ts'
import { hyperLogLogs } from '../engine/differential/commands/hyperloglogs.ts'
import { keys } from '../engine/differential/commands/keys.ts'
import { lists } from '../engine/differential/commands/lists.ts'
import { scripts } from '../engine/differential/commands/scripts.ts'
import { sets } from '../engine/differential/commands/sets.ts'
import { sortedSets } from '../engine/differential/commands/sorted-sets.ts'
import { sorting } from '../engine/differential/commands/sorting.ts'
import { streams } from '../engine/differential/commands/streams.ts'
import { strings } from '../engine/differential/commands/strings.ts'
import { pools } from '../engine/differential/pools.ts'
import { type Command, commandOf, sometimesWrong } from '../engine/differential/template.ts'
import { comparableAll } from '../engine/differential/unordered.ts'
import { Wire } from '../engine/differential/wire.ts'
import { TribCluster } from '../trib/trib-cluster.ts'

/*
 * Drawn commands go through a single endpoint to three primaries, in pipelines. Those that it doesn't refuse then go to one standalone
 * redis-server, and each reply must be the same, byte for byte. SLOTSCOPE_PROXY_COMMANDS sets how many, SLOTSCOPE_SEED which.
 */

const COMMANDS = amount('SLOTSCOPE_PROXY_COMMANDS', 7000, 1_000_000)
const SEED = Number(process.env.SLOTSCOPE_SEED ?? 2001)
const SEQUENCE_LENGTH = 60
/** Two in one slot, one in another slot of the same node, and one on each other node. */
const KEYS = ['{k}1', '{k}2', '{k}1', '{k}2', 'c', 'a', 'b']
const REFUSED = /^-(CROSSSLOT|ERR .* through a single endpoint|ERR .*(not allowed|denied) in [Cc]luster mode)/

const joined = [
  'MSET (<key> <value>)...',
  'MGET <key>...',
  'DEL <key>...',
  'EXISTS <key>...',
  'UNLINK <key>...',
  'TOUCH <key>...',
  'SET <key> <value>',
  'LPUSH <key> <value>',
  'DBSIZE',
  'KEYS <pattern>',
  'FLUSHALL [SYNC]',
  'FLUSHDB',
  'PING [<value>]',
  'ECHO <value>',
  'SELECT (0|1|x)',
  'CLIENT SETNAME <value>',
  'CLIENT GETNAME',
  'NOSUCH <value>',
  'CLUSTER INFO',
  'PUBLISH <key> <value>',
  'SWAPDB 0 0',
  'MULTI',
  'EXEC',
  'WATCH <key>',
  'SCAN x',
]
/** A script that reads keys which it has not named sees those of one node only. */
const declaredScripts = scripts.filter((template) => !template.includes('"keys"'))
const GROUPS = {
  joined,
  strings,
  keys,
  lists,
  sets,
  hashes,
  sortedSets,
  streams,
  groups,
  bitmaps,
  bitfields,
  hyperLogLogs,
  geo,
  sorting,
  declaredScripts,
  blocking,
}
/** The two servers run a sequence at different times, so replies that depend on the clock would differ. */
const withoutClock = (templates: readonly string[]): string[] =>
  templates
    .filter((template) => !template.startsWith('EXPIRETIME'))
    .map((template) => (/^P?EXPIRE /.test(template) ? template.replace('|GT|LT', '') : template))
const CLEAN: readonly Command[] = [['DISCARD'], ['UNWATCH'], ['DEL', ...KEYS], ['CLIENT', 'SETNAME', '']]

describe.skipIf(isMissing('redis-server', 'drawn commands through a single endpoint'))(
  'drawn commands through a single endpoint',
  () => {
    let cluster: TribCluster
    let alone: TestNode
    let proxy: RunningProxy

    beforeAll(async () => {
      cluster = await TribCluster.start('redis-server', { primaries: 3 })
      alone = (await startNodes('redis-server', 1, ['--save', '']))[0]!
      proxy = await startProxy(['--single', cluster.address(0)])
    })
    afterAll(async () => {
      await proxy?.stop()
      await Promise.all([cluster?.stop(), alone?.stop()])
    })

    it('answer as one standalone redis-server does, or are refused', { timeout: 120_000 + 5 * COMMANDS }, async () => {
      const tally = { compared: 0, refused: 0 }
      // Each blocking command that finds nothing waits, so they are few.
      const weights = Object.keys(GROUPS).map((name): number => (name === 'blocking' ? 0.02 : 1))
      const sequencesPerWeight = COMMANDS / SEQUENCE_LENGTH / 2 / weights.reduce((sum, weight) => sum + weight)
      for (const protocol of [2, 3] as const) {
        const [ours, real] = await Promise.all([Wire.open(proxy.port, protocol), Wire.open(alone.port, protocol)])
        for (const [at, templates] of Object.values(GROUPS).entries()) {
          const command = fc.oneof(
            ...withoutClock(templates).map((template) =>
              sometimesWrong(commandOf(template, { ...pools, key: fc.constantFrom(...KEYS) })),
            ),
          )
          await Promise.all([ours, real].map((wire) => wire.exchange([...CLEAN, ['FLUSHALL'], ['SCRIPT', 'FLUSH']])))
          for (let count = 0; count < sequencesPerWeight * weights[at]!; count++)
            await compare(
              await fc.sample(command, {
                numRuns: SEQUENCE_LENGTH,
                seed: SEED + 100_000 * protocol + count,
                plugins: [fc.unbiased()],
              }),
              ours,
              real,
              tally,
            )
        }
        for (const wire of [ours, real]) wire.close()
      }
      process.stdout.write(`drawn commands through a single endpoint: ${JSON.stringify(tally)}\n`)
      expect(tally.compared + tally.refused).toBeGreaterThanOrEqual(COMMANDS)
      expect(tally.refused).toBeLessThan(COMMANDS / 4)
    })
  },
)

async function compare(
  drawn: readonly Command[],
  ours: Wire,
  real: Wire,
  tally: { compared: number; refused: number },
): Promise<void> {
  const replies = (await ours.exchange([...CLEAN, ...drawn])).slice(CLEAN.length)
  const isRefused = replies.map((reply) => REFUSED.test(reply))
  // In place of a refused command comes one that does the same to a transaction.
  const sent = drawn.map((command, at) =>
    !isRefused[at]
      ? command
      : command[0] === 'EXEC'
        ? ['DISCARD']
        : command[0] === 'WATCH'
          ? ['WATCH', 'unused']
          : ['REFUSED'],
  )
  for (const [at, refusal] of refusedAtExec(drawn, replies)) {
    sent[at] = ['EVAL', 'return redis.error_reply(ARGV[1])', '0', refusal.slice(1, -2)]
    isRefused[at] = true
  }
  const expected = (await real.exchange([...CLEAN, ...sent])).slice(CLEAN.length)
  const told = (all: readonly string[]): string[] =>
    comparableAll(
      sent.map(([name]) => name!),
      all,
    ).map((reply, at) => `${drawn[at]!.join(' ')} -> ${isRefused[at] ? 'refused' : reply}`)
  expect.soft(told(replies)).toEqual(told(expected))
  for (const refused of isRefused) tally[refused ? 'refused' : 'compared']++
}

/** Commands that a node has queued, and refused only when they were to run: their places, with the refusals. */
function refusedAtExec(drawn: readonly Command[], replies: readonly string[]): [number, string][] {
  const queued = replies.flatMap((reply, at) => (reply === '+QUEUED\r\n' ? [at] : []))
  return replies.flatMap((reply, execAt) => {
    const results = drawn[execAt]![0] === 'EXEC' && reply[0] === '*' ? elementsOf(reply) : []
    const places = queued.filter((at) => at < execAt).slice(-results.length)
    return results.flatMap((result, at): [number, string][] => (REFUSED.test(result) ? [[places[at]!, result]] : []))
  })
}
