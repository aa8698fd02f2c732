import { callsIn } from '../../../client/replies/info.ts'
import { setTimeout as delay } from 'node:timers/promises'
import type { OperationContext } from '../../operation/operation-context.ts'
import { TribRefusal } from '../../refusal.ts'
import { serverFacts } from '../../../client/server-facts.ts'
import { importMessages } from '../../messages/import.ts'
import type { TribNode } from '../../trib-node.ts'
import { infoOf } from './info-of.ts'

const QUIET_MS = 2000

/** How many scripts a server has run, if they can write although it is locked, as before Redis 7.0. Otherwise 0. @throws ConnectFailure */
export async function unstoppedScripts(source: TribNode): Promise<number> {
  if (((await serverFacts(source)).redisVersion ?? Infinity) >= 7_000_000) return 0
  const stats = await infoOf(source, 'commandstats')
  return callsIn(stats.get('cmdstat_eval')) + callsIn(stats.get('cmdstat_evalsha'))
}

/** Call it before a switch-over. @throws TribRefusal while clients run such scripts; ConnectFailure */
export async function refuseRunningScripts(source: TribNode): Promise<void> {
  const count = await unstoppedScripts(source)
  if (count === 0) return
  await delay(QUIET_MS)
  if ((await unstoppedScripts(source)) === count) return
  throw new TribRefusal('MOVE_FAILED', [importMessages.scriptsRun(source.name)])
}

/** Call it after a switch-over. @throws ConnectFailure */
export async function doubtScripts(
  source: TribNode,
  { verification }: Pick<OperationContext, 'verification'>,
): Promise<void> {
  if ((await unstoppedScripts(source)) > 0) verification?.doubt(importMessages.scriptsRan(source.name))
}
