import type { Cancel } from '../../../ports/clock.ts'
import type { CommandContext } from '../../context.ts'

/** What WAIT or WAITAOF waits for. */
interface Confirmation {
  readonly command: 'wait' | 'waitaof'
  /** 0 means no limit. */
  readonly timeoutMs: number
  readonly isEnough: () => boolean
  /** Writes the counts as they are now. The reply is the same on success and on a timeout. */
  readonly answer: () => void
  /** Calls `check` whenever the counts may have changed. */
  readonly watch: (check: () => void) => readonly Cancel[]
}

/** Answers now if possible, and else blocks the client (blockForReplication, blockForAofFsync). */
export function awaitConfirmation({ client, node }: CommandContext, wanted: Confirmation): void {
  // In a transaction or script nothing waits, because all replies are sent together.
  if (wanted.isEnough() || client.lastCommand !== wanted.command) return wanted.answer()
  const cancels = wanted.watch(() => {
    if (wanted.isEnough()) client.unblock?.('timeout')
  })
  node.blockedClients.block(client, {
    keys: [],
    timeoutMs: wanted.timeoutMs,
    answerTimeout: wanted.answer,
    onEnd: () => cancels.forEach((cancel) => cancel()),
  })
}
