import { ConnectFailure } from '../client/connect-failure.ts'
import type { Bytes } from '../shared/bytes.ts'
import { english } from '../shared/message.ts'
import { bytesFromText } from '../shared/text.ts'

/** A connection failure, worded as in redis-cli. Source: redis-cli.c, cliConnect and cliPrintContextError. */
export function connectFailureLine(error: unknown): Bytes {
  if (!(error instanceof ConnectFailure)) throw error
  return bytesFromText(connectFailureText(error))
}

export function connectFailureText(error: ConnectFailure): string {
  const { host, port } = error.address
  const detail = english(error.detail)
  switch (error.reason) {
    case 'lost':
      return `Error: ${detail}`
    case 'host-key':
      return error.message
    case 'not-redis':
      return `Error: Protocol error, ${detail}`
    case 'no-auth':
    case 'wrong-password':
      return `AUTH failed: ${detail}`
    case 'refused':
    case 'no-permission':
    case 'not-a-cluster':
      return `Error: ${detail}`
    default:
      return `Could not connect to Redis at ${host.startsWith('/') ? host : `${host}:${port}`}: ${detail}`
  }
}
