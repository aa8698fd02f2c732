import type { Message } from '../../shared/message.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'

/* Names and texts are written as `exactText` writes them. */

/** A message, or a command that MONITOR has shown. */
export interface Heard {
  readonly kind: 'heard'
  /** A message has the time of its arrival, a command the time of its node. */
  readonly atMs: number
  readonly node: NodeLabel
  /** The channel of a message, the client of a command. */
  readonly source: string
  readonly text: string
  /** Of the whole message, or of MONITOR's whole line. */
  readonly sizeBytes: number
  readonly isCut: boolean
}

/** Listening has broken off, or goes on. What is sent in between is lost. */
export interface Gap {
  readonly kind: 'moved' | 'lost' | 'back'
  readonly atMs: number
  readonly node: NodeLabel
  /** The subscriptions that it is about. None for MONITOR. */
  readonly names: readonly string[]
  readonly reason?: Message | undefined
  /** For `back`: how long nobody listened. */
  readonly lastedMs?: number | undefined
}

export type Line = (Heard | Gap) & { readonly id: number }

export interface LineBatch {
  /** Ids only hold within one list. A page that gets another list's batch starts over. */
  readonly listId: string
  readonly lines: readonly Line[]
  /** What to ask after next time. */
  readonly lastId: number
  /** Lines that were pushed out before the page had fetched them. */
  readonly droppedCount: number
  /** Lines that wait for the next batches. */
  readonly waitingCount: number
}

/** Where a page is in a list. */
export interface ListPlace {
  readonly listId?: string | undefined
  readonly afterId: number
  /** No lines are sent, and an export has those of the moment when the pause began. */
  readonly isPaused: boolean
}

export type ChannelKind = 'channel' | 'pattern' | 'shard'

export interface Subscription {
  readonly kind: ChannelKind
  readonly name: string
  /** Only for a shard channel of a cluster. */
  readonly slot: number | undefined
  readonly state: 'seeking' | 'listening' | 'refused'
  readonly node: NodeLabel | undefined
  readonly reason: Message | undefined
  readonly messageCount: number
}

export interface PubSubNews extends LineBatch {
  readonly subscriptions: readonly Subscription[]
}

export interface Published {
  readonly node: NodeLabel
  /** Only the clients of that node. */
  readonly receiverCount: number
}

export interface ActiveChannel {
  readonly name: string
  readonly isCut: boolean
  readonly kind: 'channel' | 'shard'
  readonly slot: number | undefined
  readonly subscribers: readonly { readonly node: NodeLabel; readonly count: number }[]
}

export interface ActiveChannels {
  readonly channels: readonly ActiveChannel[]
  /** There are more channels than these. */
  readonly isCut: boolean
  /** Servers only tell how many patterns there are. */
  readonly patterns: readonly { readonly node: NodeLabel; readonly count: number }[]
  readonly failures: readonly { readonly node: NodeLabel; readonly reason: Message }[]
}

export interface MonitoredNode {
  readonly node: NodeLabel
  /** `silent`: the connection stands, but the node doesn't answer. */
  readonly state: 'connecting' | 'listening' | 'silent' | 'lost' | 'refused' | 'ended'
  readonly reason: Message | undefined
  readonly lineCount: number
  readonly linesPerS: number
  readonly bytesPerS: number
}

export interface Used {
  readonly name: string
  readonly count: number
  /** If not, the count may be too low. */
  readonly isExact: boolean
}

export interface UsedKey extends Used {
  readonly isCut: boolean
  readonly slot: number | undefined
  readonly node: NodeLabel
}

export interface MonitorNews extends LineBatch {
  readonly state: 'running' | 'timed-out' | 'stopped'
  readonly leftS: number
  readonly nodes: readonly MonitoredNode[]
  /** The commands of applications, and how many of them the two lists are based on. In a flood that is only a part. */
  readonly commandCount: number
  readonly talliedCount: number
  /** If not, no node has said which words of a command are keys. */
  readonly knowsKeys: boolean
  readonly keys: readonly UsedKey[]
  readonly commands: readonly Used[]
}
