import { resolve } from 'node:path'
import { bindAddresses, isMissingAddress } from './client/bind-addresses.ts'
import type { ClientAddress, ClientPort } from './client/client-port.ts'
import type { Config } from './config/config.ts'

type WantedAddress = ClientAddress & { readonly isOptional: boolean }

/**
 * Listens on all addresses of `bind` and, if set, on `unixsocket`. Skips optional addresses that this machine doesn't have.
 * @throws the system's error in redis-server's words, with its code (EADDRINUSE, EACCES).
 */
export async function listenAsConfigured(clientPort: ClientPort, config: Config): Promise<void> {
  await listenOn(clientPort, config, wantedAddresses(config))
  const path = config.get('unixsocket')
  if (path !== '')
    await clientPort.listenLocally(
      resolve(config.get('dir'), path),
      config.integer('unixsocketperm'),
      config.integer('tcp-backlog'),
    )
}

/**
 * Moves to the current addresses of `bind`, `port` and `tls-port`. Connected clients stay (changeListenPort, changeBindAddr). If that fails, listens where it
 * did before.
 * @throws like {@link listenAsConfigured}.
 */
export async function listenAnew(clientPort: ClientPort, config: Config): Promise<void> {
  const before = clientPort.addresses
  const wanted = wantedAddresses(config)
  const left = before.filter((address) => !isIn(wanted, address))
  // On one port, addresses may overlap (0.0.0.0 and 127.0.0.1), so the old ones are closed first. An old port is only closed once the new one works.
  for (const address of left) if (wanted.some(({ port }) => port === address.port)) clientPort.stopListening(address)
  try {
    await listenOn(
      clientPort,
      config,
      wanted.filter((address) => !isIn(before, address)),
    )
  } catch (error) {
    await goBack(clientPort, config, before)
    throw error
  }
  for (const address of left) clientPort.stopListening(address)
}

/** Each address of `bind` with each of the two ports. Port 0 means none. */
function wantedAddresses(config: Config): WantedAddress[] {
  const ports = [
    { port: config.integer('port'), isTls: false },
    { port: config.integer('tls-port'), isTls: true },
  ].filter(({ port }) => port !== 0)
  return ports.flatMap((port) => bindAddresses(config.get('bind')).map((address) => ({ ...address, ...port })))
}

function isIn(list: readonly ClientAddress[], { host, port, isTls }: ClientAddress): boolean {
  return list.some((other) => other.host === host && other.port === port && other.isTls === isTls)
}

async function goBack(clientPort: ClientPort, config: Config, before: readonly ClientAddress[]): Promise<void> {
  const now = clientPort.addresses
  for (const address of now) if (!isIn(before, address)) clientPort.stopListening(address)
  for (const address of before) if (!isIn(now, address)) await clientPort.listen(address, config.integer('tcp-backlog'))
}

async function listenOn(clientPort: ClientPort, config: Config, addresses: readonly WantedAddress[]): Promise<void> {
  for (const address of addresses) {
    try {
      await clientPort.listen(address, config.integer('tcp-backlog'))
    } catch (error) {
      if (address.isOptional && isMissingAddress(error)) continue
      throw describeListenFailure(error, address)
    }
  }
}

function describeListenFailure(error: unknown, { host, port, isTls }: ClientAddress): Error {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  const reason =
    code === 'EADDRINUSE' ? 'Address already in use' : error instanceof Error ? error.message : String(error)
  const message = `Could not create server TCP listening socket ${host}:${port}: bind: ${reason}\nFailed listening on port ${port} (${isTls ? 'TLS' : 'TCP'}), aborting.`
  return Object.assign(new Error(message, { cause: error }), { code })
}
