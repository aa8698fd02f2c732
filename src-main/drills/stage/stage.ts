import { setTimeout as sleep } from 'node:timers/promises'
import { replyBytes } from '../../resp/reply-value.ts'
import { namesForSlot } from '../../lab/key-for-slot.ts'
import { HOST } from '../../sandbox/host.ts'
import { untilAgreed } from '../../sandbox/modes/agreement.ts'
import { SandboxRefusal } from '../../sandbox/refusal.ts'
import type { Sandbox } from '../../sandbox/sandbox.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { AppError } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import type { ClientHabit } from '../drill-data.ts'
import { drillMessages } from '../messages.ts'
import type { ExampleClient } from './example-client.ts'
import type { Launch } from './launch.ts'
import { type Command, errorWordOf, NodeLinks } from './node-links.ts'

const LOOK_EVERY_MS = 20
const ANSWER_TIMEOUT_MS = 2000
/** Upper bound for any wait. Only a bug or a stalled machine reaches it. */
const TIMEOUT_MS = 60_000

/** A primary with its replicas, as they were when the run began. */
export interface CastShard {
  readonly primary: number
  readonly replicas: readonly number[]
  readonly firstSlot: number
  readonly lastSlot: number
}

/** A run could not go on. The message says why. */
export class RunFailure extends AppError {
  override readonly name = 'RunFailure'
}

/** The cluster on which a drill or an experiment plays, and ways to look at it. All waiting ends with an error when the run is cancelled. */
export class Stage {
  readonly sandbox: Sandbox
  readonly signal: AbortSignal
  readonly nodeTimeoutMs: number
  /** Undefined where users start their application themselves. */
  readonly launch: Launch | undefined
  readonly #opened: { close(): void }[] = []
  readonly links = this.openLinks()

  constructor(sandbox: Sandbox, nodeTimeoutMs: number, signal: AbortSignal, launch?: Launch) {
    this.launch = launch
    this.sandbox = sandbox
    this.nodeTimeoutMs = nodeTimeoutMs
    this.signal = signal
  }

  get ports(): number[] {
    return this.sandbox.snapshot.nodes.filter(({ membership }) => membership === 'member').map(({ port }) => port)
  }

  get runningPorts(): number[] {
    return this.ports.filter((port) => this.statusOf(port) === 'running')
  }

  statusOf(port: number): string | undefined {
    return this.sandbox.snapshot.nodes.find((node) => node.port === port)?.status
  }

  openLinks(timeoutMs = ANSWER_TIMEOUT_MS): NodeLinks {
    return this.#closedAtTheEnd(new NodeLinks(timeoutMs))
  }

  async openClient(timeoutMs = ANSWER_TIMEOUT_MS, habit?: ClientHabit): Promise<ExampleClient> {
    // Loading ioredis would delay every start of the app.
    const { ExampleClient } = await import('./example-client.ts')
    const client = this.#closedAtTheEnd(new ExampleClient(this.ports, timeoutMs, habit))
    await client.connect()
    return client
  }

  /** The shards in the order of their slots, once each replica is getting its primary's writes. */
  async cast(): Promise<CastShard[]> {
    const lines = await this.await(drillMessages.nodesAnswer, async () =>
      this.links.beliefs(this.ports[0]!).then((beliefs) => beliefs.length > 0 && beliefs),
    )
    const shards = lines
      .filter(({ slotRanges }) => slotRanges.length > 0)
      .map(({ nodeId, address, slotRanges }) => ({
        primary: address.port,
        replicas: lines
          .filter(({ primaryId }) => primaryId === nodeId)
          .map((replica) => replica.address.port)
          .sort((a, b) => a - b),
        firstSlot: slotRanges[0]![0],
        lastSlot: slotRanges[0]![1],
      }))
    await Promise.all(shards.map((shard) => this.#untilReplicating(shard)))
    return shards.sort((a, b) => a.firstSlot - b.firstSlot)
  }

  /** redis-server sends a new replica nothing before its first confirmation, which may take a second. */
  async #untilReplicating({ primary, replicas, firstSlot }: CastShard): Promise<void> {
    const key = keyInSlot(firstSlot, 'first:')
    const commands = [
      ['SET', key, ''],
      ['DEL', key],
      ['WAIT', String(replicas.length), '500'],
    ]
    await this.await(
      drillMessages.replicasFollow(primary),
      async () => Number(replyBytes((await this.links.pipeline(primary, commands))?.[2])) >= replicas.length,
    )
  }

  /** Sends a command to every node. @throws RunFailure */
  async tellAll(...command: Command): Promise<void> {
    for (const port of this.ports) {
      const reply = await this.await(drillMessages.nodeAnswers(port), () => this.links.send(port, ...command))
      if (errorWordOf(reply) !== undefined) throw new RunFailure(drillMessages.refused(port, command.join(' ')))
    }
  }

  /** Whether all nodes run and agree, no slot is open, and every replica has its primary's data. */
  async isHealthy(): Promise<boolean> {
    const { ports } = this
    if (this.runningPorts.length < ports.length) return false
    try {
      await untilAgreed(
        ports.map((port) => ({ host: HOST, port })),
        { timeoutMs: -1, signal: this.signal },
      )
    } catch (failure) {
      if (failure instanceof SandboxRefusal || failure instanceof ConnectFailure) return false
      throw failure
    }
    const selves = await Promise.all(ports.map((port) => this.links.myself(port)))
    return selves.every((myself) => myself !== undefined && myself.migrating.length + myself.importing.length === 0)
  }

  sleep(durationMs: number): Promise<void> {
    return sleep(durationMs, undefined, { signal: this.signal })
  }

  /** Asks until the answer is neither false nor undefined, and gives it. Undefined if the time is over first; it asks at least once. */
  async until<T>(
    ask: () => T | false | undefined | Promise<T | false | undefined>,
    timeoutMs: number,
    everyMs = LOOK_EVERY_MS,
  ): Promise<T | undefined> {
    for (const deadlineMs = performance.now() + timeoutMs; ; await this.sleep(everyMs)) {
      const answer = await ask()
      if (answer !== false && answer !== undefined) return answer
      if (performance.now() >= deadlineMs) return undefined
    }
  }

  /** The same for what must happen. @throws RunFailure */
  async await<T>(
    what: Message,
    ask: () => T | false | undefined | Promise<T | false | undefined>,
    everyMs?: number,
  ): Promise<T> {
    const timeoutMs = TIMEOUT_MS + 6 * this.nodeTimeoutMs
    const answer = await this.until(ask, timeoutMs, everyMs)
    if (answer === undefined) throw new RunFailure(drillMessages.waitedInVain(Math.round(timeoutMs / 1000), what))
    return answer
  }

  close(): void {
    for (const opened of this.#opened.splice(0)) opened.close()
  }

  #closedAtTheEnd<T extends { close(): void }>(opened: T): T {
    this.#opened.push(opened)
    return opened
  }
}

export function keyInSlot(slot: number, prefix: string): string {
  return namesForSlot(slot, prefix, 1).keys[0]!
}

/** A write that changes nothing, for no such key exists. A node takes or refuses it like any other. */
export function probeOf(slot: number): Command {
  return ['DEL', keyInSlot(slot, 'probe:')]
}
