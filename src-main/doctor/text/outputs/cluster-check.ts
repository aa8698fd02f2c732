import { type ClusterNodeLine, parseNodeLine } from '../../../client/replies/nodes.ts'
import { parseAddress } from '../../../shared/address.ts'
import type { Line, Output } from '../output.ts'

interface CheckedNode {
  readonly nodeId: string
  readonly isPrimary: boolean
  primaryId: string
  slots: string
}

interface OpenSlot {
  readonly address: string
  readonly slot: string
  readonly isImporting: boolean
}

const NODE = /^([MS]): ([^ ]{1,100}) ([^ ]{1,300})$/
const LOOKAHEAD_LINES = 12
const OPEN_SLOTS = /^\[WARNING\] Node ([^ ]+) has slots in (importing|migrating) state \(?([\d,]{1,100000})/
/** These follow from the nodes' lines. */
const CONCLUSION =
  /^(?:\d+ additional replica|\[OK\] All|\[ERR\] Not all|\[WARNING\] The following slots are open|Check (?:for open|slots)|$)/

/** What `redis-cli --cluster check` prints. It leaves out the nodes that have failed, and tells no more of the others than CLUSTER SHARDS. */
export function readClusterCheck(lines: readonly Line[], start: number): Output | undefined {
  const seed = /^Performing Cluster Check \(using node ([^ ]{1,300})\)/.exec(lines[start]!.text)?.[1]
  if (seed === undefined && !isCheckWithoutTitle(lines, start)) return undefined
  const nodes = new Map<string, CheckedNode>()
  const open: OpenSlot[][] = []
  const unread: Line[] = []
  let node: CheckedNode | undefined
  let end = seed === undefined ? start : start + 1
  for (; end < lines.length; end++) {
    const { text } = lines[end]!
    const [, letter, nodeId, address] = NODE.exec(text) ?? []
    if (nodeId && address) nodes.set(address, (node = { nodeId, isPrimary: letter === 'M', primaryId: '-', slots: '' }))
    else if (node && text.startsWith('slots:')) node.slots = text.replace(/\(.*|[^\d(-]+/g, ' ')
    else if (node && text.startsWith('replicates ')) node.primaryId = text.split(' ', 2)[1]!
    else if (OPEN_SLOTS.test(text)) open.push(openSlotsIn(text))
    else if (text.startsWith("[ERR] Nodes don't agree")) unread.push(lines[end]!)
    else if (!CONCLUSION.test(text)) break
  }
  if (nodes.size === 0) return undefined
  const says = (words: string): boolean => lines.slice(start, end).some(({ text }) => text.startsWith(words))
  const facts = {
    view: viewOf(nodes, open.flat()),
    viewSource: 'shards',
    isViewPartial: !says('Check for open'),
    hasUncoveredSlots: says('[ERR] Not all'),
  } as const
  return { kind: '--cluster check', facts, askedAt: parseAddress(seed ?? ''), unread, end }
}

/** `--cluster create` prints its plan in the same form, but without the replicas' slots and their count. */
function isCheckWithoutTitle(lines: readonly Line[], start: number): boolean {
  if (!NODE.test(lines[start]!.text)) return false
  const telling = lines
    .slice(start, start + LOOKAHEAD_LINES)
    .find(({ text }) => !NODE.test(text) && !text.endsWith(' slots) master'))
  return /^(?:\d+ additional replica|slots: \(0 slots\) slave)/.test(telling?.text ?? '')
}

function openSlotsIn(text: string): OpenSlot[] {
  const [, address = '', state, slots = ''] = OPEN_SLOTS.exec(text)!
  return slots.split(',').map((slot) => ({ address, slot, isImporting: state === 'importing' }))
}

function viewOf(nodes: ReadonlyMap<string, CheckedNode>, open: readonly OpenSlot[]): ClusterNodeLine[] {
  const ids = new Map(
    open.map(({ address, slot, isImporting }) => [`${slot} ${isImporting}`, nodes.get(address)?.nodeId]),
  )
  const byAddress = Map.groupBy(open, ({ address }) => address)
  const markOf = ({ slot, isImporting }: OpenSlot): string =>
    `[${slot}-${isImporting ? '<' : '>'}-${ids.get(`${slot} ${!isImporting}`) ?? 'unknown'}]`
  return [...nodes].flatMap(([address, { nodeId, isPrimary, primaryId, slots }]) => {
    const marks = (byAddress.get(address) ?? []).map(markOf).join(' ')
    return (
      parseNodeLine(
        `${nodeId} ${address}@0 ${isPrimary ? 'master' : 'slave'} ${primaryId} 0 0 0 connected ${slots} ${marks}`,
      ) ?? []
    )
  })
}
