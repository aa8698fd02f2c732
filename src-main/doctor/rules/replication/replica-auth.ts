import type { Message } from '../../../shared/message.ts'
import type { Deployment, Shard } from '../../deployment.ts'
import type { NodeCommand, Problem, RemedyStep } from '../../finding.ts'
import type { LoggedEvent } from '../../logs/log-events.ts'
import type { Member } from '../../member.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import { isPaused } from '../../safeguards/pause-sync.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { isReplyingWith } from '../server/helpers/counters.ts'
import { quoteLogged } from '../server/helpers/logged.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { commandAt, configSet, KEEP_SETTINGS } from '../server/helpers/steps.ts'
import { isUnlinked, type Link, linksOf, linkState, loggedLinks, replicasOf, toldBy } from './helpers/links.ts'
import { type LoginFault, loginOutcome, loginUserOf, syncCommandsAt } from '../../../topology/replication/login.ts'
import { beforeSync, emptiedPrimaries } from './helpers/only-copy.ts'
import { rulesOf, userLine, usersThatDiffer } from './helpers/users.ts'

/** For a primary, both ends of the link are itself: after a failover it logs in at a node with the same users. */
interface FailedLogin extends Link {
  readonly fault: LoginFault
  readonly isNow: boolean
  readonly events: readonly LoggedEvent[]
}

const CAUSES: Readonly<Record<LoginFault, Message>> = {
  'no-password': replicationRuleMessages.noMasterauth,
  'wrong-password': replicationRuleMessages.wrongMasterauth,
  'needless-password': replicationRuleMessages.needlessMasterauth,
  'no-user': replicationRuleMessages.unusableUser,
  'no-rights': replicationRuleMessages.userLacksRights,
  refused: replicationRuleMessages.loginRefused,
}

export const replicaAuth: Rule = {
  name: 'replica-auth',
  reference: {
    finds:
      'A missing, wrong or needless `masterauth`, and a `masteruser` that is missing, disabled or may not run PSYNC and REPLCONF. It is an error if the link is down, and a warning for a replica that is still connected or a primary that a failover would demote.',
    remedy: 'Set `masterauth` and `masteruser` on every node, or give the user its rights.',
  },
  needs: ['INFO', 'CONFIG GET', 'ACL LIST'],
  explains: ['replica-link-down', 'stale-replica', 'connection-storm'],
  check(deployment) {
    const emptied = emptiedPrimaries(deployment)
    const failed = [...ofReplicas(deployment), ...deployment.shards.flatMap(afterDemotion)].filter(
      ({ primary }) => !emptied.has(primary.address),
    )
    return [...Map.groupBy(failed, ({ fault, isNow }) => `${fault} ${isNow}`).values()].map(problemOf)
  },
}

function ofReplicas(deployment: Deployment): FailedLogin[] {
  const all = [...linksOf(deployment).map((link) => ({ link, events: [] })), ...loggedLinks(deployment, 'auth-failed')]
  return [...new Map(all.map((each) => [each.link.replica.address, each])).values()].flatMap(({ link, events }) => {
    const outcome = loginOutcome(link)
    const fault = outcome === 'unknown' ? observedFault(link, events) : outcome
    if (fault === undefined || fault === 'accepted') return []
    return [{ ...link, fault, events, isNow: isUnlinked(link) || events.length > 0 }]
  })
}

function observedFault(link: Link, events: readonly LoggedEvent[]): LoginFault | undefined {
  const last = events.at(-1)
  if (last === undefined) {
    const isRefusing = ['NOAUTH', 'WRONGPASS'].some((error) => isReplyingWith(link.primary, error))
    return isRefusing && linkState(link) === 'down' ? 'refused' : undefined
  }
  if (/without any password|no password is set/.test(last.line)) return 'needless-password'
  return last.detail === 'NOAUTH' ? 'no-password' : last.detail === 'NOPERM' ? 'no-rights' : 'refused'
}

