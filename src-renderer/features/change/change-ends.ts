import type { ChangeInfo } from '../../../src-main/contract/trib.ts'
import type { Messages } from '../../i18n/en.ts'
import { formatDuration } from '../../../src-main/shared/format.ts'
import type { Connections } from '../connect/connections.svelte.ts'
import type { Notices } from '../../ui/notices-state.svelte.ts'

interface Around {
  readonly connections: Connections
  readonly messages: Messages
  readonly notices: Notices
}

/** What these have done can't be seen in the picture of the cluster. */
const TELL_RESULT: readonly string[] = ['backup', 'restore']

function endOf({ status, kind, keysStay }: ChangeInfo): keyof Messages['changes']['ended'] {
  if (status !== 'done') return status === 'stopped' ? 'stopped' : 'failed'
  if (kind !== 'rollback') return 'done'
  return keysStay === true ? 'givenUp' : 'rolledBack'
}

/** Tells that a change is over; also as a notification of the system, if the user looks elsewhere and has allowed them. */
export function tellEnded(change: ChangeInfo, { connections, messages, notices }: Around): void {
  const text = messages.changes
  const title = text.titles[change.operationKind] ?? change.operationKind
  const name = connections.list.find(({ connectionId }) => connectionId === change.connectionId)?.name ?? ''
  const tookMs = (change.endedAtMs ?? change.startedAtMs) - change.startedAtMs
  const isGood = change.status === 'done'
  const words = text.ended[endOf(change)](title)
  const { verified } = change
  const isTold =
    TELL_RESULT.includes(change.operationKind) || (change.operationKind === 'import' && verified === undefined)
  const result = change.result !== undefined && isTold ? [messages.render(change.result)] : []
  const checked =
    verified === undefined ? [] : [text.verified.inShort(verified.isComplete, verified.keysBefore, verified.keysAfter)]
  const detail = isGood
    ? [name, formatDuration(tookMs), ...result, ...checked].join(' · ')
    : messages.render(change.message ?? '')
  // The strip shows what can be gone on with.
  if (isGood)
    notices.tell(words, detail, verified?.isComplete === false || change.isUnverified === true ? 'warn' : 'ok')
  else if (!change.isUnfinished) notices.fail({ code: 'REFUSED', message: change.message ?? '' })
  if (!document.hasFocus() && 'Notification' in window && Notification.permission === 'granted')
    new Notification(words, { body: detail })
}
