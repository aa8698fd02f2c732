import type { Result } from '../../../src-main/contract/errors.ts'
import type { ActionOutcome, NodeReport } from '../../../src-main/contract/metrics.ts'
import { formatAddress } from '../../../src-main/shared/address.ts'
import type { App } from '../../app/app-state.svelte.ts'
import { silenceText } from './metric-words.ts'

/** Says `done` only if every node has done it, and else names those that have not. */
export function tellOutcome(result: Result<NodeReport<ActionOutcome>>, done: string, { notices, messages }: App): void {
  if (!result.ok) return notices.fail(result)
  const { answers, silences, nodeCount } = result.value
  const text = messages.figures.actions
  const problems = [
    ...(nodeCount === 0 ? [text.nodeIsGone] : []),
    ...silences.map((silence) => `${silenceText(silence, messages)} ${formatAddress(silence.node)}`),
    ...answers.flatMap(({ node, value }) => (value === 'done' ? [] : [text[value](formatAddress(node))])),
  ]
  const doneCount = answers.filter(({ value }) => value === 'done').length
  if (problems.length === 0) notices.tell(done, '', 'ok')
  else
    notices.tell(
      doneCount === 0
        ? silences.length > 0
          ? text.notConfirmed
          : text.notDone
        : text.partlyDone(doneCount, nodeCount),
      problems.slice(0, 5).join(' · '),
      'warn',
    )
}
