import { AppError } from '../shared/error.ts'
import type { Message } from '../shared/message.ts'

/** All codes with which a call can be refused. The renderer has a message for each code in the user's language. */
export const ERROR_CODES = [
  'BAD_REQUEST', // arguments do not match the schema
  'NOT_FOUND', // no such sandbox, connection or terminal
  'UNREACHABLE', // nothing answers at that address
  'NOT_A_CLUSTER', // a Redis server without cluster mode, or no Redis at all
  'WRONG_PASSWORD',
  'NO_AUTH', // a password is needed
  'PORT_IN_USE',
  'NO_FREE_PORTS',
  'ENGINE_MISSING', // redis-server or valkey-server is not in PATH
  'TIMEOUT',
  'TLS_FAILED', // no TLS, or the certificate is not valid
  'TUNNEL_FAILED', // the SSH server cannot be used
  'HOST_KEY', // the SSH server's key is not accepted yet, or has changed; the message contains its fingerprint
  'WRONG_NODE', // the node at this address is not the one the address map says
  'READ_ONLY', // the connection is read-only
  'REFUSED', // refused for the reason in `message`
  'INTERNAL',
] as const

export type ErrorCode = (typeof ERROR_CODES)[number]

/** The answer to every call. Expected failures are data, not exceptions. */
export type Result<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false
      readonly code: ErrorCode
      readonly message: Message
      readonly about?: RefusedField | undefined
    }

/** The field of a form that caused the refusal. The later ones are choices for a change of a cluster. */
export type RefusedField =
  | 'name'
  | 'port'
  | 'engine'
  | 'from'
  | 'to'
  | 'weights'
  | 'by'
  | 'replicas'
  | 'mode'
  | 'drain'
  | 'migration'
  | 'eviction'
  | 'givesUpLost'
  | 'nodes'
  | 'source'
  | 'folder'

/** Thrown by services to refuse a call. The bridge turns it into a {@link Result}. */
export class Refusal extends AppError {
  override readonly name = 'Refusal'
  readonly code: ErrorCode
  readonly about: RefusedField | undefined

  constructor(code: ErrorCode, message: Message, about?: RefusedField) {
    super(message)
    this.code = code
    this.about = about
  }
}
