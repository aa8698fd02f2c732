import { join } from 'node:path'
import { HOST } from '../../sandbox/host.ts'
import { type ChangeRequest, DEFAULT_MOVE_SETTINGS, makeChange, resumeOperation, TribRefusal } from '../../trib/api.ts'
import { drillMessages } from '../messages.ts'
import type { Stage } from './stage.ts'

/** What trib needs to change the stage's cluster. Its journals lie with the sandbox, and go with it. */
export function changeRequestOf(stage: Stage, onEvent: ChangeRequest['onEvent'] = () => undefined): ChangeRequest {
  return {
    seed: { host: HOST, port: stage.runningPorts[0] ?? 0 },
    journalFolder: join(stage.sandbox.folder!, 'journals'),
    signal: stage.signal,
    onEvent,
  }
}

/** A reshard by trib that runs beside whatever else happens. It moves key by key on all servers, so that clients meet ASK. */
export class SlotMove {
  readonly #stage: Stage
  readonly #throttle: { keysPerSecond: number | undefined }
  readonly #movedSlots = new Set<number>()
  /** Resolves when trib has ended, with what stopped it, if anything. */
  readonly ended: Promise<unknown>
  #hasEnded = false
  #hasMovedKeys = false

  constructor(
    stage: Stage,
    { from, to, slotCount }: { readonly from: number; readonly to: number; readonly slotCount: number },
    keysPerSecond: number,
  ) {
    this.#stage = stage
    this.#throttle = { keysPerSecond }
    const moving = makeChange(
      { kind: 'reshard', slotCount, from: [`${HOST}:${from}`], to: `${HOST}:${to}` },
      this.#request,
    )
    this.ended = moving
      .then(
        () => undefined,
        (failure: unknown) => failure,
      )
      .finally(() => (this.#hasEnded = true))
  }

  get slotsMoved(): number {
    return this.#movedSlots.size
  }

  /** Resolves when the first keys have moved. @throws TribRefusal if none will */
  async untilUnderWay(): Promise<void> {
    await this.#stage.await(drillMessages.slotsMove, () => this.#hasMovedKeys || this.#hasEnded)
    const failure = this.#hasMovedKeys ? undefined : await this.ended
    if (failure !== undefined) throw failure
  }

  /** Lets the rest move at full speed. If a fault has stopped trib, it goes on from its journal, as `trib resume` does. @throws TribRefusal */
  async finish(): Promise<void> {
    this.#throttle.keysPerSecond = undefined
    const failure = await this.ended
    if (failure === undefined) return
    this.#stage.signal.throwIfAborted()
    if (!(failure instanceof TribRefusal) || failure.operationId === undefined) throw failure
    await resumeOperation(failure.operationId, this.#request)
  }

  get #request(): ChangeRequest {
    const request = changeRequestOf(this.#stage, (event) => {
      if (event.kind === 'slot-moved') this.#movedSlots.add(event.slot)
      if (event.kind === 'progress' && event.keysDone > 0) this.#hasMovedKeys = true
    })
    return { ...request, throttle: this.#throttle, settings: { ...DEFAULT_MOVE_SETTINGS, migration: 'keys' } }
  }
}
