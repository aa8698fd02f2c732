import { listAllJournals, resumeOperation, rollBackOperation, type JournalPlace, type JournalState } from '../api.ts'
import { rollbackEnd } from '../transcript/rollback-words.ts'
import type { TribSession } from './session.ts'
import { givenJournalPlace, givenSettings, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

const MOVE_SETTINGS = [
  option.THROTTLE,
  option.PIPELINE,
  option.TIMEOUT,
  option.REPLACE,
  option.MOVE_BIG_KEYS,
  option.MIGRATION,
  option.ALLOW_EVICTION,
]
const OPTIONS = [option.YES, ...option.SOURCE_LOGIN, option.JOURNAL_DIR, ...MOVE_SETTINGS, option.ACCEPT_MISSING_KEYS]
const NEXT_STEP = 'Nothing was resumed. To continue: slotscope trib resume NAME. To undo: slotscope trib rollback NAME.'

export const resumeCommand: Subcommand = {
  name: 'resume',
  operands: '[operation]',
  summary: 'Continues an interrupted operation; without a name, lists them.',
  options: OPTIONS,
  async run(session) {
    const [operationId] = session.args.operands
    if (operationId === undefined) return showUnfinished(session)
    const request = runRequest(session)
    await resumeOperation(operationId, request)
    const { header, verified } = journalOf(operationId, request)
    // An import from a cluster gives its own verdict.
    const isOwnVerdict = header.plan.steps.some((step) => step.do === 'import-cluster')
    session.onEvent({
      kind: isOwnVerdict || verified?.isComplete === false ? 'note' : 'ok',
      text: `Operation ${operationId} is done.`,
    })
    return 0
  },
}

export const rollbackCommand: Subcommand = {
  name: 'rollback',
  operands: 'operation',
  summary: 'Undoes what an interrupted operation did, or takes back a switch-over of a live import.',
  options: OPTIONS,
  async run(session) {
    const [operationId] = session.args.operands
    if (operationId === undefined)
      throw new UsageError('trib rollback needs the name of an operation; `trib resume` lists them')
    const request = runRequest(session)
    await rollBackOperation(operationId, request)
    const { header, verified } = journalOf(operationId, request)
    session.onEvent(rollbackEnd(operationId, header.plan, verified))
    return 0
  },
}

function journalOf(operationId: string, place: JournalPlace): JournalState {
  return listAllJournals(place).find(({ header }) => header.operationId === operationId)!
}

function runRequest(session: TribSession): Parameters<typeof resumeOperation>[1] {
  session.stopAtSafePoints()
  const { options } = session.args
  return {
    ...session.access,
    sourceAccess: session.sourceAccess,
    sentinelAccess: session.sentinelAccess,
    sourceWay: session.sourceWay,
    askSwitchOver: session.askSwitchOver,
    ...givenJournalPlace(options, session.io.env),
    changedSettings: givenSettings(options),
    onEvent: session.onEvent,
    signal: session.signal,
    restartNode: session.restartNode,
    acceptsMissingKeys: session.has('accept-missing-keys'),
  }
}

function showUnfinished(session: TribSession): number {
  const unfinished = listAllJournals(givenJournalPlace(session.args.options, session.io.env)).filter(
    ({ outcome }) => outcome === undefined,
  )
  if (unfinished.length === 0) session.onEvent({ kind: 'ok', text: 'No operation was interrupted.' })
  for (const state of unfinished) session.onEvent({ kind: 'note', text: sentence(state) })
  // Scripts read the list, so this goes to the error output.
  if (unfinished.length > 0) session.io.problem(NEXT_STEP)
  return 0
}

function sentence({ header, done, isRollingBack }: JournalState): string {
  const how = isRollingBack ? 'being rolled back' : `${done.size} of ${header.plan.steps.length} steps done`
  return `${header.operationId}  started ${header.startedAt}, ${how}`
}
