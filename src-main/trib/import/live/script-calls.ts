import { callsIn } from '../../../client/replies/info.ts'
import { setTimeout as delay } from 'node:timers/promises'
import { isUnknownCommand } from '../../../keys/bulk/replies.ts'
import type { Message } from '../../../shared/message.ts'
import type { OperationContext } from '../../operation/operation-context.ts'
import { TribRefusal } from '../../refusal.ts'
import { serverFacts } from '../../../client/server-facts.ts'
import { importMessages } from '../../messages/import.ts'
import type { TribNode } from '../../trib-node.ts'
import { infoOf } from './info-of.ts'

const QUIET_MS = 2000

/**
 * How many scripts a server has run, if they can write although it is locked, as before Redis 7.0. Otherwise 0.
 * @returns NaN if it doesn't say
 * @throws ConnectFailure
 */
async function unstoppedScripts(source: TribNode): Promise<number> {
  if (await stopsScripts(source)) return 0
  const stats = await infoOf(source, 'commandstats')
  if (stats.size === 0) return NaN
  return callsIn(stats.get('cmdstat_eval')) + callsIn(stats.get('cmdstat_evalsha'))
}

/** FCALL came with 7.0. Servers that have it refuse it for its arguments, or for lack of the right. */
async function stopsScripts(source: TribNode): Promise<boolean> {
  const { redisVersion } = await serverFacts(source)
  if (redisVersion !== undefined) return redisVersion >= 7_000_000
  const reply = await source.send(['FCALL_RO'])
  return reply.type === 'error' && !isUnknownCommand(reply.message)
}

/** Why clients may still write to a server that is locked. @throws ConnectFailure */
export async function scriptDoubt(source: TribNode): Promise<Message | undefined> {
  const count = await unstoppedScripts(source)
  if (Number.isNaN(count)) return importMessages.scriptsUnknown(source.name)
  return count > 0 ? importMessages.scriptsRan(source.name) : undefined
}

/** Call it before a switch-over. @throws TribRefusal while clients run such scripts; ConnectFailure */
export async function refuseRunningScripts(source: TribNode): Promise<void> {
  const count = await unstoppedScripts(source)
  if (count === 0 || Number.isNaN(count)) return
  await delay(QUIET_MS)
  if ((await unstoppedScripts(source)) === count) return
  throw new TribRefusal('MOVE_FAILED', [importMessages.scriptsRun(source.name)])
}

/** Call it after a switch-over. @throws ConnectFailure */
export async function doubtScripts(
  source: TribNode,
  { verification }: Pick<OperationContext, 'verification'>,
): Promise<void> {
  const doubt = await scriptDoubt(source)
  if (doubt !== undefined) verification?.doubt(doubt)
}
