import type { Socket } from 'node:net'
import { threadId } from 'node:worker_threads'
import type { SandboxFacts } from '../sandbox/facts.ts'
import { SandboxRefusal } from '../sandbox/refusal.ts'
import { reachLender, runnerPid } from './lender-link.ts'
import { type Answer, onMessages, type Request, send, type Wish } from './messages.ts'
import type { Order } from './test-options.ts'

/** A lender that nobody has needed for a while may end just as we connect. */
const MAX_ATTEMPTS = 3
const LOST = "the process that runs the tests' sandboxes has ended"
const TOO_EARLY =
  'the sandbox is not there yet: use it in a test or a hook, and begin a top-level before() of node:test with "await sandbox.ready()"'
const TOO_LATE = "this file's turn on the sandbox is over"

/** One test file's time with a sandbox. */
export class Turn {
  readonly #order: Order
  readonly #waiting = new Map<number, (answer: Answer | undefined) => void>()
  #socket: Socket | undefined
  #facts: SandboxFacts | undefined
  #begun: Promise<void> | undefined
  #lastId = 0
  #isFinished = false

  constructor(order: Order) {
    this.#order = order
  }

  /** @throws SandboxRefusal UNSUPPORTED unless it is this file's turn: the ports may be somebody else's */
  get facts(): SandboxFacts {
    if (this.#facts === undefined) throw new SandboxRefusal('UNSUPPORTED', this.#isFinished ? TOO_LATE : TOO_EARLY)
    if (!this.isOn) throw this.#whyOver()
    return this.#facts
  }

  get isOn(): boolean {
    return this.#socket?.destroyed === false
  }

  /** Waits for this file's turn. The sandbox is clean then. Idempotent. */
  begin(): Promise<void> {
    return (this.#begun ??= this.#take())
  }

  async clean(): Promise<void> {
    await this.ask({ verb: 'clean' })
  }

  async ask(wish: Wish): Promise<Answer['added']> {
    if (this.#begun === undefined) throw new SandboxRefusal('UNSUPPORTED', TOO_EARLY)
    await this.#begun
    const answer = await this.#exchange(wish)
    if (answer === undefined) throw this.#whyOver()
    return answer.added
  }

  /** The tests are over. From now on the turn also ends when this worker asks for its next one. */
  async finish(): Promise<void> {
    this.#isFinished = true
    await this.#exchange({ verb: 'finish' })
  }

  end(): void {
    this.#isFinished = true
    this.#socket?.destroy()
  }

  async #take(): Promise<void> {
    for (let attempt = 1; attempt <= MAX_ATTEMPTS && !this.#isFinished; attempt++) {
      this.#listenTo(await reachLender(runnerPid()))
      const answer = await this.#exchange({
        verb: 'take',
        worker: `${process.pid}/${threadId}`,
        order: this.#order,
      }).catch((refusal: unknown) => {
        this.#socket?.destroy()
        throw refusal
      })
      if (answer !== undefined) return
    }
    throw this.#whyOver()
  }

  #listenTo(socket: Socket): void {
    this.#socket = socket
    onMessages<Answer>(socket, (answer) => {
      this.#facts = answer.facts ?? this.#facts
      if (answer.id !== undefined) this.#waiting.get(answer.id)?.(answer)
    })
    socket.once('close', () => {
      if (socket === this.#socket) for (const settle of this.#waiting.values()) settle(undefined)
    })
  }

  /** The connection keeps the process alive only while an answer is due. @returns undefined if it is closed */
  async #exchange(request: Request): Promise<Answer | undefined> {
    const socket = this.#socket
    if (socket === undefined || socket.destroyed) return undefined
    const id = ++this.#lastId
    send(socket.ref(), { ...request, id })
    const answer = await new Promise<Answer | undefined>((resolve) => this.#waiting.set(id, resolve))
    this.#waiting.delete(id)
    if (this.#waiting.size === 0) socket.unref()
    if (answer?.refusal !== undefined) throw new SandboxRefusal(answer.refusal.code, answer.refusal.message)
    return answer
  }

  #whyOver(): SandboxRefusal {
    return this.#isFinished ? new SandboxRefusal('UNSUPPORTED', TOO_LATE) : new SandboxRefusal('NODE_FAILED', LOST)
  }
}
