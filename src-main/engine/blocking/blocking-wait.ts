import type { Bytes } from '../../shared/bytes.ts'
import { ListValue } from '../keyspace/types/list-value.ts'
import { SortedSetValue } from '../keyspace/types/sorted-set-value.ts'
import { StreamValue } from '../keyspace/types/stream-value.ts'
import type { Value } from '../keyspace/value.ts'

/** The types of value that a client can wait for. */
export type AwaitedType = 'list' | 'sorted-set' | 'stream'

/** What a blocked client waits for. When a key gets a value of that type, its command runs again. */
export interface BlockingWait {
  /** Absent if the client waits for something other than keys (WAIT). */
  readonly type?: AwaitedType
  /** In the order of the command. A key that is named twice counts once. */
  readonly keys: readonly Bytes[]
  /** 0 means forever. */
  readonly timeoutMs: number
  /** What to run when a key is ready, if that is not the request as it came. */
  readonly retryWith?: readonly Bytes[]
  /** The command also runs again when a key no longer holds a value of this type, and then ends with an error. */
  readonly endsWhenGone?: boolean
  /** Writes the reply to a timeout, if that is not a null array. */
  readonly answerTimeout?: () => void
  /** Called when the wait has ended, in whatever way. */
  readonly onEnd?: () => void
}

/** The type of a value if clients can wait for it, else undefined (getBlockedTypeByType). */
export function awaitedTypeOf(value: Value | undefined): AwaitedType | undefined {
  if (value instanceof ListValue) return 'list'
  if (value instanceof SortedSetValue) return 'sorted-set'
  return value instanceof StreamValue ? 'stream' : undefined
}
