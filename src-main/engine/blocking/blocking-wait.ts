import type { Bytes } from '../../shared/bytes.ts'
import { ListValue } from '../keyspace/types/list-value.ts'
import { SortedSetValue } from '../keyspace/types/sorted-set-value.ts'
import { StreamValue } from '../keyspace/types/stream-value.ts'
import type { Value } from '../keyspace/value.ts'

/** The types of value that a client can wait for. */
export type AwaitedType = 'list' | 'sorted-set' | 'stream'

/** What a blocked client waits for, and how it is served. */
export interface BlockingWait {
  readonly type: AwaitedType
  /** In the order of the command. A key that is named twice counts once. */
  readonly keys: readonly Bytes[]
  /** 0 means forever. */
  readonly timeoutMs: number
  /**
   * Serves the client from a key that holds a value of this type. Writes the reply, and puts what replicas need into `propagateAs`.
   * A ReplyError thrown here becomes the reply and ends the wait.
   */
  readonly serve: (key: Bytes) => void
  /** Whether the key's value, which is of this type, has what the client waits for; absent if any such value does. */
  readonly canServe?: (key: Bytes) => boolean
  /** The error for the client once a key no longer holds a value of this type; absent if the client keeps waiting. */
  readonly refusalWhenGone?: Bytes
}

/** The type of a value if clients can wait for it, else undefined (getBlockedTypeByType). */
export function awaitedTypeOf(value: Value | undefined): AwaitedType | undefined {
  if (value instanceof ListValue) return 'list'
  if (value instanceof SortedSetValue) return 'sorted-set'
  return value instanceof StreamValue ? 'stream' : undefined
}
