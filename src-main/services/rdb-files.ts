import { Refusal } from '../contract/errors.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { rdbCsv } from '../keys/rdb/rdb-csv.ts'
import type { RdbChoices, RdbSurveyState } from '../keys/rdb/rdb-data.ts'
import { surveyRdbFiles } from '../keys/rdb/rdb-survey.ts'
import { AppError } from '../shared/error.ts'
import { sharedMessages } from '../shared/messages.ts'
import type { CallTable } from './call-table.ts'
import type { ServiceContext } from './service-context.ts'
import { typedFile } from './typed-file.ts'

class RdbJob {
  state: RdbSurveyState
  readonly sessionId: string
  readonly #stopped = new AbortController()

  constructor(choices: RdbChoices, sessionId: string) {
    this.state = { choices, state: 'running', doneShare: 0, report: undefined, failure: undefined }
    this.sessionId = sessionId
  }

  /** Rejects only for an unexpected error. */
  async run(): Promise<void> {
    const { signal } = this.#stopped
    try {
      const onProgress = (doneShare: number): void => this.#note({ doneShare })
      this.#note({ report: await surveyRdbFiles(this.state.choices, { onProgress, signal }), state: 'done' })
    } catch (error) {
      this.#note({ state: 'failed', failure: error instanceof AppError ? error.text : sharedMessages.internal })
      if (!(error instanceof AppError) && error !== signal.reason) throw error
    }
  }

  stop(): void {
    this.#note({ state: 'stopped' })
    this.#stopped.abort()
  }

  #note(change: Partial<RdbSurveyState>): void {
    if (this.state.state === 'running') this.state = { ...this.state, ...change }
  }
}

/** Calls about the sizes of keys in RDB files. The app keeps the last report. */
export function rdbCalls({
  log,
  onPageClosed,
}: ServiceContext): CallTable<`rdb.${'start' | 'stop' | 'report' | 'export'}`> {
  let job: RdbJob | undefined
  onPageClosed((sessionId) => job?.sessionId === sessionId && job.stop())
  return {
    'rdb.start': (choices, { sessionId }) => {
      const paths = choices.paths.map(typedFile)
      job?.stop()
      job = new RdbJob({ ...choices, paths }, sessionId)
      job.run().catch((failure: unknown) => log(`reading RDB files failed: ${String(failure)}`))
      return job.state
    },
    'rdb.stop': () => (job?.stop(), null),
    'rdb.report': () => job?.state ?? null,
    'rdb.export': ({ table }) => {
      const report = job?.state.report
      if (report === undefined) throw new Refusal('NOT_FOUND', serviceMessages.nothingMeasured)
      return { text: rdbCsv(report, table) }
    },
  }
}
