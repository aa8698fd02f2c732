import type { Message } from '../../shared/message.ts'
import { countsBySlot } from '../key-sample.ts'
import { countKeys } from '../mover/slot-commands.ts'
import { slotsOf } from '../../shared/slots.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { isOfModule, loadsAtReplica, modulesLacking, type Payload, payloadsOf } from './readable.ts'

/**
 * A server exits when its primary sends it a key of a module that it lacks in a full sync, and cannot start again from that file.
 * @param advice a way out besides loading the modules
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function refuseReplicaWithoutModules(
  replica: TribNode,
  primary: TribNode,
  advice: Message,
): Promise<void> {
  const lacking = (await modulesLacking(primary, replica)) ?? []
  const payload = lacking.length === 0 ? undefined : await modulePayloadAt(primary)
  // One that cannot read this version of RDB gives up before it comes to a key.
  if (payload === undefined || !(await loadsAtReplica(replica, [payload]))) return
  throw new TribRefusal('TARGET_REFUSES', [
    preflightMessages.replicaLacksModules(
      replica.name,
      primary.name,
      keyText(payload.type),
      lacking.map(keyText).join(', '),
      advice,
    ),
  ])
}

async function modulePayloadAt(primary: TribNode): Promise<Payload | undefined> {
  const slots = slotsOf((await primary.view()).myself.slotRanges)
  return (await payloadsOf(primary, countsBySlot(slots, await countKeys(primary, slots)))).find(isOfModule)
}
