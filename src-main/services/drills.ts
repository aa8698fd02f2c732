import type { DrillAnswers } from '../contract/drills.ts'
import { Refusal } from '../contract/errors.ts'
import type { Emit } from '../contract/session.ts'
import type { Run, RunSettings } from '../drills/drill-data.ts'
import type { Rehearsal, Theatre } from '../drills/rehearsal.ts'
import { sandboxMessages } from '../sandbox/messages.ts'
import { textOfBrowser } from '../shared/user-text.ts'
import type { CallTable } from './call-table.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { readable } from './refusals.ts'
import type { Sandboxes } from './sandbox.ts'

const MAX_RUNS = 50

/** The drills and experiments of this app. Their sandboxes are among the app's own, so the page shows them like any other. */
export class Rehearsals {
  readonly #all: Rehearsal[] = []
  readonly #theatre: Theatre
  readonly #emit: Emit

  constructor(sandboxes: Sandboxes, emit: Emit) {
    this.#emit = emit
    // The user may stop the last run's sandbox like any other.
    sandboxes.onChange(() => this.#all.at(-1)?.tell())
    this.#theatre = {
      async open(options) {
        // Faults mostly hit the first shard, and a node that is cut off would show the page only its own view.
        const { sandboxId } = await sandboxes.start(options, (nodes) =>
          nodes.findLast(({ role }) => role === 'primary'),
        )
        const sandbox = sandboxes.find(sandboxId)
        if (sandbox === undefined) throw new Refusal('REFUSED', sandboxMessages.stoppedWhileStarting)
        return sandbox
      },
      close: async ({ sandboxId }) => (sandboxes.find(sandboxId) === undefined ? undefined : sandboxes.stop(sandboxId)),
    }
  }

  get runs(): Run[] {
    return this.#all.map(({ run }) => run)
  }

  async start(settings: RunSettings): Promise<Run> {
    const [{ playOf }, { Rehearsal }] = await Promise.all([
      import('../drills/plays.ts'),
      import('../drills/rehearsal.ts'),
    ])
    // A drill that can't be read leaves the run before it as it is.
    readable(() => playOf(settings))
    this.#refuseWhileOneRuns()
    await this.#all.at(-1)?.end()
    this.#refuseWhileOneRuns()
    const rehearsal = new Rehearsal(settings, this.#theatre, (run) => this.#emit('drill.changed', run))
    if (this.#all.push(rehearsal) > MAX_RUNS) this.#all.shift()
    return rehearsal.run
  }

  /** @throws Refusal NOT_FOUND */
  get(runId: string): Rehearsal {
    const rehearsal = this.#all.find((each) => each.runId === runId)
    if (rehearsal === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noSuchRun)
    return rehearsal
  }

  async close(): Promise<void> {
    await this.#all.at(-1)?.end()
  }

  #refuseWhileOneRuns(): void {
    if (this.#all.at(-1)?.isOver === false) throw new Refusal('REFUSED', serviceMessages.drillUnderWay)
  }
}

/** Drills and their YAML parser are loaded at the first call, so that the app starts sooner. */
export function drillCalls(rehearsals: Rehearsals): CallTable<keyof DrillAnswers> {
  return {
    'drill.list': async () => (await import('../drills/drill/drill-list.ts')).builtInDrills(),
    'drill.read': async ({ yaml }) => {
      const { listingOf } = await import('../drills/drill/drill-list.ts')
      return readable(() => listingOf('', textOfBrowser(yaml)))
    },
    'drill.start': (settings) => rehearsals.start(settings),
    'drill.runs': () => rehearsals.runs,
    'drill.act': ({ runId }) => {
      // A second click, or one that comes just after the step was noticed, has nothing to do.
      rehearsals.get(runId).act()
      return null
    },
    'drill.end': async ({ runId }) => {
      await rehearsals.get(runId).end()
      return null
    },
  }
}
