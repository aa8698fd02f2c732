import { setTimeout as sleep } from 'node:timers/promises'
import { infoFields } from '../../client/replies/info.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { formatAddress, sameAddress } from '../../shared/address.ts'
import { readDatabases } from '../../topology/connections/databases.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import type { KeyWalkOptions } from '../walk/key-walk.ts'
import type { KeyFilter } from '../walk/walk-data.ts'
import { ask } from './ask.ts'
import { hasLostNearlyAll, MIN_KEPT_SHARE, wasEmptied } from './emptying.ts'
import type { Job } from './job.ts'
import { isUnknownCommand } from './replies.ts'
import { hasOtherHistory, type SourceState, stateAt, wereReset, wipesBetween } from './source-state.ts'

const MAX_NAMED = 32
const SAMPLE_COUNT = 200
const FREEING_POLL_MS = 250
const MAX_FREEING_POLLS = 20

/** A scan for a copy or an export. A primary that starts again empty, or a replica that lacks keys, would make it look whole. */
export async function scanToRead(job: Job, filter: KeyFilter, onKeys: KeyWalkOptions['onKeys']): Promise<void> {
  const [remarkOnSource] = await Promise.all([watchSource(job), job.reader.primaryCheck.meetPrimaries()])
  const samples = new Map<string, Bytes[]>()
  const scanned = await job.scan(filter, (keys, node) => {
    const sample = samples.get(formatAddress(node)) ?? []
    if (sample.length < SAMPLE_COUNT)
      samples.set(formatAddress(node), [...sample, ...keys.slice(0, SAMPLE_COUNT - sample.length)])
    return onKeys(keys, node)
  })
  const checked = await remarkOnSource(samples)
  const unchecked = scanned.shards
    .map(({ node }) => node)
    .filter((node) => !checked.some((each) => sameAddress(each, node)))
  job.remarkOnMoves(scanned)
  await job.remarkOnShakenNodes(
    job.reader,
    'This primary failed or was replaced while it was read, so keys that it lost then are missing.',
  )
  if (job.isFlawless)
    for (const node of unchecked)
      job.remark({
        text: 'This server did not answer before or after it was read, so it could not be checked whether it lost keys meanwhile.',
        node,
        isGap: true,
      })
}

/**
 * What an export or a copy has to say of its source, so that nobody takes it for more than it is. Call it before the
 * scan, and its result after, which gives the primaries that were checked. One that has come meanwhile is not.
 */
async function watchSource(
  job: Job,
): Promise<(samples: ReadonlyMap<string, readonly Bytes[]>) => Promise<NodeLabel[]>> {
  const { source } = job.options
  const checked: NodeLabel[] = []
  const states = (await Promise.all(source.primaries.map((node) => stateAt(source, node)))).filter(
    (state) => state !== undefined,
  )
  return async (samples) => {
    for (const node of source.primaries) {
      if (source.keyspace.fromReplica === true && node.role === 'replica')
        job.remark({
          text: 'This replica was read in place of its primary, so the latest writes may be missing.',
          node,
          isGap: false,
        })
    }
    if (job.isHalted()) return []
    await Promise.all(
      states.map(async (before) => {
        // A node that no longer answers is reported as one that has failed.
        const now = source.staysPrimary(before.node) ? await stateAfter(source, before) : undefined
        if (now === undefined) return
        checked.push(before.node)
        const gaps = [...replicaGaps(before, now), ...losses(before, now)]
        const isEmptied =
          gaps.length === 0 &&
          ((await wasEmptied(job.reader, before, now, samples.get(formatAddress(before.node)) ?? [])) ??
            hasLostNearlyAll(before, now))
        if (isEmptied) gaps.push('This server seems to have been emptied while it was read, so keys may be missing.')
        for (const text of [...gaps, ...(await unreadFieldExpiries(job, now))])
          job.remark({ text, node: before.node, isGap: true })
      }),
    )
    await remarkOnOtherDatabases(job)
    return checked
  }
}

