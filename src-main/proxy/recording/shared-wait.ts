import type { Bytes } from '../../engine/bytes.ts'
import type { NodeLink } from '../node-link.ts'
import { elementsOf } from '../reply-cutter.ts'
import { integerOf, isError } from '../replies.ts'

/** How long others on the link have to wait at a time. */
const STEP_MS = 10
const PAUSE_MS = 50

/**
 * WAIT or WAITAOF for writes that went over a shared link. It counts only for the connection that it is sent on, and holds up all that
 * comes after it there. So it is sent in short steps.
 * @throws ConnectFailure
 */
export async function waitInSteps(link: NodeLink, args: readonly Bytes[], isWanted: () => boolean): Promise<Bytes> {
  const timeoutMs = Number(args.at(-1))
  const wanted = args.slice(1, -1).map(Number)
  const startedAtMs = performance.now()
  for (;;) {
    const reply = await link.ask([...args.slice(0, -1), String(STEP_MS)])
    if (isError(reply)) return reply
    const counts = (reply[0] === '*' ? elementsOf(reply) : [reply]).map(integerOf)
    const isOver = timeoutMs > 0 && performance.now() - startedAtMs >= timeoutMs
    if (isOver || !isWanted() || counts.every((count, at) => count >= wanted[at]!)) return reply
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS))
  }
}

export function isWait(name: string, args: readonly Bytes[]): boolean {
  return (name === 'wait' || name === 'waitaof') && /^\d{1,15}$/.test(args.at(-1)!)
}
