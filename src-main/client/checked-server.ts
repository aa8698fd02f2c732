import type { RespValue } from '../resp/reply-value.ts'
import { sameAddress, type NodeAddress } from '../shared/address.ts'
import type { Bytes } from '../shared/bytes.ts'
import { failureOfDoubt } from './connect-failure.ts'
import { infoFields } from './replies/info.ts'
import type { NodeAccess } from './target.ts'

/** @returns undefined if the server gives no run id */
export function checkedServerOf(address: NodeAddress, runId: string | undefined): NodeAccess['checkedServer'] {
  return runId ? { address, runId } : undefined
}

/** A port forward or a load balancer may lead each socket elsewhere. @throws ConnectFailure */
export async function checkRunId(
  { address, checkedServer }: NodeAccess & { readonly address: NodeAddress },
  send: (args: readonly Bytes[]) => Promise<RespValue>,
): Promise<void> {
  if (checkedServer === undefined || !sameAddress(address, checkedServer.address)) return
  const reply = await send(['INFO', 'server'])
  if (infoFields(reply).get('run_id') !== checkedServer.runId)
    throw failureOfDoubt(reply.type === 'error' ? 'unproven' : 'other', address)
}
