import type { Silence } from '../../../src-main/contract/metrics.ts'
import type { Messages } from '../../i18n/en.ts'

/** Why a node's figures are missing. It doesn't name the node, so that all with the same cause can share a line. */
export function silenceText(silence: Silence, { figures, render }: Messages): string {
  if (silence.kind === 'refused') return figures.silence.refused(silence.command, render(silence.message))
  return silence.trouble.kind === 'foreign'
    ? figures.silence.foreign
    : figures.silence.unanswered(render(silence.trouble.detail))
}