/** Redis 8 empties a database at once, but counts the FLUSHALL or FLUSHDB only when the memory is freed. So a fall in keys waits for that. */
async function stateAfter(source: ClusterConnections, before: SourceState): Promise<SourceState | undefined> {
  const now = await stateAt(source, before.node)
  if (
    now?.callCounts === undefined ||
    wipesBetween(before, now).length > 0 ||
    !((now.keyCount ?? NaN) < (before.keyCount ?? NaN) * MIN_KEPT_SHARE)
  )
    return now
  for (let poll = 0; poll < MAX_FREEING_POLLS; poll++) {
    const [memory] = await ask(source, before.node, [['INFO', 'memory']])
    await sleep(FREEING_POLL_MS)
    if (Number(infoFields(memory).get('lazyfree_pending_objects') ?? 0) === 0) return stateAt(source, before.node)
  }
  return { ...now, callCounts: undefined }
}

/** A server that doesn't know HPTTL is read as one whose fields can't expire, but the command may only be renamed. */
async function unreadFieldExpiries(job: Job, { node, hasExpiringFields }: SourceState): Promise<string[]> {
  const [reply] = hasExpiringFields
    ? await ask(job.options.source, node, [['HPTTL', 'slotscope:draft:none', 'FIELDS', '1', 'none']])
    : []
  return reply?.type === 'error' && isUnknownCommand(reply.message)
    ? ['This server has hash fields that expire, but no HPTTL, so their expiries are missing.']
    : []
}

function replicaGaps(before: SourceState, now: SourceState): string[] {
  const { node, replication } = before
  if (node.role === 'replica' && replication === undefined)
    return ['This server is a replica, and without INFO it can’t be checked whether it has its primary’s keys.']
  if (node.role !== 'replica' || replication?.link === undefined) return []
  if (replication.link.state !== 'connected' && replication.link.downSeconds === undefined)
    return ['This replica has never finished a sync with its primary, so keys may be missing.']
  // A full sync may begin with a flush, and one that breaks off while it is loaded ends with one.
  if (replication.link.state !== 'connected' && before.keyCount === 0)
    return [
      'This replica is empty and cut off from its primary. A sync that broke off may have emptied it, so keys may be missing.',
    ]
  return hasOtherHistory(before, now)
    ? ['This replica took other data from a primary while it was read, so keys may be missing.']
    : []
}

function losses(before: SourceState, now: SourceState): string[] {
  const figure = (count: number): string => count.toLocaleString('en-US')
  const evictedCount = (now.evictedCount ?? NaN) - (before.evictedCount ?? NaN)
  const wipes = wipesBetween(before, now)
  const [countBefore = NaN, countNow = NaN] = [before.keyCount, now.keyCount]
  const isTold =
    evictedCount >= 0 &&
    before.callCounts !== undefined &&
    now.callCounts !== undefined &&
    !wereReset(before.callCounts, now.callCounts)
  return [
    ...(evictedCount > 0
      ? [`Keys that this server evicted while it was read, since its memory was full: ${figure(evictedCount)}.`]
      : []),
    ...wipes.map(
      (name) => `${name} ran on this server while it was read, so keys may be missing or be from another database.`,
    ),
    ...(!isTold && countNow < countBefore * MIN_KEPT_SHARE
      ? [
          `This server’s keys fell from ${figure(countBefore)} to ${figure(countNow)} while it was read, and INFO did not tell why.`,
        ]
      : []),
  ]
}

async function remarkOnOtherDatabases(job: Job): Promise<void> {
  const { source, order } = job.options
  const { db } = source.keyspace
  const { count, filled, isCounted } = await readDatabases(source)
  // A copy's own keys are no news.
  const targetDb =
    order.kind === 'copy' &&
    order.targetId === job.options.connectionId &&
    job.options.target?.keyspace.group === source.keyspace.group
      ? job.options.target?.keyspace.db
      : undefined
  const others = filled
    .filter((each) => each.db !== db && each.db !== targetDb)
    .map((each) => `${each.keyCount} in database ${each.db}`)
  if (others.length > 0)
    job.remark({
      text: `Only database ${db} was read. Keys in other databases are not included: ${others.slice(0, MAX_NAMED).join(', ')}${others.length > MAX_NAMED ? ', …' : ''}.`,
      isGap: false,
    })
  else if (!isCounted && count !== 1 && job.isFlawless)
    job.remark({
      text: `Only database ${db} was read. The keys of other databases could not be counted.`,
      isGap: false,
    })
}
