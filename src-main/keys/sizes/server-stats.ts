import { errorReplyText, localError } from '../../client/local-error.ts'
import { failureOfError } from '../../client/connect-failure.ts'
import { infoFields } from '../../client/replies/info.ts'
import { replyItems, type RespValue } from '../../resp/reply-value.ts'
import { least } from '../../shared/extremes.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { bytesOf, type Command, fieldOf, numberOf } from '../values/key-line.ts'
import type { NodeGap, SizeHistograms, TrackedKey, TrackedKeys } from './size-data.ts'

/* What servers count by themselves, so that no scan is needed. */

const TRACKED_S = 10
const TRACKED_COUNT = 25
const MAX_NAME_BYTES = 1000
const MAX_FAILURE_CHARS = 200
const UNITS = 'KMGTPE'

interface Answer {
  readonly node: NodeLabel
  readonly reply: RespValue
}

/** From INFO keysizes, which Redis has since 8.0. @returns null if no primary has it */
export async function readHistograms(cluster: ClusterConnections): Promise<SizeHistograms | null> {
  const answers = await askPrimaries(cluster, ['INFO', 'keysizes'])
  const hasSection = ({ reply }: Answer): boolean => /^# Keysizes/m.test(bytesOf(reply))
  if (!answers.some(hasSection)) return null
  const counts = new Map<string, Map<number, number>>()
  const field = new RegExp(`^db${cluster.keyspace.db}_distrib_(strings(?=_sizes$)|[a-z]+(?=_items$))`)
  for (const [name, buckets] of answers.flatMap(({ reply }) => [...infoFields(reply)])) {
    const kind = field.exec(name)?.[1]
    if (kind === undefined) continue
    const sums = counts.get(kind) ?? new Map<number, number>()
    counts.set(kind, sums)
    for (const [, digits, unit, count] of buckets.matchAll(/(\d+)([KMGTPE]?)=(\d+)/g)) {
      const from = Number(digits) * (unit === '' ? 1 : 1024 ** (UNITS.indexOf(unit!) + 1))
      sums.set(from, (sums.get(from) ?? 0) + Number(count))
    }
  }
  const types = [...counts].map(([kind, sums]) => ({
    type: kind.replace(/(?<=hash)es$|s$/, ''),
    buckets: [...sums]
      .map(([from, keyCount]) => ({ least: from, keyCount }))
      .sort((one, other) => one.least - other.least),
  }))
  return { types, gaps: answers.filter((answer) => !hasSection(answer)).map(gapOf) }
}

/** Lets each primary count for some seconds. One that is counting already, perhaps for somebody else, goes on. @returns those that refused */
export async function trackHotKeys(cluster: ClusterConnections): Promise<NodeGap[]> {
  const start = [
    'HOTKEYS',
    'START',
    'METRICS',
    '2',
    'CPU',
    'NET',
    'COUNT',
    String(TRACKED_COUNT),
    'DURATION',
    String(TRACKED_S),
  ]
  return (await askPrimaries(cluster, start))
    .filter(({ reply }) => reply.type === 'error' && !reply.message.includes('already in progress'))
    .map(gapOf)
}

/** From HOTKEYS, which Redis has since 8.6. @returns null if no primary has it */
export async function readHotKeys(cluster: ClusterConnections): Promise<TrackedKeys | null> {
  const answers = await askPrimaries(cluster, ['HOTKEYS', 'GET'])
  if (answers.every(({ reply }) => reply.type === 'error' && !reply.message.startsWith('NOPERM'))) return null
  const results = answers.flatMap(({ node, reply }) => (replyItems(reply) ?? []).map((result) => ({ node, result })))
  const numbers = (name: string): number[] => results.map(({ result }) => numberOf(fieldOf(result, name)) ?? 0)
  const keys = results.flatMap(({ node, result }) => keysOf(node, result))
  return {
    state: numbers('tracking-active').includes(1) ? 'running' : 'ended',
    canStart: numbers('tracking-active').filter((flag) => flag === 1).length < answers.length,
    startedAtMs: results.length === 0 ? undefined : least(numbers('collection-start-time-unix-ms')),
    isSampled: numbers('sample-ratio').some((ratio) => ratio > 1),
    keys: keys
      .sort((one, other) => (other.cpuUs ?? 0) - (one.cpuUs ?? 0) || (other.netBytes ?? 0) - (one.netBytes ?? 0))
      .slice(0, 4 * TRACKED_COUNT),
    gaps: answers
      .filter(({ reply }) => reply.type === 'error' || (reply.type === 'nil' && results.length > 0))
      .map(gapOf),
  }
}

function keysOf(node: NodeLabel, result: RespValue): TrackedKey[] {
  const [cpu, net] = [amountsOf(fieldOf(result, 'by-cpu-time-us')), amountsOf(fieldOf(result, 'by-net-bytes'))]
  return [...new Set([...cpu.keys(), ...net.keys()])].map((key) => ({
    name: exactText(key.slice(0, MAX_NAME_BYTES)),
    isCut: key.length > MAX_NAME_BYTES,
    node,
    cpuUs: cpu.get(key),
    netBytes: net.get(key),
  }))
}

function amountsOf(reply: RespValue | undefined): Map<string, number | undefined> {
  const items = replyItems(reply) ?? []
  return new Map(items.flatMap((item, at) => (at % 2 === 0 ? [[bytesOf(item), numberOf(items[at + 1])] as const] : [])))
}

function gapOf({ node, reply }: Answer): NodeGap {
  return { node, failure: reply.type === 'error' ? errorReplyText(reply, MAX_FAILURE_CHARS) : undefined }
}

function askPrimaries(cluster: ClusterConnections, args: Command): Promise<Answer[]> {
  return Promise.all(
    cluster.primaries.map(async (node) => {
      const asking = cluster.sharedTo(node).then((connection) => connection.send(args))
      return { node, reply: await asking.catch((error: unknown) => localError(failureOfError(error, node).text)) }
    }),
  )
}
