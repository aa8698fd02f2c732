import { visibleText } from '../../shared/quoting/display-text.ts'
import type { SentinelEvent } from './sentinel-data.ts'

const ROLES = new Map([
  ['master', 'primary'],
  ['slave', 'replica'],
  ['sentinel', 'sentinel'],
] as const)
/** Far longer than any message of a sentinel. Limits what a hostile server can make us keep. */
const MAX_CHARS = 512

/**
 * Reads a message of a sentinel's event channels. Most have the form `master NAME IP PORT DETAIL` or
 * `slave NAME IP PORT @ MASTER-NAME MASTER-IP MASTER-PORT DETAIL` (sentinelEvent in sentinel.c).
 * @param addressOf the address of the sentinel with this id
 */
export function parseSentinelEvent(
  channel: string,
  message: string,
  addressOf: (sentinelId: string) => string | undefined,
): SentinelEvent {
  const name = visibleText(channel.slice(0, MAX_CHARS))
  const words = visibleText(message.slice(0, MAX_CHARS)).split(' ')
  const nothing = {
    name,
    group: undefined,
    about: undefined,
    successor: undefined,
    epoch: undefined,
    leader: undefined,
    detail: '',
  }
  const [first = '', second = '', third = '', fourth = '', fifth = ''] = words
  if (channel === '+switch-master')
    return {
      ...nothing,
      group: first,
      about: { role: 'primary', address: `${second}:${third}` },
      successor: `${fourth}:${fifth}`,
    }
  if (channel === '+vote-for-leader')
    return { ...nothing, leader: addressOf(first) ?? first, epoch: wholeNumber(second) }
  if (channel === '+new-epoch') return { ...nothing, epoch: wholeNumber(first) }
  const role = ROLES.get(first as 'master')
  if (role === undefined || words.length < 4) return { ...nothing, detail: words.join(' ') }
  const about = { role, address: `${third}:${fourth}` }
  if (fifth === '@') return { ...nothing, group: words[5], about, detail: words.slice(8).join(' ') }
  return { ...nothing, group: role === 'primary' ? second : undefined, about, detail: words.slice(4).join(' ') }
}

function wholeNumber(text: string): number | undefined {
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined
}
