import type { Bytes } from '../shared/bytes.ts'

const KINDS = {
  MOVED: 'moved',
  ASK: 'ask',
  CROSSSLOT: 'crossslot',
  TRYAGAIN: 'tryagain',
  CLUSTERDOWN: 'clusterdown',
  LOADING: 'loading',
  MASTERDOWN: 'masterdown',
  'UNBLOCKED force': 'unblocked',
  BUSY: 'busy',
  'ERR max number of clients': 'maxclients',
  READONLY: 'readonly',
} as const
const CODE = new RegExp(`^(${Object.keys(KINDS).join('|')})\\b`)

/** What an error reply means for routing and retries. */
export type ErrorKind = (typeof KINDS)[keyof typeof KINDS] | 'other'

const REDIRECTS: readonly ErrorKind[] = ['moved', 'ask']
const OUTAGES: readonly ErrorKind[] = ['tryagain', 'clusterdown', 'loading', 'masterdown', 'unblocked']
const UNAVAILABLE: readonly ErrorKind[] = [...OUTAGES, 'busy', 'maxclients']
const TRANSIENT: readonly ErrorKind[] = [...REDIRECTS, ...UNAVAILABLE, 'readonly']

export function classifyError(message: Bytes): ErrorKind {
  const code = CODE.exec(message)?.[1] as keyof typeof KINDS | undefined
  return code === undefined ? 'other' : KINDS[code]
}

export function isRedirect(message: Bytes): boolean {
  return REDIRECTS.includes(classifyError(message))
}

/**
 * A failover, a restart or a slot migration keeps the node from running the command. Only these errors are retried on behalf of a user or
 * an application, who must see BUSY to send SCRIPT KILL.
 */
export function isOutage(message: Bytes): boolean {
  return OUTAGES.includes(classifyError(message))
}

/** An outage, a slow script or too many clients: the same node may answer later. */
export function isUnavailable(message: Bytes): boolean {
  return UNAVAILABLE.includes(classifyError(message))
}

/** The command may succeed later, or on another node. For our own jobs, which look up the primary again before they retry. */
export function isTransient(message: Bytes): boolean {
  return TRANSIENT.includes(classifyError(message))
}
