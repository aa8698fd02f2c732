import { errorText } from '../../shared/error.ts'
import { joinMessages, hasCode, english, type Message } from '../../shared/message.ts'
import type { ChangeProgress } from './change-data.ts'
import type { TribEvent, TribListener } from '../event.ts'
import { tribMessages } from '../messages/trib.ts'
import type { Throttle } from '../mover/move-meter.ts'
import { stepWords } from '../plan/step-words.ts'
import type { Step } from '../plan/step.ts'
import { withoutPrefix, TribRefusal } from '../refusal.ts'
import { asRefusal } from '../trib-node.ts'
import { linesOf } from '../transcript/lines.ts'

/** How many lines of a run's output are kept. */
const MAX_LINES = 2000
const RECENT_LINES = 40

/** What a run gets: a listener for its events, and the signal that stops it. */
export interface RunHandles {
  readonly onEvent: TribListener
  readonly signal: AbortSignal
  readonly throttle: Readonly<Throttle>
  readonly askSwitchOver: () => Promise<boolean>
}

export interface RunStart extends Partial<Pick<ChangeProgress, 'operationId' | 'stepCount' | 'stepsDone'>> {
  readonly keysPerSecond?: number | undefined
}

/** A change that is being carried out. Sums up its events, stops it at a safe point when asked, and remembers how it ended. */
export class ChangeRun {
  readonly lines: string[] = []
  /** Resolves when the run has ended, whatever its outcome. */
  readonly ended: Promise<void>
  private state: Omit<ChangeProgress, 'recentLines'> = {
    status: 'running',
    operationId: undefined,
    stepCount: 0,
    stepsDone: 0,
    step: undefined,
    moving: undefined,
    lanes: [],
    slotsMoved: 0,
    mostKeysPerSecond: undefined,
    migration: undefined,
    message: undefined,
    isUnfinished: false,
  }
  private readonly throttle: Throttle
  private readonly abort = new AbortController()
  private answerSwitchOver: (isWanted: boolean) => void = () => undefined
  private readonly onChange: () => void
  private readonly nameOf: (nodeId: string) => string

  /**
   * @param nameOf the name to show for a node id
   * @param start the throttle to begin with, and how far an earlier run of the same operation came
   */
  constructor(
    act: (handles: RunHandles) => Promise<unknown>,
    nameOf: (nodeId: string) => string,
    onChange: () => void,
    start: RunStart = {},
  ) {
    const { keysPerSecond, ...past } = start
    this.throttle = { keysPerSecond }
    this.state = { ...this.state, ...past, mostKeysPerSecond: keysPerSecond }
    this.onChange = onChange
    this.nameOf = nameOf
    this.ended = this.run(act)
  }

  get progress(): ChangeProgress {
    return { ...this.state, recentLines: this.lines.slice(-RECENT_LINES) }
  }

  get isRunning(): boolean {
    return this.state.status === 'running' || this.state.status === 'stopping'
  }

  /** Stops at the next safe point. */
  stop(): void {
    if (this.state.status !== 'running') return
    this.change({ status: 'stopping' })
    this.abort.abort()
  }

  /** Moves keys faster or slower from now on. @param keysPerSecond undefined for as fast as the nodes can */
  slowTo(keysPerSecond: number | undefined): void {
    this.throttle.keysPerSecond = keysPerSecond
    this.change({ mostKeysPerSecond: keysPerSecond })
  }

  /** Lets a live import switch over as soon as it has copied everything. */
  switchOver(): void {
    this.answerSwitchOver(true)
    this.change({ awaitsSwitchOver: false })
  }

  private askSwitchOver(): Promise<boolean> {
    this.change({ awaitsSwitchOver: true })
    return new Promise((resolve) => (this.answerSwitchOver = resolve))
  }

  private async run(act: (handles: RunHandles) => Promise<unknown>): Promise<void> {
    try {
      // The caller gets the new object before the first event arrives.
      await Promise.resolve()
      await act({
        signal: this.abort.signal,
        throttle: this.throttle,
        askSwitchOver: () => this.askSwitchOver(),
        onEvent: (event) => this.take(event),
      })
      this.change({ status: 'done', lanes: [], isUnfinished: false })
    } catch (error) {
      this.fail(asRefusal(error))
    }
  }

  private fail(error: unknown): void {
    const message = error instanceof TribRefusal ? reasonOf(error) : errorText(error)
    if (error instanceof TribRefusal) this.keep(error.lines)
    const operationId = (error instanceof TribRefusal ? error.operationId : undefined) ?? this.state.operationId
    const isStopped = error instanceof TribRefusal && error.code === 'CANCELLED'
    this.change({
      status: isStopped ? 'stopped' : 'failed',
      lanes: [],
      message,
      operationId,
      isUnfinished: operationId !== undefined,
    })
  }

  private take(event: TribEvent): void {
    this.keep(linesOf(event))
    switch (event.kind) {
      case 'journal':
        return this.change({ operationId: event.operationId })
      case 'step-begun':
        return this.change({
          step: stepWords(event.step, this.nameOf),
          stepCount: event.stepCount,
          lanes: [...this.lanesWithout(event.step), ...laneOf(event.step)],
        })
      case 'request':
        return this.change({ request: event.text })
      case 'step-done':
      case 'step-undone':
        return this.change({
          request: undefined,
          stepsDone: this.state.stepsDone + 1,
          stepCount: event.stepCount,
          lanes: this.lanesWithout(event.step),
        })
      case 'progress': {
        const { kind: _kind, ...moving } = event
        // A live import that copies again has stopped following for now.
        return this.change({ moving, following: undefined })
      }
      case 'following': {
        const { kind: _kind, ...following } = event
        return this.change({ following, moving: undefined })
      }
      case 'verified': {
        const { kind: _kind, ...verified } = event
        return this.change({ verified })
      }
      case 'ok':
        return this.change({ result: event.text })
      case 'warning':
        return this.change(event.isVerdict ? { result: event.text, isUnverified: true } : {})
      case 'slot-moved':
        return this.change({ slotsMoved: this.state.slotsMoved + 1 })
      case 'settling':
        this.keep([english(event.text)])
        return this.change({})
      case 'migration':
        return this.change({ migration: { source: event.source, target: event.target, state: event.state } })
      default:
        return this.change({})
    }
  }

  private lanesWithout(step: Step): ChangeProgress['lanes'] {
    const [ended] = laneOf(step)
    return this.state.lanes.filter(
      ({ sourceId, targetId }) => sourceId !== ended?.sourceId || targetId !== ended.targetId,
    )
  }

  private keep(lines: readonly string[]): void {
    this.lines.push(...lines)
    if (this.lines.length > MAX_LINES) this.lines.splice(0, this.lines.length - MAX_LINES)
  }

  private change(changes: Partial<Omit<ChangeProgress, 'recentLines'>>): void {
    this.state = { ...this.state, ...changes }
    this.onChange()
  }
}

function laneOf(step: Step): ChangeProgress['lanes'] {
  return step.do === 'move-slots' ? [{ sourceId: step.sourceId, targetId: step.targetId }] : []
}

/** Without the last lines, which name the commands that go on or back: the app has buttons for that. */
function reasonOf({ parts }: TribRefusal): Message {
  return joinMessages(parts.filter((part) => !hasCode(part, tribMessages.howToGoOn)).map(withoutPrefix))
}
