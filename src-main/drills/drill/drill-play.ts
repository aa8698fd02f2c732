import { SLOT_COUNT } from '../../shared/key-slot.ts'
import type { Fault } from '../../sandbox/faults/fault-data.ts'
import { HOST } from '../../sandbox/host.ts'
import { makeChange } from '../../trib/api.ts'
import { Application } from '../application/application.ts'
import type { ApplicationSettings, Check, DrillStep, Operation, RunReport } from '../drill-data.ts'
import { drillMessages } from '../messages.ts'
import { ExampleKeys } from '../stage/example-keys.ts'
import type { Play } from '../stage/play.ts'
import { changeRequestOf, SlotMove } from '../stage/slot-move.ts'
import { RunFailure, type Stage } from '../stage/stage.ts'
import { Writers } from '../stage/writers.ts'
import { Stopwatch } from '../stopwatch/stopwatch.ts'
import type { Drill } from './drill-schema.ts'
import { isFault, nodeNames, type PlayedStep, playedStep } from './drill-steps.ts'
import { Examiner } from './examiner.ts'
import { noticeOf } from './noticing.ts'

const WRITE_PAUSE_MS = 20
/** So that there are writes to lose at the first step. */
const LEAD_MS = 500
const ELECTION_MS = 1500
/** Until `finish-reshard`, a reshard is slowed down to about this time. So it is still going on when the user has found the next step. */
const RESHARD_S = 300
/** The writers go on while a drill waits, and their lists would fill the memory of a machine that is left alone. */
const MAX_WAIT_MINUTES = 30
const LINK_FAULTS: readonly unknown[] = ['cut', 'slow', 'lossy']

interface Step extends Omit<DrillStep, 'status' | 'checks'> {
  status: DrillStep['status']
  readonly checks: Check[]
}

/** Takes a drill step by step while writers append to each shard, and scores its expectations. */
export class DrillPlay implements Play {
  readonly cluster: Play['cluster']
  readonly sparedPorts: readonly number[]
  readonly #drill: Drill
  readonly #isGuided: boolean
  readonly #stopwatches: Stopwatch[] = []
  readonly #timing: Promise<unknown>[] = []
  readonly #applicationSettings: ApplicationSettings | undefined
  #application: Application | undefined
  #stage!: Stage
  #steps: readonly Step[] = []
  #move: SlotMove | undefined
  #isAsked = false

  constructor(
    drill: Drill,
    {
      isGuided,
      application,
      port,
    }: { isGuided: boolean; application?: ApplicationSettings | undefined; port?: number | undefined },
  ) {
    const { primaries, replicas, nodeTimeout } = drill.cluster
    this.#drill = drill
    this.#isGuided = isGuided
    this.#applicationSettings = application
    const first = application?.port
    this.sparedPorts =
      first === undefined ? [] : Array.from({ length: primaries * (replicas + 1) + 1 }, (_, at) => first + at)
    this.cluster = {
      masters: primaries,
      replicas,
      nodeTimeoutMs: nodeTimeout,
      port,
      relay: drill.steps.some((step) => LINK_FAULTS.includes(step.do)),
    }
  }

