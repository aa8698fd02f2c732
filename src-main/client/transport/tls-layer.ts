import { isIP } from 'node:net'
import { connect, type TLSSocket } from 'node:tls'
import { ConnectFailure, failureOfError } from '../connect-failure.ts'
import type { TlsSettings } from '../credentials.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { clientMessages } from '../messages.ts'
import { opened, type NodeStream } from './node-stream.ts'
import { tlsContext } from './tls-context.ts'

/**
 * Starts TLS on an open stream. The certificate must match the `servername` in the settings, or else the dialled host. IP addresses are
 * not sent as SNI, which carries names only (RFC 6066), but are still checked against the certificate.
 * @throws ConnectFailure with reason `tls`
 */
export async function secured(
  stream: NodeStream,
  address: NodeAddress,
  settings: TlsSettings,
  timeoutMs: number,
): Promise<TLSSocket> {
  const { host } = address
  const named = isIP(host) === 0 && !host.startsWith('/') ? { servername: host } : {}
  try {
    const { servername, rejectUnauthorized } = settings
    const socket = connect({
      socket: stream,
      host,
      ...named,
      ...(servername === undefined ? {} : { servername }),
      rejectUnauthorized,
      secureContext: tlsContext(settings),
    })
    return await opened(socket, 'secureConnect', address, timeoutMs)
  } catch (error) {
    stream.destroy()
    throw tlsFailure(error, address)
  }
}

/** Once the stream is open, every failure except a timeout is a TLS failure. */
function tlsFailure(error: unknown, address: NodeAddress): unknown {
  if (!(error instanceof Error)) return error
  if (error instanceof ConnectFailure && (error.reason === 'timeout' || error.reason === 'tls')) return error
  const { reason, detail } = failureOfError(error, address)
  return new ConnectFailure('tls', address, reason === 'tls' ? detail : clientMessages.tls(detail))
}
