import { type ClusterNodeLine, parseNodeLine } from '../../../client/replies/nodes.ts'
import { rangesHave } from '../../../shared/slots.ts'
import { ownLine } from '../../cluster-members.ts'
import type { Fields } from '../../snapshot.ts'
import type { Line, Output, ParseContext } from '../output.ts'
import { slotWordsOf } from './slot-words.ts'

const FLAGS = '(?:myself|master|slave|replica|fail\\??|handshake|noaddr|noflags)(?:,[a-z,?-]{1,100})?'
/** What follows a node's id. */
export const NODE_START = new RegExp(` [^ ]{1,700} ${FLAGS} [^ ]{1,100} \\d{1,20} \\d{1,20} \\d`)
const WHOLE_LINE = new RegExp(
  `^[^ ]{1,100} [^ ]{1,700} ${FLAGS} [^ ]{1,100} \\d{1,20} \\d{1,20} \\d{1,20} (?:dis)?connected\\b`,
)
const PART_OF_LINE = /^[0-9a-f]{30,45} [^ ]*[:.]|^[^ ]+ [^ ]*:\d+@\d|(?:^| )\d{1,20} \d{1,20} (?:dis)?connected\b/
const OMISSION = /^[[(<]?(?:\.{2}|…|snip\b|truncated\b)/i
const MAX_WRAPS = 3

interface Entry {
  readonly line: Line
  /** Undefined if the line is damaged. */
  readonly node?: ClusterNodeLine | undefined
  readonly mayLackSlots?: boolean
  readonly end: number
}

/** CLUSTER NODES and nodes.conf. */
export function readClusterNodes(lines: readonly Line[], start: number, { command }: ParseContext): Output | undefined {
  const entries = withoutCutSlot(entriesFrom(lines, start))
  if (entries.length === 0) return undefined
  const { end } = entries.at(-1)!
  const varsAt = lines[end]?.text === '' ? end + 1 : end
  const hasVars = lines[varsAt]?.text.startsWith('vars currentEpoch') === true
  const isFile = hasVars || /nodes[\w.-]{0,40}\.conf\b/.test(command)
  const view = entries.flatMap(({ node }) => node ?? [])
  const damaged = entries.filter(({ node }) => node === undefined).map(({ line }) => line)
  const isViewPartial =
    damaged.length > 0 ||
    entries.some(({ mayLackSlots }) => mayLackSlots) ||
    /(?:^|[ |])(?:e?grep|head|tail(?! -n ?\+1)|awk|findstr|Select-String)(?: |$)/i.test(command) ||
    lines.slice(Math.max(0, start - 1), varsAt + 1).some(({ text }) => OMISSION.test(text))
  const own = ownLine({ address: '', view })
  return {
    kind: isFile ? 'nodes.conf' : 'CLUSTER NODES',
    facts: { view, isViewPartial, shardIds: shardIdsIn(entries), viewSource: isFile ? 'nodes.conf' : undefined },
    identity: {
      nodeId: own?.nodeId,
      port: own?.address.port || undefined,
      role: isFile || own?.role === 'unknown' ? undefined : own?.role,
      isSentinel: false,
    },
    damaged,
    end: hasVars ? varsAt + 1 : end,
  }
}

/** A node that comes again, or a second `myself`, belongs to the next view. That began at the last empty line, if there was one. */
function entriesFrom(lines: readonly Line[], start: number): Entry[] {
  const entries: Entry[] = []
  const seen = new Set<string>()
  let countAtGap: number | undefined
  for (let at = start; at < lines.length;) {
    const { text } = lines[at]!
    const entry = entryAt(lines, at, at > start)
    if (entry === undefined) {
      if (text === '' && at > start) countAtGap = entries.length
      else if (at === start || !OMISSION.test(text)) break
      at++
      continue
    }
    const { node } = entry
    const marks = node === undefined ? [] : [node.nodeId, ...(node.flags.has('myself') ? ['myself'] : [])]
    if (marks.some((mark) => seen.has(mark))) return entries.slice(0, countAtGap)
    for (const mark of marks) seen.add(mark)
    entries.push(entry)
    at = entry.end
  }
  return entries
}

/** A text that ends within `10923-16383` leaves the slot `10`. In one view, no slot has two owners. */
function withoutCutSlot(entries: Entry[]): Entry[] {
  const last = entries.at(-1)
  const [first, end] = last?.node?.slotRanges.at(-1) ?? []
  if (last?.node === undefined || first === undefined || first !== end) return entries
  if (!entries.some((other) => other !== last && rangesHave(other.node?.slotRanges ?? [], first))) return entries
  const node = { ...last.node, slotRanges: last.node.slotRanges.slice(0, -1) }
  return entries.with(-1, { ...last, node, mayLackSlots: true })
}

function entryAt(lines: readonly Line[], at: number, isInView: boolean): Entry | undefined {
  const line = lines[at]!
  const isCutId = isInView && /^[0-9a-f]{8,40}(?: \d*)?$/.test(line.text)
  if (!isCutId && !NODE_START.test(line.text) && !PART_OF_LINE.test(line.text)) return undefined
  const whole = unwrapped(lines, at)
  if (whole === undefined) return { line, end: at + 1 }
  const [id, endpoint = '', ...words] = whole.text.replace(/["'`,|][ "'`,|}\])]{0,20}$/, '').split(' ')
  const { slots, isCut, end } = slotWordsOf(words.slice(6), lines, whole.end)
  const address = endpoint.includes(':') ? endpoint.replace(/^\[([\da-f:.]+)\]:/i, '$1:') : `${endpoint}:0@0`
  const text = [
    id,
    address,
    ...words.slice(0, 5),
    words[5]!.startsWith('dis') ? 'disconnected' : 'connected',
    ...slots,
  ].join(' ')
  const node = parseNodeLine(text)!
  // Ids that are all masked alike don't tell nodes apart.
  const nodeId = /^(?:[x*.]+|<[a-z_-]+>)$/i.test(node.nodeId)
    ? `${node.address.host}:${node.address.port}`
    : node.nodeId
  return {
    line: { ...line, text },
    node: { ...node, nodeId },
    mayLackSlots: isCut,
    end,
  }
}

/** Mail wraps a line at a blank, and a terminal anywhere. */
function unwrapped(lines: readonly Line[], start: number): { text: string; end: number } | undefined {
  let candidates = [lines[start]!.text]
  for (let end = start + 1; ; end++) {
    const text = candidates.find((each) => WHOLE_LINE.test(each))
    if (text !== undefined) return { text, end }
    const next = lines[end]?.text
    if (next === undefined || end - start > MAX_WRAPS || WHOLE_LINE.test(next)) return undefined
    candidates = candidates.flatMap((each) => [`${each} ${next}`, each + next])
  }
}

function shardIdsIn(entries: readonly Entry[]): Fields | undefined {
  const pairs = entries.flatMap(({ line, node }): [string, string][] => {
    const shardId = /,shard-id=(\w+)/.exec(line.text)?.[1]
    return node === undefined || shardId === undefined ? [] : [[node.nodeId, shardId]]
  })
  return pairs.length > 0 ? new Map(pairs) : undefined
}
