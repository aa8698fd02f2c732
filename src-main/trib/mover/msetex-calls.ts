import { setTimeout as delay } from 'node:timers/promises'
import { countCalls } from '../command-calls.ts'
import { moveMessages } from '../messages/move.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'
import { lostWritesText } from './atomic/unsafe-writes.ts'

/** Its keys are of two slots, and its options contradict each other, so no server stores anything. */
const PROBE = ['MSETEX', '2', '{a}slotscope-probe', '', '{b}slotscope-probe', '', 'NX', 'XX']
const QUIET_MS = 1000

/**
 * An atomic migration does not pass MSETEX on, so what it writes is deleted with the source's other keys, and no count shows that. Valkey 9.1
 * does not even redirect it, which puts such writes at risk in any move.
 */
export class MsetexCalls {
  /** Since the server's start. Undefined if this user may not ask. */
  readonly count: number | undefined
  private readonly source: TribNode

  private constructor(source: TribNode, count: number | undefined) {
    this.source = source
    this.count = count
  }

  /** @throws ConnectFailure */
  static async at(source: TribNode): Promise<MsetexCalls> {
    return new MsetexCalls(source, await countCalls(source, 'msetex'))
  }

  /** Whether the server looks at the slots of this command. @throws ConnectFailure */
  async areRouted(): Promise<boolean> {
    const reply = await this.source.send(PROBE)
    return reply.type === 'error' && reply.message.startsWith('CROSSSLOT')
  }

  /** @throws TribRefusal while clients keep sending them */
  async refuseRunning(): Promise<void> {
    await delay(QUIET_MS)
    if (!(await this.haveGrown())) return
    throw new TribRefusal('TARGET_REFUSES', [moveMessages.msetexNotRedirected(this.source.name)])
  }

  /** Call it after keys have moved one by one. */
  async doubtUnrouted({ verification }: Pick<OperationContext, 'verification'>): Promise<void> {
    if ((await this.haveGrown()) && (await unlessGone(() => this.areRouted())) !== true)
      verification?.doubtForGood(lostWritesText(this.source, { command: 'MSETEX', isDropped: true }))
  }

  private async haveGrown(): Promise<boolean> {
    const count = await unlessGone(() => countCalls(this.source, 'msetex'))
    // CONFIG RESETSTAT may have lowered it.
    return count !== undefined && count > 0 && count !== this.count
  }
}
