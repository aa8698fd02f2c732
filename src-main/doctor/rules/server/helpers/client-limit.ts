import { numberAt } from '../../../fields.ts'
import type { RemedyStep } from '../../../finding.ts'
import { serverRuleMessages } from '../../../messages/server.ts'
import type { ServerSnapshot } from '../../../snapshot.ts'
import { commandAt, configSet, KEEP_SETTINGS } from './steps.ts'

export function clientLimitOf({ info, config }: ServerSnapshot): number | undefined {
  return numberAt(info, 'maxclients') ?? numberAt(config, 'maxclients')
}

/** The links of the cluster bus count against the limit too. */
export function connectionCountOf({ info }: ServerSnapshot): number {
  const fields = ['connected_clients', 'connected_slaves', 'cluster_connections']
  return fields.reduce((sum, field) => sum + (numberAt(info, field) ?? 0), 0)
}

export function makeRoomForClients(server: ServerSnapshot): RemedyStep[] {
  const limit = clientLimitOf(server)
  const wanted = limit === undefined ? '<count>' : String(2 * Math.max(limit, connectionCountOf(server)))
  return [
    { text: serverRuleMessages.raiseMaxclients, commands: configSet([server], 'maxclients', wanted) },
    KEEP_SETTINGS,
    { text: serverRuleMessages.findClients, commands: commandAt([server], 'CLIENT', 'LIST') },
  ]
}
