import type { Message } from '../../shared/message.ts'
import { switchoverMessages } from '../messages/switchover.ts'
import { settingOf } from '../node-settings.ts'
import type { TribNode } from '../trib-node.ts'

/** No command pauses a replica in a cluster or under sentinels, but it cannot sync as a user that does not exist. */
export const NO_USER = 'no-sync'

/** @returns how to undo it @throws TribRefusal, ConnectFailure */
export async function pauseSync(node: TribNode): Promise<Message> {
  const former: [string, string][] = [['masteruser', (await settingOf(node, 'masteruser')) ?? '']]
  // Without a password, a replica does not log in at all.
  if ((await settingOf(node, 'masterauth')) === '') former.push(['masterauth', ''])
  await node.run(...former.map(([name]) => ['CONFIG', 'SET', name, NO_USER]))
  const restore = former.map(([name, value]) => `CONFIG SET ${name} ${JSON.stringify(value)}`)
  return switchoverMessages.syncPaused(node.name, restore.join(', '))
}
