import { type NodeAddress, formatAddress } from '../shared/address.ts'
import type { ConnectFailureReason, ServerDoubt } from './node-trouble.ts'

export type { ConnectFailureReason }

/** A node that could not be used: the reason, the address, and a message that says what to do. */
export class ConnectFailure extends Error {
  override readonly name = 'ConnectFailure'
  readonly reason: ConnectFailureReason
  readonly address: NodeAddress
  /** The cause in the system's or the server's own words ("Connection refused", "WRONGPASS …"). */
  readonly detail: string

  constructor(reason: ConnectFailureReason, address: NodeAddress, detail: string) {
    super(describeFailure(reason, address, detail))
    this.reason = reason
    this.address = address
    this.detail = detail
  }
}

/** The texts of strerror, which users know from redis-cli and redis-trib. */
const SYSTEM_TEXTS: ReadonlyMap<string, string> = new Map([
  ['ECONNREFUSED', 'Connection refused'],
  ['ECONNRESET', 'Connection reset by peer'],
  ['EHOSTUNREACH', 'No route to host'],
  ['ENETUNREACH', 'Network is unreachable'],
  ['ENOTFOUND', 'Name or service not known'],
  ['EAI_AGAIN', 'Temporary failure in name resolution'],
  ['ETIMEDOUT', 'Connection timed out'],
  ['EPIPE', 'Broken pipe'],
  ['ENOENT', 'No such file or directory'],
  ['EACCES', 'Permission denied'],
  ['EADDRNOTAVAIL', 'Cannot assign requested address'],
])

/** What OpenSSL's error codes mean for the user. */
const TLS_TEXTS: ReadonlyMap<string, string> = new Map([
  ['DEPTH_ZERO_SELF_SIGNED_CERT', 'its certificate is self-signed and not trusted here; give it, or its CA, as the CA'],
  ['SELF_SIGNED_CERT_IN_CHAIN', 'its certificate is signed by a CA that is not trusted here; give that CA'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'its certificate is signed by a CA that is not trusted here; give that CA'],
  ['UNABLE_TO_GET_ISSUER_CERT', 'its certificate is signed by a CA that is not trusted here; give that CA'],
  ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'its certificate is signed by a CA that is not trusted here; give that CA'],
  ['CERT_HAS_EXPIRED', 'its certificate has expired'],
  ['CERT_NOT_YET_VALID', 'its certificate is not valid yet; is the clock right?'],
  ['ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED', 'it asks for a client certificate'],
  ['ERR_SSL_SSL/TLS_ALERT_CERTIFICATE_REQUIRED', 'it asks for a client certificate'],
  ['ERR_SSL_TLSV1_ALERT_UNKNOWN_CA', 'it does not accept the client certificate: its CA is unknown there'],
  ['ERR_SSL_TLSV1_UNRECOGNIZED_NAME', 'it does not know this server name (SNI)'],
  ['ERR_SSL_WRONG_VERSION_NUMBER', 'it does not speak TLS; is this its plain port?'],
  ['ERR_OSSL_BAD_DECRYPT', 'the passphrase of the private key is missing or wrong'],
  ['ERR_OSSL_UNSUPPORTED', 'the private key file contains no readable private key'],
  ['ERR_OSSL_PEM_NO_START_LINE', 'the certificate file contains no certificate'],
  ['ERR_OSSL_X509_KEY_VALUES_MISMATCH', 'the private key belongs to another certificate'],
  ['ERR_SSL_PACKET_LENGTH_TOO_LONG', 'it does not speak TLS; is this its plain port?'],
])

/** Classifies an error that the socket or the decoder threw. */
export function failureOfError(error: unknown, address: NodeAddress): ConnectFailure {
  if (error instanceof ConnectFailure) return error
  if (!(error instanceof Error)) return new ConnectFailure('lost', address, String(error))
  if (error.name === 'ReplyProtocolError') return new ConnectFailure('not-redis', address, error.message)
  const code = 'code' in error && typeof error.code === 'string' ? error.code : ''
  const detail = systemText(error)
  if (code === 'ETIMEDOUT') return new ConnectFailure('timeout', address, detail)
  if (/^ERR_(TLS|SSL|OSSL)/.test(code) || code.includes('CERT') || code.startsWith('UNABLE_TO_') || code === 'EPROTO')
    return new ConnectFailure('tls', address, `TLS: ${TLS_TEXTS.get(code) ?? detail}`)
  if (code === 'ECONNRESET' || code === 'EPIPE') return new ConnectFailure('lost', address, detail)
  return new ConnectFailure('unreachable', address, detail)
}

