import { randomUUID } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import type { Command } from './retrying-sender.ts'
import type { Loss } from './findings.ts'
import type { TimedCommand } from './node-clocks.ts'
import type { Field, PendingEntry, StreamGroup, StreamState, Value } from './piece.ts'

/** What streams have only on newer servers: the counters from Redis 7 on, XCFGSET from 8.6 and XNACK from 8.8. */
export type StreamFeature = 'counters' | 'XCFGSET' | 'XNACK'

/** The commands that add a value, or a part of one, to a key. @param lacking what the node can't do */
export function fillCommands(key: Bytes, value: Value, lacking: ReadonlySet<StreamFeature>): TimedCommand[] {
  const add = (name: string, flat: readonly Bytes[]): Command[] => (flat.length === 0 ? [] : [[name, key, ...flat]])
  switch (value.form) {
    case 'string':
      return [['APPEND', key, value.bytes]]
    case 'dump':
      return [['RESTORE', key, '0', value.bytes]]
    case 'list':
      return add('RPUSH', value.members)
    case 'set':
      return add('SADD', value.members)
    case 'zset':
      return add(
        'ZADD',
        value.scored.flatMap(([member, score]) => [score, member]),
      )
    case 'hash':
      return [
        ...add(
          'HSET',
          value.fields.flatMap(([name, content]) => [name, content]),
        ),
        ...value.fields.flatMap((field) => expiryCommands(key, field)),
      ]
    case 'stream':
      return [
        ...value.entries.map(([id, fields]) => ['XADD', key, id, ...fields]),
        ...(value.state === undefined || value.entries.length > 0 ? [] : emptyStreamCommands(key)),
        ...(value.state === undefined ? [] : stateCommands(key, value.state, lacking)),
      ]
  }
}

export function featuresOf(value: Value): StreamFeature[] {
  if (value.form !== 'stream' || value.state === undefined) return []
  const { entriesAdded, idmp } = value.state
  const needs = {
    counters: entriesAdded !== undefined,
    XCFGSET: idmp !== undefined,
    XNACK: releasedCount(value.state) > 0,
  }
  return (['counters', 'XCFGSET', 'XNACK'] as const).filter((feature) => needs[feature])
}

/** A command that changes nothing, since its last word is wrong. Its error shows whether the node has the feature. */
export function probeOf(feature: StreamFeature, key: Bytes): Command {
  return {
    counters: ['XSETID', key, '0-0', 'ENTRIESADDED', '?'],
    XCFGSET: ['XCFGSET', key, 'IDMP-DURATION', '?'],
    XNACK: ['XNACK', key, 'group', 'FAIL', 'IDS', '1', '?'],
  }[feature]
}

/** What a value loses for the features that a node lacks. */
export function lossesWithout(lacking: ReadonlySet<StreamFeature>, value: Value): Loss[] {
  if (value.form !== 'stream' || value.state === undefined) return []
  const losses = {
    counters: ['streamCounters', 1],
    XCFGSET: ['idmpSettings', 1],
    XNACK: ['releasedPending', releasedCount(value.state)],
  } as const
  return featuresOf(value)
    .filter((feature) => lacking.has(feature))
    .map((feature) => losses[feature])
}

function expiryCommands(key: Bytes, [name, , untilMs]: Field): TimedCommand[] {
  return untilMs === undefined ? [] : [['HPEXPIRE', key, { untilMs }, 'FIELDS', '1', name]]
}

/** The group's name is random, since a user may run these on a stream that exists and has groups. */
function emptyStreamCommands(key: Bytes): Command[] {
  const group = randomUUID()
  return [
    ['XGROUP', 'CREATE', key, group, '0', 'MKSTREAM'],
    ['XGROUP', 'DESTROY', key, group],
  ]
}

/** As a server writes a stream into its append-only file. */
function stateCommands(
  key: Bytes,
  { lastId, entriesAdded, maxDeletedId, idmp, groups }: StreamState,
  lacking: ReadonlySet<StreamFeature>,
): Command[] {
  const counter = (name: string, value: string | undefined): string[] =>
    value === undefined || lacking.has('counters') ? [] : [name, value]
  const claim = (group: StreamGroup, entry: PendingEntry): Command => {
    const [id, consumer, deliveredAtMs, count] = entry
    if (isReleased(group, entry) && !lacking.has('XNACK'))
      return ['XNACK', key, group.name, 'FAIL', 'IDS', '1', id, 'RETRYCOUNT', count, 'FORCE']
    return [
      'XCLAIM',
      key,
      group.name,
      consumer,
      '0',
      id,
      'TIME',
      String(isReleased(group, entry) ? 0 : deliveredAtMs),
      'RETRYCOUNT',
      count,
      'FORCE',
      'JUSTID',
    ]
  }
  return [
    ['XSETID', key, lastId, ...counter('ENTRIESADDED', entriesAdded), ...counter('MAXDELETEDID', maxDeletedId)],
    ...(idmp === undefined || lacking.has('XCFGSET')
      ? []
      : [['XCFGSET', key, 'IDMP-DURATION', idmp.durationS, 'IDMP-MAXSIZE', idmp.maxSize]]),
    ...groups.flatMap((group) => [
      ['XGROUP', 'CREATE', key, group.name, group.lastId, ...counter('ENTRIESREAD', group.entriesRead)],
      ...group.consumers.map((consumer) => ['XGROUP', 'CREATECONSUMER', key, group.name, consumer]),
      ...group.pending.map((entry) => claim(group, entry)),
    ]),
  ]
}

/** Some files have the time of their export in such an entry. Then it shows by having no consumer of its group. */
function isReleased({ consumers }: StreamGroup, [, consumer, deliveredAtMs]: PendingEntry): boolean {
  return consumer === '' && (deliveredAtMs === 0 || !consumers.includes(''))
}

function releasedCount({ groups }: StreamState): number {
  return groups.reduce((sum, group) => sum + group.pending.filter((entry) => isReleased(group, entry)).length, 0)
}