  get report(): RunReport | undefined {
    if (this.#steps.length === 0) return undefined
    const application = this.#application?.report
    const checks = [...this.#steps.flatMap((step) => step.checks), ...(application?.checks ?? [])]
    return {
      kind: 'drill',
      application,
      title: this.#drill.title,
      steps: this.#steps.map((step) => ({ ...step, checks: [...step.checks] })),
      metCount: checks.filter(({ status }) => status === 'met').length,
      checkCount: checks.length,
      stopwatches: this.#stopwatches.map(({ reading }) => reading),
    }
  }

  act(): boolean {
    this.#isAsked = this.#steps.some(({ status }) => status === 'due')
    return this.#isAsked
  }

  async perform(stage: Stage): Promise<void> {
    this.#stage = stage
    const keys = new ExampleKeys(stage, this.#drill.cluster.keys)
    await keys.fill()
    const cast = await stage.cast()
    const writers = new Writers(stage, cast, { pauseMs: WRITE_PAUSE_MS, waitReplicas: 0 })
    const examiner = new Examiner({ stage, cast, writers, keys, client: await stage.openClient() })
    const steps = this.#castSteps(cast.flatMap(({ primary, replicas }) => [primary, ...replicas]))
    const settings = this.#applicationSettings
    const application = (this.#application =
      settings && new Application(stage, cast, settings, this.#drill.application))
    try {
      if (application !== undefined) this.#steps = steps
      await application?.start()
      await writers.start()
      await stage.sleep(LEAD_MS)
      this.#steps = steps
      let lastFaultAtMs = -Infinity
      for (const step of steps) {
        await application?.beforeStep(hitPorts(step.action))
        if (application?.hasEnded) break
        await this.#take(step, examiner)
        if (step.action !== undefined && isFault(step.action)) lastFaultAtMs = performance.now()
        await application?.followPromotions()
      }
      await this.#move?.finish()
      // A primary that is cut off serves its clients until the node timeout, and one that is down has no successor until then.
      const dueInMs = lastFaultAtMs + 2 * this.#drill.cluster.nodeTimeout + ELECTION_MS - performance.now()
      if (application?.hasEnded === false && hasStandingFault(stage) && dueInMs > 0) await stage.sleep(dueInMs)
      await application?.finish()
    } finally {
      for (const stopwatch of this.#stopwatches) stopwatch.stop()
      await application?.close()
    }
    await writers.stop()
    for (const failure of await Promise.all(this.#timing)) if (failure !== undefined) throw failure
  }

  /** @param ports in the order of the nodes' names */
  #castSteps(ports: readonly number[]): Step[] {
    const names = nodeNames(this.#drill.cluster)
    const portOf = (name: string): number => ports[names.indexOf(name)]!
    return this.#drill.steps.map((written) => {
      const { say, action, expectations }: PlayedStep = playedStep(written, portOf, portOf)
      return {
        say,
        action,
        status: 'ahead',
        checks: expectations.map((expectation) => ({ expectation, status: 'ahead', measured: undefined })),
      }
    })
  }

  async #take(step: Step, examiner: Examiner): Promise<void> {
    const { action, checks } = step
    const stopwatches = await this.#arm(action)
    const isDone =
      this.#isGuided && action !== undefined && action.kind !== 'wait' && (await this.#awaitUser(step, action))
    step.status = 'acting'
    const sinceMs = performance.now()
    for (const stopwatch of stopwatches) {
      this.#stopwatches.push(stopwatch)
      this.#timing.push(stopwatch.run(sinceMs).catch((failure: unknown) => failure))
    }
    if (!isDone && action !== undefined) await this.#carryOut(action)
    for (const [index, check] of checks.entries()) {
      checks[index] = { ...check, status: 'checking' }
      checks[index] = await examiner.check(
        check.expectation,
        action?.kind === 'wait' ? sinceMs + action.forMs : sinceMs,
      )
    }
    step.status = 'done'
  }

  /** A stopwatch for each primary that the action takes away. Earlier ones that still wait would take its failover for theirs. */
  async #arm(action: Step['action']): Promise<Stopwatch[]> {
    const isLoss =
      action?.kind === 'kill' || action?.kind === 'shutdown' || action?.kind === 'pause' || action?.kind === 'cut'
    if (!isLoss && action?.kind !== 'failover') return []
    for (const earlier of this.#stopwatches)
      if (!isLoss || action.ports.includes(earlier.reading.lostPort)) earlier.stop()
    if (!isLoss) return []
    const armed = await Promise.all(action.ports.map((port) => Stopwatch.arm(this.#stage, port, action.ports)))
    return armed.filter((stopwatch) => stopwatch !== undefined)
  }

  /** @returns true if the user has done it, false if they have asked for it to be done */
  async #awaitUser(step: Step, action: Fault | Operation): Promise<boolean> {
    const notice = await noticeOf(this.#stage, action)
    this.#isAsked = false
    step.status = 'due'
    const who = await this.#stage.until(
      async () => ((await notice.hasHappened()) ? 'user' : this.#isAsked && 'drill'),
      MAX_WAIT_MINUTES * 60_000,
      notice.everyMs,
    )
    if (who === undefined) throw new RunFailure(drillMessages.stepNotDone(MAX_WAIT_MINUTES))
    return who === 'user'
  }

  async #carryOut(action: Fault | Operation): Promise<void> {
    const stage = this.#stage
    if (isFault(action)) return stage.sandbox.inject(action)
    switch (action.kind) {
      case 'wait':
        return stage.sleep(action.forMs)
      case 'failover':
        return void (await makeChange(
          { kind: 'failover', nodeId: `${HOST}:${action.port}`, mode: 'plain' },
          changeRequestOf(stage),
        ))
      case 'reshard':
        this.#move = new SlotMove(
          stage,
          action,
          Math.max(1, Math.ceil((this.#drill.cluster.keys * action.slotCount) / SLOT_COUNT / RESHARD_S)),
        )
        return this.#move.untilUnderWay()
      case 'finish-reshard':
        await this.#move?.finish()
        this.#move = undefined
    }
  }
}

function hasStandingFault(stage: Stage): boolean {
  return (
    stage.sandbox.snapshot.faults.links.length > 0 || stage.ports.some((port) => stage.statusOf(port) !== 'running')
  )
}

/** The nodes whose clients notice this action. */
function hitPorts(action: Step['action']): readonly number[] {
  if (action?.kind === 'reshard') return [action.from]
  return action !== undefined && isFault(action) ? (action.ports ?? []) : []
}
