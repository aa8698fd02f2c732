import type { Socket } from 'node:net'
import { asRefusal, SandboxRefusal } from '../sandbox/refusal.ts'
import { LentSandbox } from './lent-sandbox.ts'
import { type Answer, type NumberedRequest, onMessages, type Request, send } from './messages.ts'
import { type Order, sharedOptions } from './test-options.ts'

/** A test file that has a sandbox or waits for one. */
interface Borrower {
  readonly socket: Socket
  readonly worker: string
  readonly order: Order
  readonly onTurn: (sandbox: LentSandbox) => void
  sandbox?: LentSandbox
  isFinished?: boolean
}

/** Gives each sandbox to one test file at a time, in the order in which they asked. */
export class Lending {
  readonly #sandboxes: LentSandbox[] = []
  readonly #borrowers = new Map<Socket, Borrower>()
  readonly #onStop: () => void
  #isStopped = false

  /** @param onStop called when a runner asks for the end */
  constructor(onStop: () => void) {
    this.#onStop = onStop
  }

  serve(socket: Socket): void {
    onMessages<NumberedRequest>(socket, (request) => {
      if (request.verb === 'stop') return this.#onStop()
      void this.#obey(socket, request)
        .then((added): Answer => ({ added, facts: this.#borrowers.get(socket)?.sandbox?.facts }))
        .catch((failure: unknown): Answer => ({
          refusal: { code: asRefusal(failure).code, message: asRefusal(failure).message },
        }))
        .then((answer) => send(socket, { ...answer, id: request.id }))
    })
    socket.once('close', () => {
      this.#borrowers.delete(socket)
      this.#handOut()
    })
    socket.resume()
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await Promise.allSettled(this.#sandboxes.map((sandbox) => sandbox.stop()))
  }

  async #obey(socket: Socket, request: Exclude<Request, { verb: 'stop' }>): Promise<Answer['added']> {
    const borrower = this.#borrowers.get(socket)
    if (request.verb === 'take' && borrower === undefined)
      return (await this.#waitForTurn(socket, request.worker, request.order)).grant({ verb: 'clean' })
    if (request.verb === 'take' || borrower?.sandbox === undefined)
      throw new SandboxRefusal('UNSUPPORTED', "it is not this file's turn on the sandbox")
    if (request.verb !== 'finish') return borrower.sandbox.grant(request)
    borrower.isFinished = true
    return undefined
  }

  #waitForTurn(socket: Socket, worker: string, { options, parallel }: Order): Promise<LentSandbox> {
    const order = { options: sharedOptions(options), parallel }
    for (const earlier of this.#borrowers.values()) {
      if (earlier.worker !== worker || earlier.isFinished !== true) continue
      this.#borrowers.delete(earlier.socket)
      earlier.socket.destroy()
    }
    return new Promise((onTurn) => {
      this.#borrowers.set(socket, { socket, worker, order, onTurn })
      this.#handOut()
    })
  }

  #handOut(): void {
    if (this.#isStopped) return
    for (const borrower of this.#borrowers.values()) {
      if (borrower.sandbox !== undefined) continue
      const sandbox = this.#freeFor(borrower)
      if (sandbox === undefined) continue
      borrower.sandbox = sandbox
      borrower.onTurn(sandbox)
    }
  }

  #freeFor({ worker, order: { options, parallel } }: Borrower): LentSandbox | undefined {
    const fitting = this.#sandboxes.filter((sandbox) => JSON.stringify(sandbox.options) === JSON.stringify(options))
    const free = fitting.find((sandbox) => this.#borrowerOf(sandbox) === undefined)
    if (free !== undefined) return free
    // A file that has a sandbox already never waits: it might wait for itself, or for a file that waits for it.
    const hasOne = [...this.#borrowers.values()].some((other) => other.worker === worker && other.sandbox !== undefined)
    if (fitting.length >= parallel && !hasOne) return undefined
    const fresh: LentSandbox = new LentSandbox(options, (facts) => {
      const borrower = this.#borrowerOf(fresh)
      if (borrower !== undefined) send(borrower.socket, { facts })
    })
    this.#sandboxes.push(fresh)
    return fresh
  }

  #borrowerOf(sandbox: LentSandbox): Borrower | undefined {
    return [...this.#borrowers.values()].find((borrower) => borrower.sandbox === sandbox)
  }
}
