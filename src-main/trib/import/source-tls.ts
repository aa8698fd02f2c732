import type { Message } from '../../shared/message.ts'
import { importMessages } from '../messages/import.ts'
import { settingOf } from '../node-settings.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'

/**
 * In an import that is not live, the source sends the keys itself, with MIGRATE. It speaks TLS only if its own `tls-cluster` says so, and
 * gets the cluster's password with every key.
 * @returns a warning if that password would cross the network unencrypted
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function refuseSourceWithoutTls(source: TribNode, owner: TribNode): Promise<Message | undefined> {
  if (!owner.speaksTls) return undefined
  const advice = importMessages.useLive
  const tellsSettings = (await settingOf(source, 'port')) !== undefined
  if (tellsSettings && (await settingOf(source, 'tls-cluster')) !== 'yes') {
    throw new TribRefusal('TARGET_REFUSES', [importMessages.keysWithoutTls(source.name, advice)])
  }
  return owner.hasPassword && !source.speaksTls ? importMessages.passwordWithoutTls(source.name, advice) : undefined
}
