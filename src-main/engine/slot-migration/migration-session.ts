import type { Socket } from 'node:net'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { ClusterRuntime } from '../bus/cluster-runtime.ts'
import { openEventOf } from '../ports/dial.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import { describeJob, isOver, isUnderWay, type MigrationJob, type MigrationState } from './job.ts'
import type { MigratingNode } from './migrating-node.ts'
import { MigrationLink } from './migration-link.ts'

const ACK_PERIOD_MS = 1000

/** What both ends of a migration need from the node around them. */
export interface MigrationDeps {
  readonly node: MigratingNode
  readonly cluster: ClusterRuntime
  connect(host: string, port: number): Socket
  /** Runs a function after pending input and output have been handled (setImmediate). */
  soon(run: () => void): void
  /** The job has reached a final state, or has failed and may be retried. */
  ended(job: MigrationJob): void
}

/** One end of a migration: its connection, its heartbeat (ACK) and how it ends. The two subclasses know what to send when. */
export abstract class MigrationSession {
  readonly job: MigrationJob
  protected readonly deps: MigrationDeps
  protected link: MigrationLink | undefined
  /** The opening commands that have not been answered yet. Each is sent once the one before it has been answered. */
  private openings: (readonly Bytes[])[] = []
  private sentAckAtMs = 0

  constructor(job: MigrationJob, deps: MigrationDeps) {
    this.job = job
    this.deps = deps
  }

  protected abstract request(word: string, args: readonly Bytes[]): void
  protected abstract opened(): void
  protected abstract linkClosed(): void
  /** Called every 100 ms while the migration is running. */
  protected abstract proceed(nowMs: number): void
  protected drained(): void {}
  /** Releases everything it holds apart from the connection. */
  protected abstract release(): void

  get isActive(): boolean {
    return isUnderWay(this.job)
  }

  /** Dials the other end and opens the migration with a command. */
  protected dial(nodeId: string, opening: readonly Bytes[]): void {
    const other = this.deps.cluster.core.node(nodeId)
    if (other === undefined) return this.fail('The other node is not known any more')
    const { config } = this.deps.node
    const [user, password] = [config.get('masteruser'), config.get('masterauth')]
    if (password !== '') this.openings.push(user === '' ? ['AUTH', password] : ['AUTH', user, password])
    this.openings.push(opening)
    const socket = this.deps.connect(other.ip, other.port)
    socket.once(openEventOf(socket), () => this.isActive && this.sayNext())
    this.enter('connecting')
    this.take(socket, this.openings.length)
  }

  /** Continues on a connection that the other end opened. */
  accept(socket: Socket, input: Buffer): void {
    socket.write('+OK\r\n', 'latin1')
    this.opened()
    this.take(socket, 0, input)
  }

  tick(nowMs: number): void {
    if (!this.isActive) return
    const silenceMs = nowMs - this.job.ackedAtMs
    if (this.job.state !== 'granted' && silenceMs > this.deps.node.config.integer('repl-timeout') * 1000)
      return this.fail('Timed out after too long with no interaction')
    if (this.openings.length === 0 && nowMs - this.sentAckAtMs >= ACK_PERIOD_MS) {
      this.sentAckAtMs = nowMs
      this.link?.say('ACK')
    }
    this.proceed(nowMs)
  }

  enter(state: MigrationState): void {
    const {
      job,
      deps: { node },
    } = this
    node.log('notice', `Slot migration ${describeJob(job)} state transition: ${job.state} -> ${state}`)
    job.state = state
    job.updatedAtMs = node.clock.nowMs()
  }

  fail(message: string): void {
    this.end('failed', message)
  }

  end(state: 'success' | 'failed' | 'cancelled', message = ''): void {
    if (!this.isActive) return
    const {
      job,
      deps: { node },
    } = this
    job.stoppedIn = job.state
    this.enter(state)
    job.message = message
    if (isOver(job)) job.endedAtMs = node.clock.nowMs()
    node.log(
      state === 'failed' ? 'warning' : 'notice',
      `Slot migration ${describeJob(job)} finished. State: ${state}, Message: ${message === '' ? 'none' : message}`,
    )
    this.release()
    this.link?.close()
    this.link = undefined
    this.deps.ended(job)
  }

  /** Closes the connection without telling the other end why, because this node is stopping. */
  abandon(): void {
    this.job.state = 'cancelled'
    this.link?.close()
  }

  private take(socket: Socket, awaitedLines: number, input?: Buffer): void {
    const events = {
      answered: (line: Bytes) => this.answered(line),
      requested: (args: readonly Bytes[]) => this.requested(args),
      drained: () => this.isActive && this.drained(),
      closed: () => {
        this.link = undefined
        if (this.isActive) this.linkClosed()
      },
    }
    this.link = new MigrationLink(socket, events, awaitedLines)
    this.link.listen(input)
  }

  private sayNext(): void {
    const next = this.openings[0]!
    this.enter(next[0] === 'AUTH' ? 'authenticating' : 'establishing')
    this.link?.send(requestBytes(next))
  }

  private answered(line: Bytes): void {
    if (!this.isActive) return
    const said = this.openings.shift()
    if (line.startsWith('-'))
      return this.fail(said?.[0] === 'AUTH' ? `Failed to AUTH to the other node: ${line.slice(1)}` : line.slice(1))
    this.job.ackedAtMs = this.deps.node.clock.nowMs()
    if (this.openings.length > 0) this.sayNext()
    else this.opened()
  }

  private requested(args: readonly Bytes[]): void {
    if (!this.isActive) return
    this.job.ackedAtMs = this.deps.node.clock.nowMs()
    const isControl = asciiLower(args[0]!) === 'cluster' && asciiLower(args[1]) === 'syncslots'
    this.request(isControl ? asciiLower(args[2] ?? '') : '', args)
  }

  protected outOfTurn(): void {
    this.fail('Unexpected state machine transition')
  }
}
