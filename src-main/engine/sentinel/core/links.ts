import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { type Connection, type Instance, type InstanceLink, primaryOf, type Request } from './instance.ts'
import type { Step } from './step.ts'

export const HELLO_CHANNEL = '__sentinel__:hello'

/** Sends a command on the connection for commands, under the name that the instance knows it by. */
export function request(step: Step, instance: Instance, about: Request['about'], args: readonly Bytes[]): void {
  const { commands } = instance.link
  if (commands !== undefined) requestOn(step, commands, instance, about, args)
}

function requestOn(
  step: Step,
  connection: Connection,
  asker: Instance,
  about: Request['about'],
  args: readonly Bytes[],
): void {
  connection.requests.push({ about, asker })
  send(step, connection, asker, args)
}

function send(step: Step, connection: Connection, instance: Instance, [name, ...rest]: readonly Bytes[]): void {
  const renamed = primaryOf(instance).renamedCommands.get(asciiLower(name!))
  step.connection({ kind: 'send', connectionId: connection.id, args: [renamed?.to ?? name!, ...rest] })
}

/** Opens the missing connections to an instance, at most once a ping period (sentinelReconnectInstance). */
export function reconnect(step: Step, instance: Instance): void {
  const { link, address } = instance
  const { nowMs, state } = step
  if (!link.isDisconnected || address.port === 0 || nowMs - link.triedMs < state.periods.ping) return
  link.triedMs = nowMs
  if (link.commands === undefined) {
    link.commands = open(step, instance, 'commands')
    ping(step, instance)
  }
  if (instance.kind !== 'sentinel' && link.pubsub === undefined) {
    link.pubsub = open(step, instance, 'pubsub')
    send(step, link.pubsub, instance, ['SUBSCRIBE', HELLO_CHANNEL])
  }
  link.isDisconnected = false
}

function open(step: Step, instance: Instance, use: Connection['use']): Connection {
  const { state } = step
  const { link, address } = instance
  const connection: Connection = {
    id: ++state.lastConnectionId,
    link,
    use,
    openedMs: step.nowMs,
    localIp: '',
    requests: [],
  }
  state.connections.set(connection.id, connection)
  // A name is resolved anew for each connection, because its server may have moved.
  const host = state.settings.resolvesHostnames ? address.hostname : address.ip
  step.connection({ kind: 'dial', connectionId: connection.id, host, port: address.port })
  const credentials = credentialsFor(step, instance)
  if (credentials.length > 0) requestOn(step, connection, instance, 'nothing', ['AUTH', ...credentials])
  const name = `sentinel-${state.myId.slice(0, 8)}-${use === 'commands' ? 'cmd' : 'pubsub'}`
  requestOn(step, connection, instance, 'nothing', ['CLIENT', 'SETNAME', name])
  return connection
}

/** Replicas have the password of their primary. Without `sentinel-pass`, all sentinels share one `requirepass` (sentinelSendAuthIfNeeded). */
function credentialsFor({ state: { settings, node } }: Step, instance: Instance): Bytes[] {
  const { authUser, authPassword } = primaryOf(instance)
  const [user, password] =
    instance.kind !== 'sentinel'
      ? [authUser, authPassword]
      : settings.sentinelPassword !== ''
        ? [settings.sentinelUser, settings.sentinelPassword]
        : ['', node.requirepass]
  if (password === '') return []
  return user === '' ? [password] : [user, password]
}

/** Pings an instance. If an earlier ping still waits for its answer, the time since that one counts. */
export function ping(step: Step, instance: Instance): void {
  const { link } = instance
  request(step, instance, 'ping', ['PING'])
  link.pingSentMs = step.nowMs
  if (link.pingWaitsSinceMs === 0) link.pingWaitsSinceMs = step.nowMs
}

export function closeConnection(step: Step, connection: Connection | undefined): void {
  if (connection === undefined) return
  step.connection({ kind: 'close', connectionId: connection.id })
  connectionLost(step, connection)
}

export function closeLink(step: Step, { commands, pubsub }: InstanceLink): void {
  closeConnection(step, commands)
  closeConnection(step, pubsub)
}

/** Forgets a connection that is closed. Nobody will answer what was asked on it. */
export function connectionLost({ state }: Step, connection: Connection): void {
  state.connections.delete(connection.id)
  connection.link[connection.use] = undefined
  connection.link.isDisconnected = true
}

/** An instance that is gone gives up its link. The last owner closes it. */
export function leaveLink(step: Step, instance: Instance): void {
  const { link } = instance
  link.owners--
  if (link.owners === 0) return closeLink(step, link)
  for (const waiting of link.commands?.requests ?? []) if (waiting.asker === instance) waiting.asker = undefined
}
