import { asciiUpper } from '../../../shared/ascii.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import type { Rule } from '../../rule.ts'
import { PROMOTION_COMMANDS, type ServerSnapshot } from '../../snapshot.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'

export const renamedCommands: Rule = {
  name: 'renamed-commands',
  reference: {
    finds:
      'A server that has renamed a command which a promotion needs. In text, only beside a sentinel.conf that lacks the new name.',
    remedy: 'Tell each sentinel the new name, or use ACLs instead of `rename-command`.',
  },
  kinds: ['sentinel'],
  needs: [],
  check({ source, servers, sentinels }) {
    const unmapped = PROMOTION_COMMANDS.filter(
      (name) => source === 'live' || sentinels.some(({ mappedCommands }) => mappedCommands?.includes(name) === false),
    )
    const namesAt = (server: ServerSnapshot): string[] =>
      unmapped.filter((name) => server.renamedCommands?.includes(name)).map((name) => asciiUpper(name))
    const renaming = servers.filter((server) => namesAt(server).length > 0)
    if (renaming.length === 0) return []
    return [
      {
        severity: 'warning',
        nodes: addressesOf(renaming),
        summary: sentinelRuleMessages.renamed(shortList(renaming.flatMap(namesAt))),
        impact: sentinelRuleMessages.renamedImpact,
        cause: sentinelRuleMessages.renamedCause,
        evidence: quoteSome(renaming, (server) =>
          namesAt(server).map((name) => `${server.address} rename-command ${name} …`),
        ),
        remedy: [{ text: sentinelRuleMessages.mapCommands }],
      },
    ]
  },
}
