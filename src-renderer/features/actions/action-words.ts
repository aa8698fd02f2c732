import type { Action, SandboxActionName } from './action.ts'
import type { NodeAction } from '../sandbox/node-actions.ts'
import type { Messages } from '../../i18n/en.ts'

const SANDBOX_ACTIONS: Readonly<Record<SandboxActionName, NodeAction | 'start'>> = {
  'sandbox-start': 'start',
  'sandbox-restart': 'restart',
  'sandbox-shutdown': 'shutdown',
  'sandbox-kill': 'kill',
  'sandbox-pause': 'pause',
  'sandbox-resume': 'resume',
  'sandbox-remove': 'remove',
}

/** An action's name where it is clear what it is done to. */
export function actionText(action: Action, { actions, nodeActions, app }: Messages): string {
  const { name } = action
  const text =
    name in SANDBOX_ACTIONS
      ? nodeActions[SANDBOX_ACTIONS[name as SandboxActionName]]
      : actions.names[name as keyof Messages['actions']['names']]
  return 'subject' in action && action.subject !== undefined ? `${text}${app.colon}${action.subject}` : text
}
