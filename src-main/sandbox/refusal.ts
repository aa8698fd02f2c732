import { errorText, AppError } from '../shared/error.ts'
import type { Message } from '../shared/message.ts'

/** Why a sandbox refused a request or gave up. */
export type SandboxRefusalCode =
  | 'BAD_OPTIONS' // the mode can't do what the options ask for
  | 'NAME_TAKEN' // a sandbox of that name is running
  | 'PORT_IN_USE'
  | 'NO_FREE_PORTS'
  | 'ENGINE_MISSING' // redis-server or valkey-server is not on PATH
  | 'NODE_FAILED' // a node did not start, or died while the cluster was being formed
  | 'TIMEOUT' // the nodes did not agree in time
  | 'CANCELLED' // stopped while it was starting
  | 'NOT_FOUND' // no such node in this sandbox
  | 'UNSUPPORTED' // the engine cannot do this to a node, or not in its present state

/** A refusal with its reason in words. Everything in this folder that fails throws one. */
export class SandboxRefusal extends AppError {
  override readonly name = 'SandboxRefusal'
  readonly code: SandboxRefusalCode

  constructor(code: SandboxRefusalCode, message: Message) {
    super(message)
    this.code = code
  }
}

/** Any failure as a refusal. Errors that are not refusals count as NODE_FAILED. */
export function asRefusal(failure: unknown): SandboxRefusal {
  if (failure instanceof SandboxRefusal) return failure
  return new SandboxRefusal('NODE_FAILED', errorText(failure))
}
