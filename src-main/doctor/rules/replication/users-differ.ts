import { releaseOf } from '../../../client/server-facts.ts'
import { joinMessages } from '../../../shared/message.ts'
import { comparableRules } from '../../../trib/preflight/users.ts'
import type { NodeCommand, RemedyStep } from '../../finding.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import { wouldSkipWrites } from '../../../topology/replication/aof-rights.ts'
import { nodeList, shortList } from '../server/helpers/node-list.ts'
import { persistenceAt } from '../server/helpers/persistence.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { commandAt } from '../server/helpers/steps.ts'
import { type Link, replicasOf } from './helpers/links.ts'
import { beforeSync, linksToTop } from './helpers/only-copy.ts'
import { passwordsOf, quoteUser, rulesOf, usersThatDiffer } from './helpers/users.ts'

interface Difference extends Link {
  readonly user: string
}

const BEFORE_LIMITING_DEFAULT: RemedyStep = {
  text: joinMessages([serverRuleMessages.loadsAsDefault, serverRuleMessages.letAofLoad]),
  needsDecision: true,
}

export const usersDiffer: Rule = {
  name: 'users-differ',
  reference: {
    finds:
      'Replicas whose ACL users, rules or passwords differ from their primary’s. Without ACL LIST, `requirepass` is compared.',
    remedy: 'Define the users alike on all nodes.',
  },
  needs: ['ACL LIST'],
  check(deployment) {
    const differences = linksToTop(deployment).flatMap((link) =>
      differingUsers(link).map((user) => ({ ...link, user })),
    )
    if (differences.length === 0) return []
    const replicas = replicasOf(differences)
    const { unsafe = [], safe = [] } = Object.groupBy(differences, (one) => (wouldOpen(one) ? 'unsafe' : 'safe'))
    const copied = safe.filter(hasOneRelease).toSorted(newUsersFirst)
    const openUsers = shortList(unsafe.map(({ user }) => user))
    return [
      {
        severity: 'warning',
        nodes: addressesOf(replicas),
        summary: replicationRuleMessages.usersDiffer(
          nodeList(replicas),
          shortList(differences.map(({ user }) => user)),
        ),
        impact: replicationRuleMessages.loginsChange,
        cause: replicationRuleMessages.usersNotReplicated,
        evidence: differences.flatMap(({ replica, primary, user }) => [
          quoteUser(primary, user),
          quoteUser(replica, user),
        ]),
        remedy: [
          ...beforeSync(differences),
          ...(unsafe.length > 0 ? [{ text: replicationRuleMessages.primaryIsOpen(openUsers) }] : []),
          ...(differences.every(hasOneRelease) ? [] : [{ text: replicationRuleMessages.usersAcrossVersions }]),
          ...(copied.some(endangersAof) ? [BEFORE_LIMITING_DEFAULT] : []),
          ...(differences.some(hasOneRelease)
            ? [{ text: replicationRuleMessages.copyUsers, commands: copied.flatMap(copyUser) }]
            : []),
          { text: replicationRuleMessages.keepUsers },
        ],
      },
    ]
  },
}

/** Before Redis 7.2, ACL LIST names the categories that fit best, and these hold other commands in another version. */
function hasOneRelease({ replica, primary }: Link): boolean {
  const [own, theirs] = [replica, primary].map(({ info }) => info && releaseOf(info)?.replace(/\.\d+$/, ''))
  return own === theirs
}

function endangersAof({ replica, primary, user }: Difference): boolean {
  return user === 'default' && persistenceAt(replica) === 'AOF' && wouldSkipWrites({ ...replica, users: primary.users })
}

function differingUsers({ replica, primary }: Link): string[] {
  const isUnusable = (user: string): boolean => !primary.users?.has(user) && rulesOf(replica, user).includes('off')
  return usersThatDiffer(primary, replica).filter((user) => !isUnusable(user))
}

/** Whether a copy would enable a disabled user, drop a password, or give rights to a login that the primary refuses. */
function wouldOpen(difference: Difference): boolean {
  const { replica, primary, user } = difference
  const [own, rules] = [rulesOf(replica, user), rulesOf(primary, user)]
  if (rules.includes('nopass') && (rules.includes('on') || passwordsOf(replica, user).length > 0)) return true
  // Connections that are open stay logged in, and get the new rights.
  return (rules.includes('on') && own.includes('off')) || (endsLogins(difference) && mayAddRights(own, rules))
}

function endsLogins({ replica, primary, user }: Difference): boolean {
  if (rulesOf(replica, user).includes('nopass') || rulesOf(primary, user).includes('off')) return true
  return passwordsOf(replica, user).some((password) => !passwordsOf(primary, user).includes(password))
}

function mayAddRights(own: readonly string[], rules: readonly string[]): boolean {
  const rightsIn = (all: readonly string[]): string =>
    comparableRules(all.filter((rule) => !/^(on|off|nopass)$/.test(rule)))
  if (own.length === 0 || !rules.some((rule) => rule.includes('+'))) return false
  return ![rightsIn(rules), '~* &* +@all'].includes(rightsIn(own))
}

/** A change can take the rights of the user who runs the commands, and that is most often `default`. */
function newUsersFirst(a: Difference, b: Difference): number {
  const rankOf = ({ replica, primary, user }: Difference): number =>
    [replica.users?.has(user), user === 'default', rulesOf(primary, user).includes('off')].filter(Boolean).length
  return rankOf(a) - rankOf(b)
}

/** No command deletes a user. */
function copyUser({ replica, primary, user }: Difference): NodeCommand[] {
  const rules = rulesOf(primary, user)
  // A pasted line may have lost its last denials, and a binary pattern does not survive as text.
  if (rules.length === 0 || primary.isPasted || /[\p{C}\p{Zl}\p{Zp}\uFFFD]/u.test([user, ...rules].join())) return []
  const hashes = passwordsOf(primary, user).map((label) => `#${label.replace('secret', 'hash')}`)
  // Before Redis 7.0, `reset` allows all channels.
  return commandAt([replica], 'ACL', 'SETUSER', user, 'reset', 'resetchannels', ...rules, ...hashes)
}
