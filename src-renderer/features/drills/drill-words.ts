import type { Check, Expectation, Words } from '../../../src-main/contract/model.ts'
import { formatCount, formatExactly, formatMs } from '../../../src-main/shared/format.ts'
import { isFault, type StepAction } from './runs.ts'
import type { Messages } from '../../i18n/en.ts'
import { faultText } from '../sandbox/faults/fault-words.ts'

/** A text of a drill's file in the page's language, if the file has that. */
export function inLanguage({ en, zh }: Words, tag: string): string {
  return tag.startsWith('zh') ? (zh ?? en) : en
}

export function stepActionText(action: StepAction, messages: Messages): string {
  if (isFault(action)) return faultText(action, messages)
  const text = messages.drills.drill.operations
  switch (action.kind) {
    case 'reshard':
      return text.reshard(formatCount(action.slotCount), action.from, action.to)
    case 'finish-reshard':
      return text['finish-reshard']
    case 'failover':
      return text.failover(action.port)
    case 'wait':
      return text.wait(formatExactly(action.forMs))
  }
}

export function expectationText(
  expectation: Expectation,
  {
    drills: {
      drill: { expects },
    },
  }: Messages,
): string {
  switch (expectation.kind) {
    case 'serves':
    case 'healthy':
      return expects[expectation.kind](formatExactly(expectation.withinMs))
    case 'refuses':
      return expects.refuses(expectation.port, formatExactly(expectation.withinMs))
    case 'role':
      return expects[expectation.role](expectation.port, formatExactly(expectation.withinMs))
    case 'lost-writes':
      return expects['lost-writes'](expectation.atMost)
    case 'outage':
      return expects.outage(formatExactly(expectation.atMostMs))
  }
}

export function measuredText({ expectation: { kind }, measured }: Check, { drills: { drill } }: Messages): string {
  if (measured === undefined) return ''
  return kind === 'lost-writes'
    ? drill.measured.lost(formatCount(measured))
    : drill.measured[kind === 'outage' ? 'longest' : 'after'](formatMs(measured))
}