function afterDemotion({ primary, replicas }: Shard): FailedLogin[] {
  const server = toldBy(primary)
  const outcomeAt = (member: Member) => loginOutcome({ replica: server, primary: toldBy(member) })
  const fault = outcomeAt(primary)
  if (fault === 'accepted' || fault === 'unknown' || replicas.every((each) => outcomeAt(each) === 'accepted')) return []
  return [{ replica: server, primary: server, fault, isNow: false, events: [] }]
}

function problemOf(logins: readonly FailedLogin[]): Problem {
  const { fault, isNow } = logins[0]!
  const nodes = replicasOf(logins)
  const evidence = logins.flatMap(({ replica, primary, events }) => [
    ...quoteLogged({ server: replica, events }, 'role', 'master_link_status', 'masteruser', 'masterauth'),
    ...quoteUser(primary, loginUserOf(replica)),
  ])
  return {
    severity: isNow ? 'error' : 'warning',
    nodes: addressesOf(nodes),
    affected: isNow ? addressesOf(logins.map(({ primary }) => primary)) : [],
    explainsNothing: !isNow,
    mark: isNow ? 'no-link' : undefined,
    summary: isNow
      ? replicationRuleMessages.cannotLogIn(nodeList(nodes))
      : replicationRuleMessages.willNotLogIn(nodeList(nodes)),
    impact: isNow ? replicationRuleMessages.staleReplica : replicationRuleMessages.copyLostLater,
    cause: CAUSES[fault],
    evidence: [...new Set(evidence)],
    remedy: [...beforeSync(logins.filter(({ replica, primary }) => replica !== primary)), ...repair(fault, logins)],
  }
}

function quoteUser(server: ServerSnapshot, name: string): string[] {
  if (server.users?.has(name)) return [userLine(server, name)]
  return quoteLogged({ server, events: [] }, 'requirepass', 'errorstat_NOAUTH', 'errorstat_WRONGPASS')
}

function repair(fault: LoginFault, logins: readonly Link[]): RemedyStep[] {
  const nodes = replicasOf(logins)
  if (nodes.every(isPaused)) return [{ text: replicationRuleMessages.endPause }]
  if (fault === 'no-rights' && logins.some(usesClientsUser)) return repair('no-user', logins)
  if (fault === 'no-rights')
    return [
      { text: replicationRuleMessages.grantReplication, commands: grants(logins) },
      { text: replicationRuleMessages.keepUsers },
    ]
  if (fault === 'needless-password')
    return [
      { text: replicationRuleMessages.clearMasterauth, commands: configSet(nodes, 'masterauth', '') },
      KEEP_SETTINGS,
    ]
  return [
    ...(fault === 'no-user'
      ? [{ text: replicationRuleMessages.setMasteruser, commands: configSet(nodes, 'masteruser', '<user>') }]
      : []),
    { text: replicationRuleMessages.setMasterauth, commands: configSet(nodes, 'masterauth', '<password>') },
    KEEP_SETTINGS,
  ]
}

/** With PSYNC, its other clients could read every key. */
function usesClientsUser({ replica, primary }: Link): boolean {
  const rules = replica.config ? [primary, replica].flatMap((node) => rulesOf(node, loginUserOf(replica))) : []
  return rules.some((rule) => /^\+(?!(p?sync|replconf|ping)$)/.test(rule))
}

function grants(logins: readonly Link[]): NodeCommand[] {
  // Without ACL LIST, nothing shows who else can log in as that user.
  const byUser = Map.groupBy(logins, ({ replica, primary }) =>
    replica.config && primary.users ? loginUserOf(replica) : '<user>',
  )
  return [...byUser].flatMap(([user, links]) => {
    // Another definition at the replica may accept a password that was revoked.
    const nodes = links.flatMap(({ replica, primary }) =>
      replica.users?.has(user) && !usersThatDiffer(primary, replica).includes(user) ? [primary, replica] : [primary],
    )
    // With PSYNC, a user without a password would let anyone copy the data.
    const guarded = nodes.filter((node) => !rulesOf(node, user).includes('nopass'))
    const rights = [...new Set(guarded.flatMap(syncCommandsAt)), 'ping'].map((command) => `+${command}`)
    return commandAt(guarded, 'ACL', 'SETUSER', user, ...rights)
  })
}
