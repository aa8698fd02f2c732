import { asciiLower } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import { isOutage } from './classify-error.ts'
import { parseRedirect, type Redirect } from './redirect.ts'

/** As in ioredis. While a new configuration spreads, nodes can send a command to each other for a moment. */
export const MAX_REDIRECTS = 16

const SCRIPT_COMMANDS = new Set(['eval', 'evalsha', 'eval_ro', 'evalsha_ro', 'fcall', 'fcall_ro'])
/** The outages in the servers' own words. A script that a replica refuses gets MOVED, not MASTERDOWN. */
const OUTAGE_BEFORE_SCRIPT =
  /^(TRYAGAIN Multiple keys|CLUSTERDOWN (The cluster is down|Hash slot not served)|LOADING \w+ is loading)(?!.* script: )/

export interface Attempt {
  /** The host that answered, which a redirect may leave out. */
  readonly host: string
  /** Only for scripts and functions: the slot of their keys. */
  readonly script?: { readonly slot: number | 'mixed' | undefined } | undefined
}

export type NextHop = Redirect | { readonly kind: 'retry' }

export function isScript(commandName: Bytes): boolean {
  return SCRIPT_COMMANDS.has(asciiLower(commandName))
}

/**
 * Where a command goes after an error reply. A script can return any error after it has written, so it is sent again only after one that
 * a node gives before it starts the script.
 * @returns undefined if the error is the final reply
 */
export function nextHop(error: Bytes, { host, script }: Attempt): NextHop | undefined {
  const redirect = parseRedirect(error, host)
  if (redirect !== undefined) return script === undefined || script.slot === redirect.slot ? redirect : undefined
  return (script === undefined ? isOutage(error) : OUTAGE_BEFORE_SCRIPT.test(error)) ? { kind: 'retry' } : undefined
}
