import type { Bytes } from '../../shared/bytes.ts'
import { flagNames } from './flags.ts'
import { rangeText, type SlotRange } from './slot-ranges.ts'

/** What a node's line of CLUSTER NODES says, apart from its times. */
export interface LineFacts {
  readonly id: string
  readonly ip: string
  readonly port: number
  readonly busPort: number
  readonly hostname: string
  readonly flags: number
  readonly primaryId: string | undefined
  readonly configEpoch: bigint
  readonly isConnected: boolean
  readonly ranges: readonly SlotRange[]
}

/** The text of a line before and after its times. */
export interface LineParts {
  readonly facts: LineFacts
  readonly before: Bytes
  readonly after: Bytes
}

const MAX_LINES = 4096
const lastLines = new Map<string, LineParts>()

/**
 * A primary saves `nodes.conf` for every vote, and little but the times changes between two saves. So the text is
 * kept for each id, and used again while the facts are the same. All cores of a process share it: they mostly agree.
 */
export function lineParts(facts: LineFacts): LineParts {
  const last = lastLines.get(facts.id)
  if (last && areSame(last.facts, facts)) return last
  if (lastLines.size >= MAX_LINES) lastLines.clear()
  const parts = spell(facts)
  lastLines.set(facts.id, parts)
  return parts
}

function spell(facts: LineFacts): LineParts {
  const address = `${facts.ip}:${facts.port}@${facts.busPort}${facts.hostname === '' ? '' : `,${facts.hostname}`}`
  const before = [facts.id, address, flagNames(facts.flags), facts.primaryId ?? '-', '']
  const after = [
    '',
    facts.configEpoch,
    facts.isConnected ? 'connected' : 'disconnected',
    ...facts.ranges.map(rangeText),
  ]
  return { facts, before: before.join(' '), after: after.join(' ') }
}

function areSame(one: LineFacts, other: LineFacts): boolean {
  return (
    one.ip === other.ip &&
    one.port === other.port &&
    one.busPort === other.busPort &&
    one.hostname === other.hostname &&
    one.flags === other.flags &&
    one.primaryId === other.primaryId &&
    one.configEpoch === other.configEpoch &&
    one.isConnected === other.isConnected &&
    one.ranges.length === other.ranges.length &&
    one.ranges.every(({ start, end }, at) => start === other.ranges[at]?.start && end === other.ranges[at].end)
  )
}
