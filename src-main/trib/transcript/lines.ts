import { formatDecimalBytes } from '../../shared/format.ts'
import { english, englishLines } from '../../shared/message.ts'
import { rangesText } from '../../shared/slots.ts'
import type { NodeBlock, Progress, TribEvent } from '../event.ts'
import { staysAfterRollback } from '../plan/stays-after-rollback.ts'
import { plural } from '../../shared/plural.ts'
import { verifiedLines } from './verified-lines.ts'

type EventOf<Kind> = Extract<TribEvent, { kind: Kind }>

/** An event as redis-trib would print it, line by line, without colours. */
export function linesOf(event: TribEvent): string[] {
  switch (event.kind) {
    case 'step':
    case 'request':
      return [`>>> ${english(event.text)}`]
    case 'note':
      return [...englishLines(event.text)]
    case 'ok':
      return [`[OK] ${english(event.text)}`]
    case 'warning':
      return [`[WARNING] ${english(event.text)}`]
    case 'verified':
      return verifiedLines(event)
    case 'planned-node':
      return plannedLines(event)
    case 'node':
      return nodeLines(event)
    case 'finding':
      return [
        `[${event.level === 'error' ? 'ERR' : 'WARNING'}] ${english(event.sentence)}`,
        ...event.details.map((detail) => `   ${english(detail)}`),
      ]
    case 'primary-info':
      return [primaryLine(event)]
    case 'estimate':
      return [estimateLine(event)]
    // Users of redis-trib expect slots to move key by key, so that needs no line.
    case 'move-way':
      return event.way === 'keys'
        ? []
        : [`    ${event.source} -> ${event.target}: ${plural(event.slotCount, 'slot')} as a whole, by ${event.command}`]
    case 'migration':
      return [migrationLine(event)]
    case 'slot-moved':
      return [`Moving slot ${event.slot} from ${event.source} to ${event.target}: ${dots(event.keyCount)}`]
    case 'progress':
      return [progressLine(event)]
    case 'following':
      return [followingLine(event)]
    // redis-trib has no lines for these. Users get an operation's name when it stops, or from `trib resume`.
    case 'journal':
    case 'repair':
    case 'key-count':
    case 'move-estimate':
    case 'step-begun':
    case 'step-done':
    case 'settling':
    case 'deletion':
      return []
    case 'step-undone':
      return [
        `${staysAfterRollback(event.step) ? 'Stays as it is' : 'Undone'}: step ${event.index + 1} of ${event.stepCount} (${event.step.do})`,
      ]
    case 'waiting':
      return [`   ${english(event.text)}`]
  }
}

/** redis-trib prints a dot for each key. Slots with more keys than this get the number, too. */
const MAX_DOTS = 100

function dots(keyCount: number): string {
  return keyCount <= MAX_DOTS ? '.'.repeat(keyCount) : `${'.'.repeat(MAX_DOTS)} ${keyCount} keys`
}

function primaryLine({ address, nodeId, keyCount, slotCount, replicaCount }: EventOf<'primary-info'>): string {
  return `${address} (${nodeId.slice(0, 8)}...) -> ${keyCount} keys | ${slotCount} slots | ${replicaCount} slaves.`
}

function estimateLine({ slotCount, keyCount, sizeBytes, estimatedMs }: EventOf<'estimate'>): string {
  return `  To move: ${plural(slotCount, 'slot')}, ${plural(keyCount, 'key')}, about ${formatDecimalBytes(sizeBytes)}, in about ${durationText(estimatedMs)}.`
}

function migrationLine({ ranges, source, target, state, message }: EventOf<'migration'>): string {
  return `Migrating slots ${rangesText(ranges)} from ${source} to ${target}: ${state}${message === '' ? '' : ` (${message})`}`
}

function followingLine({ keyCount, changesPerSecond, waitingCount, behindMs }: EventOf<'following'>): string {
  return `    ${plural(keyCount, 'key')} copied, ${changesPerSecond} changes/s, ${waitingCount} waiting, ${durationText(behindMs)} behind`
}

function progressLine({ slotsDone, slotCount, keysDone, keyCount, keysPerSecond, leftMs }: Progress): string {
  const left = leftMs === undefined ? '' : `, about ${durationText(leftMs)} left`
  const slots = slotCount === 0 ? '' : `${slotsDone} of ${slotCount} slots, `
  return `    ${slots}${keysDone} of ${keyCount} keys, ${keysPerSecond} keys/s${left}`
}

export function durationText(ms: number): string {
  if (ms < 1000) return `${Math.max(1, Math.round(ms))} ms`
  if (ms < 120_000) return `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)} s`
  return `${Math.round(ms / 60_000)} min`
}

function plannedLines(node: NodeBlock): string[] {
  if (node.role === 'replica') return [`S: ${node.nodeId} ${node.address}`, `   replicates ${node.primaryId ?? '?'}`]
  return [`M: ${node.nodeId} ${node.address}`, slotsLine(node, 'master')]
}

function nodeLines(node: NodeBlock): string[] {
  if (node.role === 'replica')
    return [`S: ${node.nodeId} ${node.address}`, slotsLine(node, 'slave'), `   replicates ${node.primaryId ?? '?'}`]
  const lines = [`M: ${node.nodeId} ${node.address}`, slotsLine(node, 'master')]
  return node.replicaCount > 0 ? [...lines, `   ${node.replicaCount} additional replica(s)`] : lines
}

function slotsLine(node: NodeBlock, word: string): string {
  return `   slots:${rangesText(node.slotRanges)} (${node.slotCount} slots) ${word}`
}
