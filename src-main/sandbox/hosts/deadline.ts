import type { Message } from '../../shared/message.ts'
import { sandboxMessages } from '../messages.ts'
import { SandboxRefusal } from '../refusal.ts'

/** The promise's outcome, or a TIMEOUT refusal that names `what` after `timeoutMs`. */
export async function withDeadline<T>(promise: Promise<T>, timeoutMs: number, what: Message): Promise<T> {
  const deadline = Promise.withResolvers<never>()
  const timer = setTimeout(
    () => deadline.reject(new SandboxRefusal('TIMEOUT', sandboxMessages.tookTooLong(what, timeoutMs))),
    timeoutMs,
  )
  try {
    return await Promise.race([promise, deadline.promise])
  } finally {
    clearTimeout(timer)
  }
}
