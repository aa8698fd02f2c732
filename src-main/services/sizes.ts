import { Refusal } from '../contract/errors.ts'
import type { SizeAnswers } from '../contract/sizes.ts'
import { sizeCsv } from '../keys/sizes/size-csv.ts'
import { SizeSurvey } from '../keys/sizes/size-survey.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

/** Calls about the sizes of keys. A connection keeps its last survey. */
export function sizeCalls({ connections, log, onPageClosed }: Grounds): CallTable<keyof SizeAnswers> {
  const surveys = new Map<string, { readonly survey: SizeSurvey; readonly sessionId: string }>()
  const surveyOf = (connectionId: string): SizeSurvey | undefined => surveys.get(connections.get(connectionId).connectionId)?.survey
  onPageClosed((closedId) => surveys.forEach(({ survey, sessionId }) => sessionId === closedId && survey.stop()))

  return {
    'sizes.start': ({ connectionId, ...choices }, { sessionId }) => {
      const connection = connections.get(connectionId)
      const survey = new SizeSurvey(connection.reach, choices)
      surveyOf(connectionId)?.stop()
      if (!surveys.has(connectionId)) {
        connection.onClosed(() => {
          surveys.get(connectionId)?.survey.stop()
          surveys.delete(connectionId)
        })
      }
      surveys.set(connectionId, { survey, sessionId })
      survey.run().catch((failure: unknown) => log(`the survey of sizes failed: ${String(failure)}`))
      return survey.report
    },
    'sizes.stop': ({ connectionId }) => {
      surveyOf(connectionId)?.stop()
      return null
    },
    'sizes.report': ({ connectionId }) => surveyOf(connectionId)?.report ?? null,
    'sizes.export': ({ connectionId, table }) => {
      const survey = surveyOf(connectionId)
      if (survey === undefined) throw new Refusal('NOT_FOUND', 'no keys have been measured yet')
      return { text: sizeCsv(survey.report, table) }
    },
  }
}
