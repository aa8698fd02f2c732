import { type Address, announcedHost } from './address.ts'
import type { Primary, Replica } from './instance.ts'
import { request } from './links.ts'
import type { Step } from './step.ts'

/**
 * Makes a server a replica of `address`, or a primary if that is undefined. It also saves its configuration and drops its clients, so that they
 * ask for the new primary. The replies don't matter: the next INFO shows the outcome (sentinelSendSlaveOf).
 * @returns false if there is no connection to send it on
 */
export function sendReplicaOf(step: Step, server: Primary | Replica, address: Address | undefined): boolean {
  if (server.link.commands === undefined) return false
  const [host, port] =
    address === undefined ? ['NO', 'ONE'] : [announcedHost(step.state.settings, address), String(address.port)]
  const transaction = [
    ['MULTI'],
    ['SLAVEOF', host, port],
    ['CONFIG', 'REWRITE'],
    ['CLIENT', 'KILL', 'TYPE', 'normal'],
    ['CLIENT', 'KILL', 'TYPE', 'pubsub'],
    ['EXEC'],
  ]
  for (const args of transaction) request(step, server, 'nothing', args)
  return true
}
