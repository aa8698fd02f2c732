import { setTimeout as delay } from 'node:timers/promises'
import { replyBytes, replyItems } from '../../../resp/reply-value.ts'
import { bytesFromText } from '../../../shared/text.ts'
import type { NodeAddress } from '../../../shared/address.ts'
import { fieldMap } from '../../../client/commands/key-spec.ts'
import { toldRunId } from '../../../topology/replication/run-id.ts'
import { addressOf } from '../../../topology/replication/server-report.ts'
import { sentinelsIn } from '../../../topology/sentinel/listed-addresses.ts'
import type { NamedPrimary } from '../../../topology/sentinel/named-primary.ts'
import { byPrecedence, type SentinelChoice } from '../../../topology/sentinel/precedence.ts'
import type { SourcePlace } from '../../plan/step.ts'
import { TribNode } from '../../trib-node.ts'
import type { NodeAccess } from '../../../client/target.ts'
import { unlessGone } from '../../verify/holders.ts'

/** A sentinel that takes longer counts as cut off. */
const ANSWER_MS = 1500

export type SentinelAnswer = SentinelChoice & NamedPrimary

/** Whom each sentinel takes for the primary, the latest word first. One that is cut off from the others still names the primary that they have replaced. */
export async function sentinelAnswers(
  { name, addresses }: NonNullable<SourcePlace['sentinels']>,
  access: NodeAccess,
  timeoutMs = ANSWER_MS,
): Promise<SentinelAnswer[]> {
  const answers = await Promise.all(
    addresses.map((address) =>
      Promise.race([
        unlessGone(() => ask(address, name, access, timeoutMs)),
        delay(timeoutMs, undefined, { ref: false }),
      ]),
    ),
  )
  return byPrecedence(answers.filter((answer) => answer !== undefined))
}

async function ask(
  address: NodeAddress,
  name: string,
  access: NodeAccess,
  timeoutMs: number,
): Promise<SentinelAnswer | undefined> {
  const sentinel = await TribNode.connect(address, access)
  try {
    // During a failover, only the last names the new primary. It comes last so that it is no older than the epoch.
    const questions = ['SENTINELS', 'MASTER', 'GET-MASTER-ADDR-BY-NAME'].map((question) => [
      'SENTINEL',
      question,
      bytesFromText(name),
    ])
    const [id, others, state, named] = await sentinel.sendAll([['SENTINEL', 'MYID'], ...questions], timeoutMs)
    const [host, port] = (replyItems(named) ?? []).map(replyBytes)
    const primary = addressOf(host, port)
    const field = (wanted: string): string | undefined => replyBytes(fieldMap(state).get(wanted))
    return (
      primary && {
        primary,
        group: name,
        sentinelIds: [replyBytes(id) ?? '', ...sentinelsIn(others).map(({ sentinelId }) => sentinelId)],
        configEpoch: Number(field('config-epoch') ?? 0),
        runId: field('ip') === host && field('port') === port ? toldRunId({ get: field }) : field('ip') && '',
      }
    )
  } finally {
    sentinel.close()
  }
}
