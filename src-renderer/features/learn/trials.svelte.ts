import { SvelteSet } from 'svelte/reactivity'
import type { CommandTrace, Topology } from '../../../src-main/contract/model.ts'
import { isLesson, type LessonId, LESSONS } from './lessons/lessons.ts'
import type { AnyStep, TrialId } from './trials.ts'
import type { HealthCheck } from '../change/health-checks.svelte.ts'
import { recall, remember } from '../../app/remembered.ts'

export interface Trial {
  readonly id: TrialId | LessonId
  readonly connectionId: string
  readonly steps: readonly AnyStep[]
}

/** What the page knows of a connection right now. */
export interface Sight {
  readonly topology: Topology
  readonly traces: readonly CommandTrace[]
  readonly check: HealthCheck | undefined
  readonly isChanging: boolean
}

/** The trial or lesson that is under way, and how far it is. */
export class Trials {
  current = $state.raw<Trial | undefined>(undefined)
  /** How many of its steps are done. */
  doneCount = $state(0)
  /** What was found by the check that one of its steps asked for. */
  check = $state.raw<HealthCheck | undefined>(undefined)
  /** Lessons that were taken to their end, also on earlier visits. */
  readonly finished = new SvelteSet(LESSONS.filter((id) => recall(`lesson.${id}`, ['done']) !== undefined))
  /** Only what happens after this counts for the present step. */
  #since: Sight | undefined

  start(trial: Trial, sight: Sight): void {
    this.current = trial
    this.doneCount = 0
    this.check = undefined
    this.#since = sight
  }

  of(connectionId: string | undefined): Trial | undefined {
    return this.current?.connectionId === connectionId ? this.current : undefined
  }

  /** The step to do now; undefined when all are done. */
  get step(): AnyStep | undefined {
    return this.current?.steps[this.doneCount]
  }

  /** Looks whether the present step was done. */
  advance(sight: Sight): void {
    const { step, current } = this
    const { topology, check, isChanging } = sight
    if (current === undefined || step === undefined) return
    const lastTraceId = this.#since?.traces.at(-1)?.id ?? -1
    const isChecked = check !== this.#since?.check && check?.result.ok === true
    if (!step.isDone({ topology, traces: sight.traces.filter(({ id }) => id > lastTraceId), isChecked, isChanging }))
      return
    if (step.action?.kind === 'check') this.check = check
    this.doneCount += 1
    this.#since = sight
    if (this.step !== undefined || !isLesson(current.id)) return
    this.finished.add(current.id)
    remember(`lesson.${current.id}`, 'done')
  }

  end(): void {
    this.current = undefined
  }
}
