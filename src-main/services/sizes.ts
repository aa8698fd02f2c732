import { Refusal } from '../contract/errors.ts'
import type { SizeAnswers } from '../contract/sizes.ts'
import type { Keyspace } from '../topology/connections/connections-data.ts'
import { readHistograms, readHotKeys, trackHotKeys } from '../keys/sizes/server-stats.ts'
import { sizeCsv } from '../keys/sizes/size-csv.ts'
import { SizeSurvey } from '../keys/sizes/size-survey.ts'
import type { CallTable } from './call-table.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { rdbCalls } from './rdb-files.ts'
import type { ServiceContext } from './service-context.ts'

interface Asked {
  readonly connectionId: string
  readonly keyspace?: Keyspace | undefined
}

/** Calls about the sizes of keys. Each keyspace of a connection keeps its last survey. */
export function sizeCalls(context: ServiceContext): CallTable<keyof SizeAnswers> {
  const { connections, log, onPageClosed } = context
  const surveys = new Map<string, { readonly survey: SizeSurvey; readonly sessionId: string }>()
  const nameOf = ({ connectionId, keyspace }: Asked): string => {
    const { db, group, fromReplica = false } = connections.get(connectionId).reachOf(keyspace).keyspace
    return JSON.stringify([connectionId, db, group, fromReplica])
  }
  const surveyOf = (asked: Asked): SizeSurvey | undefined => surveys.get(nameOf(asked))?.survey
  onPageClosed((closedId) => surveys.forEach(({ survey, sessionId }) => sessionId === closedId && survey.stop()))

  return {
    ...rdbCalls(context),
    'sizes.start': ({ connectionId, keyspace, ...choices }, { sessionId }) => {
      const connection = connections.get(connectionId)
      const survey = new SizeSurvey(connection.reachOf(keyspace), choices)
      const name = nameOf({ connectionId, keyspace })
      surveys.get(name)?.survey.stop()
      if (!surveys.has(name)) {
        connection.onClosed(() => {
          surveys.get(name)?.survey.stop()
          surveys.delete(name)
        })
      }
      surveys.set(name, { survey, sessionId })
      survey.run().catch((failure: unknown) => log(`the survey of sizes failed: ${String(failure)}`))
      return survey.report
    },
    'sizes.stop': (asked) => {
      surveyOf(asked)?.stop()
      return null
    },
    'sizes.report': (asked) => surveyOf(asked)?.report ?? null,
    'sizes.histograms': ({ connectionId, keyspace }) => readHistograms(connections.get(connectionId).reachOf(keyspace)),
    'sizes.trackHotKeys': ({ connectionId, keyspace }) =>
      trackHotKeys(connections.reachForChange(connectionId, keyspace).pinned()),
    'sizes.hotKeys': ({ connectionId, keyspace }) => readHotKeys(connections.get(connectionId).reachOf(keyspace)),
    'sizes.export': ({ table, ...asked }) => {
      const survey = surveyOf(asked)
      if (survey === undefined) throw new Refusal('NOT_FOUND', serviceMessages.nothingMeasured)
      return { text: sizeCsv(survey.report, table) }
    },
  }
}
