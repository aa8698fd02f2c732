import type { Message } from '../../../shared/message.ts'
import { importMessages } from '../../messages/import.ts'
import type { TribNode } from '../../trib-node.ts'
import { infoOf } from './info-of.ts'
import { mayLock } from './source-lock.ts'

/** What the switch-over will do to the source, or can't do. @throws ConnectFailure */
export async function lockWarning(source: TribNode): Promise<Message | undefined> {
  if (!(await mayLock(source))) return importMessages.willNotLock(source.name)
  const configFile = (await infoOf(source, 'server')).get('config_file') ?? ''
  return configFile === '' ? undefined : importMessages.rewritesConfig(source.name)
}
