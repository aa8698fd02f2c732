import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { listAllJournals } from '../../../src-main/trib/api.ts'
import { preloading } from '../support/preloading.ts'
import { type Finished, slotscope } from '../support/program.ts'
import type { Draw, Interruption } from './draw.ts'
import type { DrawnCluster } from './drawn-cluster.ts'
import { explainingHazard, isLasting, type Hazard } from './refusals.ts'
import { says } from './verification-lines.ts'

const PRELOAD = preloading(new URL('./interrupt-at.ts', import.meta.url))
const MAX_MS = 90_000
const POLL_MS = 5
/** How often somebody tries to end an operation that nothing disturbs any more. */
const QUIET_TRIES = 5
const BETWEEN_TRIES_MS = 1500

export interface TribRun {
  readonly argv: readonly string[]
  readonly interruption: Interruption | undefined
  /** The run came as far as the interruption. */
  readonly wasStruck: boolean
  readonly finished: Finished
  /** Whether a node is something else afterwards, or has other slots or open ones; undefined where one was away. */
  readonly hasChanged: boolean | undefined
  /** Keys or slots have come to another node by it. */
  readonly hasMoved: boolean
  readonly durationMs: number
}

/** An operation from its first run to its end, with all that happens to it. */
export class TribRuns {
  readonly runs: TribRun[] = []
  /** For which trib refused, and rightly so. */
  readonly refusals: Hazard[] = []
  readonly complaints: string[] = []
  private readonly lifted = new Set<Hazard>()
  private readonly home = mkdtempSync(join(tmpdir(), 'slotscope-drawn-'))
  private readonly draw: Draw
  private readonly cluster: DrawnCluster

  constructor(draw: Draw, cluster: DrawnCluster) {
    this.draw = draw
    this.cluster = cluster
  }

  /** What it did is gone again, or it was stopped before it did anything. */
  get isTakenBack(): boolean {
    const last = this.runs.findLast(({ argv }) => argv[0] !== 'fix' || this.draw.operation.name === 'fix')
    return last?.argv[0] === 'rollback' || last?.finished.code !== 0
  }

  /** @returns what stands in the way of an end, if anything does */
  async toTheEnd(): Promise<string | undefined> {
    const stuck = await this.throughInterruptions()
    if (this.draw.strays !== undefined && !this.lifted.has('stray keys')) await this.lift('stray keys')
    return stuck
  }

  /** As its operator would, who was told of it. */
  async lift(hazard: Hazard): Promise<void> {
    this.lifted.add(hazard)
    if (hazard === 'no room') this.complaints.push(...(await this.cluster.liftMemoryLimits()))
    else if (hazard === 'unsynced replica') await this.cluster.letReplicasSync()
    else if (hazard === 'unfit replica')
      for (const node of this.cluster.nodes) await node.call('config', 'set', 'cluster-allow-replica-migration', 'no')
    else if (hazard === 'stray keys') await this.repair()
  }

  check(address: string): Promise<Finished> {
    return slotscope(['trib', 'check', address])
  }

  journals(): string {
    const folder = this.journalFolder
    const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.jsonl')) : []
    return names.map((name) => `${name}\n${readFileSync(join(folder, name), 'utf8')}`).join('\n')
  }

  remove(): void {
    rmSync(this.home, { recursive: true, force: true })
  }

  private get journalFolder(): string {
    return join(this.home, 'slotscope', 'trib')
  }

  private async throughInterruptions(): Promise<string | undefined> {
    const { interruptions, rollbackFrom = Infinity } = this.draw
    for (const [index, interruption] of interruptions.entries()) {
      const run = await this.run(this.next(index >= rollbackFrom), interruption)
      if (run.finished.code === 0 && this.unfinished() === undefined) return this.quietly(false)
      const hazard = run.wasStruck ? undefined : await this.heedRefusal(run)
      if (isLasting(hazard)) return this.afterLasting(run, hazard)
    }
    return this.quietly(interruptions.length >= rollbackFrom)
  }

  /** Until it has ended; an operation that was never begun is begun. */
  private async quietly(isRolledBack: boolean): Promise<string | undefined> {
    for (let tries = 0; ;) {
      await this.cluster.mend()
      await this.cluster.untilCalm()
      if (this.isOver(isRolledBack)) return undefined
      const hasHung = tries > 0 && this.runs.at(-1)!.finished.code === null
      if (tries === QUIET_TRIES || hasHung)
        return `${this.unfinished() ?? 'the operation'} came to no end: ${lastWords(this.runs.at(-1)!)}`
      if (tries > 0) await new Promise((resolve) => setTimeout(resolve, BETWEEN_TRIES_MS))
      const run = await this.run(this.next(isRolledBack), undefined)
      const hazard = await this.heedRefusal(run)
      if (isLasting(hazard)) return this.afterLasting(run, hazard)
      if (hazard === undefined) tries++
    }
  }

  private isOver(isRolledBack: boolean): boolean {
    if (this.unfinished() !== undefined) return false
    const last = this.runs.at(-1)
    if (this.draw.operation.name === 'fix') return last?.finished.code === 0 && last.argv[0] === 'fix'
    // A process that is killed after its last word in the journal has done its work.
    return isRolledBack || (last?.finished.code === 0 && last.argv[0] !== 'fix') || this.isDoneForGood()
  }

  /** No operator can help that: what can't be taken back is finished, and what can't be finished is taken back. */
  private afterLasting({ argv }: TribRun, hazard: Hazard): Promise<string | undefined> {
    this.lifted.add(hazard)
    return this.quietly(argv[0] !== 'rollback')
  }