export function failureOfDoubt(doubt: ServerDoubt, address: NodeAddress): ConnectFailure {
  const detail =
    doubt === 'other'
      ? 'this address leads to another server than the one that is meant'
      : 'it can’t be checked whether this address leads to the server that is meant'
  return new ConnectFailure(doubt === 'other' ? 'wrong-server' : 'unproven-server', address, detail)
}

export function foreignFailure(address: NodeAddress): ConnectFailure {
  return new ConnectFailure('foreign', address, 'not asked, as it is another machine than the one you connected to')
}

/** For an error reply after which the connection is of no use. */
export function refusalFailure(message: string, address: NodeAddress): ConnectFailure {
  return failureOfReply(message, address) ?? new ConnectFailure('refused', address, message)
}

/** @returns undefined if the step fails because a node can't be used */
export async function unlessLost<T>(step: Promise<T> | undefined): Promise<T | undefined> {
  try {
    return await step
  } catch (error) {
    if (error instanceof ConnectFailure) return undefined
    throw error
  }
}

/** Classifies an error reply. @returns undefined when the error is about the command, not the connection */
export function failureOfReply(message: string, address: NodeAddress): ConnectFailure | undefined {
  if (message.startsWith('NOAUTH')) return new ConnectFailure('no-auth', address, message)
  if (message.startsWith('WRONGPASS') || message.startsWith('ERR invalid password'))
    return new ConnectFailure('wrong-password', address, message)
  if (/^ERR (Client sent AUTH, but no password is set|AUTH <password> called without any password)/.test(message))
    return new ConnectFailure('wrong-password', address, message)
  if (message.startsWith('NOPERM')) return new ConnectFailure('no-permission', address, message)
  if (message.startsWith('ERR This instance has cluster support disabled'))
    return new ConnectFailure('not-a-cluster', address, message)
  if (message.startsWith('DENIED')) return new ConnectFailure('refused', address, message)
  return undefined
}

function describeFailure(reason: ConnectFailureReason, address: NodeAddress, detail: string): string {
  const at = formatAddress(address)
  switch (reason) {
    case 'unreachable':
      return `No server answers at ${at} (${detail}). Check the host and the port, and that the server is running.`
    case 'timeout':
      return `${at} did not answer in time (${detail}). Check the address, firewalls, and that the server is not blocked.`
    case 'not-a-cluster':
      return `${at} is a Redis server without cluster mode. Start it with "cluster-enabled yes", or give a node of a cluster.`
    case 'not-redis':
      return `${at} does not speak the Redis protocol (${detail}). Check the port; a TLS port needs TLS.`
    case 'no-auth':
      return `${at} asks for a password. Give one.`
    case 'wrong-password':
      return `${at} did not accept the user name or password (${detail}).`
    case 'no-permission':
      return `The user may not do this on ${at} (${detail}). Ask for the permission or use another user.`
    case 'lost':
      return `The connection to ${at} was lost (${detail}).`
    case 'refused':
      return `${at} refused the connection (${detail}).`
    case 'tls':
      return `No TLS connection to ${at}: ${detail.replace(/^TLS: /, '')}.`
    case 'tunnel':
      return `The SSH tunnel through ${at} failed: ${detail}.`
    case 'host-key':
      return detail.includes('expected')
        ? `The SSH server ${at} shows another key than before: ${detail}. Somebody may be intercepting the connection. Go on only if you know why the key changed.`
        : `The SSH server ${at} is not known yet. Its key is ${detail}; accept it if it is the right one.`
    case 'wrong-node':
      return `Another node than expected answers at ${at} (${detail}). Check the address map: two clusters must not be mixed.`
    case 'wrong-server':
      return `From here, ${at} leads to another server than the one that the replica or sentinel means. Connect to that server directly, or map its address.`
    case 'unproven-server':
      return `It can’t be checked whether ${at} leads from here to the server that the replica or sentinel means. Connect to that server directly.`
    case 'foreign':
      return `${at} is another machine than the one you connected to, so it was not asked: the server that named it may be hostile. Trust the addresses the cluster announces, or map them.`
  }
}

/** An error of a socket or a file in the words of strerror. */
export function systemText({ code = '', message }: NodeJS.ErrnoException): string {
  return SYSTEM_TEXTS.get(code) ?? message
}
