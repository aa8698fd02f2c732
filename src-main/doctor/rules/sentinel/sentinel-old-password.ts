import { loginOutcome } from '../../../topology/replication/login.ts'
import type { Problem } from '../../finding.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import type { Rule } from '../../rule.ts'
import type { Fields, ServerSnapshot } from '../../snapshot.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { commandAt } from '../server/helpers/steps.ts'
import { type Group, groupsOf } from './helpers/groups.ts'

export const sentinelOldPassword: Rule = {
  name: 'sentinel-old-password',
  reference: {
    finds: 'A sentinel.conf whose `auth-pass` a server of the group does not accept. No command shows that setting.',
    remedy: 'Set `auth-pass` at every sentinel.',
  },
  kinds: ['sentinel'],
  needs: [],
  hiddenBy: ['sentinel-auth'],
  check: (deployment) => groupsOf(deployment).flatMap(problemsOf),
}

function problemsOf({ name, views, serverOf }: Group): Problem[] {
  const refused = views.flatMap((view) =>
    [view.primary, ...view.replicas]
      .flatMap((row) => serverOf(row) ?? [])
      .filter((server) => refuses(server, view.primary))
      .map((server) => ({ view, server })),
  )
  if (refused.length === 0) return []
  const sentinels = refused.map(({ view }) => view)
  return [
    {
      severity: 'warning',
      nodes: addressesOf(sentinels),
      summary: sentinelRuleMessages.cannotLogIn(name, nodeList(refused.map(({ server }) => server))),
      impact: sentinelRuleMessages.downAfterReconnect,
      cause: sentinelRuleMessages.oldPasswordCause,
      evidence: quoteSome(refused, ({ view, server }) =>
        sentinelRuleMessages.otherPassword(view.address, server.address),
      ),
      remedy: [
        {
          text: sentinelRuleMessages.setPassword,
          commands: commandAt(sentinels, 'SENTINEL', 'SET', name, 'auth-pass', '<password>'),
        },
      ],
    },
  ]
}

/** A sentinel logs in as a replica does. */
function refuses(server: ServerSnapshot, settings: Fields): boolean {
  const password = settings.get('auth-pass')
  if (password === undefined) return false
  const config = new Map(Object.entries({ masterauth: password, masteruser: settings.get('auth-user') ?? '' }))
  return loginOutcome({ replica: { config }, primary: server }) === 'wrong-password'
}