  /** Gives the hazard for which a run was refused, and lifts it if that can be done. */
  private async heedRefusal(run: TribRun): Promise<Hazard | undefined> {
    const { argv, finished, hasChanged } = run
    if (finished.code === 0) return undefined
    const hazard =
      finished.code === 1 && !says(run, 'verification failed')
        ? explainingHazard(this.draw, argv[0]!, errorText(finished), this.lifted)
        : undefined
    if (hazard === undefined) {
      if (!this.runs.some(({ wasStruck }) => wasStruck))
        this.complaints.push(
          `nothing explains why trib ${argv[0]!} ended with ${String(finished.code)}: ${lastWords(run)}`,
        )
      return undefined
    }
    this.refusals.push(hazard)
    if (hasChanged === true && this.unfinished() === undefined)
      this.complaints.push(`trib ${argv[0]!} refused after a change, and left nothing to resume or roll back`)
    if (!isLasting(hazard)) await this.lift(hazard)
    if (hazard === 'unsynced replica') await this.cluster.untilSynced()
    return hazard
  }

  private async repair(): Promise<void> {
    const run = await this.run(['fix', '--yes', this.cluster.places.addresses[1]!], undefined)
    if ((await this.heedRefusal(run)) === 'no room') await this.repair()
  }

  private next(isRolledBack: boolean): string[] {
    const operationId = this.unfinished()
    if (operationId === undefined) return this.draw.operation.argv(this.cluster.places)
    return isRolledBack
      ? ['rollback', operationId]
      : ['resume', operationId, ...(this.draw.operation.importManner?.way === 'live' ? ['--yes'] : [])]
  }

  /** What `trib resume` would list, without a process for each look. */
  private unfinished(): string | undefined {
    return listAllJournals({ journalFolder: this.journalFolder }).find(({ outcome }) => outcome === undefined)?.header
      .operationId
  }

  /** For operations that cannot be run a second time. */
  private isDoneForGood(): boolean {
    return listAllJournals({ journalFolder: this.journalFolder }).some(
      ({ header, outcome }) => outcome === 'done' && ['failover', 'del-node', 'shrink'].includes(header.plan.kind),
    )
  }

  private async run(argv: readonly string[], interruption: Interruption | undefined): Promise<TribRun> {
    const before = await this.cluster.states()
    const startedAt = performance.now()
    const file = join(this.home, `interrupted-${this.runs.length}`)
    const interrupting: Record<string, string> =
      interruption === undefined
        ? {}
        : {
            ...PRELOAD,
            INTERRUPT_AFTER: String(interruption.afterCommands),
            INTERRUPT_KIND: interruption.kind,
            INTERRUPT_FILE: file,
          }
    const running = slotscope(['trib', ...argv], { env: { ...this.env(), ...interrupting }, timeoutMs: MAX_MS })
    const acted = interruption === undefined ? Promise.resolve(false) : this.actOnce(interruption, file, running)
    const finished = await running
    const wasStruck = (await acted) || existsSync(`${file}.struck`)
    const durationMs = performance.now() - startedAt
    if (interruption?.isHasty !== true) {
      await this.cluster.mend()
      await this.cluster.untilCalm()
    }
    const after = await this.cluster.states()
    const differ = (told: (states: readonly string[]) => string): boolean | undefined =>
      before === undefined || after === undefined ? undefined : told(before) !== told(after)
    const hasChanged = differ(String)
    const hasMoved = argv[0] === 'import' || argv[0] === 'failover' || differ(shareOfSlots) === true
    this.runs.push({ argv, interruption, wasStruck, finished, hasChanged, hasMoved, durationMs })
    return this.runs.at(-1)!
  }

  /** Waits until trib stands still for what happens to the servers, does that, and lets trib go on. */
  private async actOnce(interruption: Interruption, file: string, running: Promise<unknown>): Promise<boolean> {
    let isOver = false
    void running.finally(() => (isOver = true))
    while (!existsSync(file)) {
      if (isOver) return false
      await new Promise((resolve) => setTimeout(resolve, POLL_MS))
    }
    await this.act(interruption)
    rmSync(file)
    return true
  }

  private async act({ kind, node }: Interruption): Promise<void> {
    if (kind === 'restart') this.cluster.restart(node)
    else if (kind === 'failover') await this.cluster.failOver(node)
    else if (kind === 'full') await this.cluster.fill(node)
    else if (kind === 'cut') await this.cluster.cutTrib()
  }

  private env(): Record<string, string> {
    return { XDG_DATA_HOME: this.home }
  }
}

/** Which slots go together, whoever has them: a replica that takes over by itself changes nothing of that. */
function shareOfSlots(states: readonly string[]): string {
  return [
    ...new Set(
      states.map((state) =>
        state
          .split(' ')
          .slice(2)
          .filter((word) => !word.startsWith('['))
          .join(' '),
      ),
    ),
  ]
    .filter((slots) => slots !== '')
    .sort()
    .join('\n')
}

/** From the first error on: a plan may speak of memory and versions, too. */
function errorText({ stdout, stderr }: Finished): string {
  return `${/^\[ERR\].*/ms.exec(stdout)?.[0] ?? ''}${stderr}`
}

function lastWords({ finished: { stdout, stderr } }: TribRun): string {
  return (stderr || stdout).trim().split('\n').slice(-3).join(' / ')
}
