import { setTimeout as delay } from 'node:timers/promises'
import type { NodeAddress } from '../../../shared/address.ts'
import { type NamedPrimary, namedPrimaryIn, questionsAbout } from '../../../topology/sentinel/named-primary.ts'
import { byPrecedence } from '../../../topology/sentinel/precedence.ts'
import type { SourcePlace } from '../../plan/step.ts'
import { TribNode } from '../../trib-node.ts'
import type { NodeAccess } from '../../../client/target.ts'
import { unlessGone } from '../../verify/holders.ts'

/** A sentinel that takes longer counts as cut off. */
const ANSWER_MS = 1500

/** Whom each sentinel takes for the primary, the latest word first. One that is cut off from the others still names the primary that they have replaced. */
export async function sentinelAnswers(
  { name, addresses }: NonNullable<SourcePlace['sentinels']>,
  access: NodeAccess,
  timeoutMs = ANSWER_MS,
): Promise<NamedPrimary[]> {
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
): Promise<NamedPrimary | undefined> {
  const sentinel = await TribNode.connect(address, access)
  return namedPrimaryIn(name, await sentinel.sendAll(questionsAbout(name), timeoutMs).finally(() => sentinel.close()))
}
