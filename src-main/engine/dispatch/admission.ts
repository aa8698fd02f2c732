import { asciiUpper } from '../../shared/ascii.ts'
import type { Client, Transaction } from '../client/client.ts'
import { isLoopback } from '../client/loopback.ts'
import type { CommandFlag } from '../commands/any-command.ts'
import type { FoundCommand } from '../commands/found-command.ts'
import type { Config } from '../config/config.ts'
import { type DiskTrouble, diskRefusalOf } from './disk-refusal.ts'

/** The state of the node that decides whether a command may run at all, apart from where its keys live. */
export interface AdmissionRules extends DiskTrouble {
  readonly config: Config
  /** The default user has a password or is off, so clients can do next to nothing before they log in. */
  readonly asksForPassword: boolean
  readonly isReplica: boolean
  readonly isLoading: boolean
  /** The primary's data is being loaded beside our own, which is served meanwhile. */
  readonly isLoadingAside: boolean
  /** A replica whose link to its primary is down. */
  readonly isPrimaryLinkDown: boolean
  /** There are fewer good replicas than min-replicas-to-write demands. */
  readonly lacksGoodReplicas: boolean
  /** What other clients are told while a script runs past its time limit; undefined if none does. */
  readonly busyRefusal: string | undefined
}

/** Allowed while subscribed over RESP2 (processCommand). */
const ALLOWED_WHILE_SUBSCRIBED: ReadonlySet<string> = new Set([
  'ping',
  'subscribe',
  'unsubscribe',
  'psubscribe',
  'punsubscribe',
  'ssubscribe',
  'sunsubscribe',
  'quit',
  'reset',
])

/**
 * Checks what a client may ask for at all, in the order of processCommand. Returns the first refusal in Redis's words; undefined if
 * there is none. Redirects are checked next, then {@link nodeRefusalOf}: so a replica redirects a write to its primary instead of
 * answering READONLY.
 */
export function clientRefusalOf(
  rules: Pick<AdmissionRules, 'config' | 'asksForPassword'>,
  client: Client,
  found: FoundCommand,
): string | undefined {
  const { facts, fullName } = found
  if (facts.isProtected) {
    const refusal = protectedRefusal(rules.config, client, fullName)
    if (refusal !== undefined) return refusal
  }
  if (!client.isAuthenticated && rules.asksForPassword && !facts.needsNoAuth) return 'NOAUTH Authentication required.'
  if (client.transaction !== undefined && facts.isRefusedInMulti) return 'ERR Command not allowed inside a transaction'
  return undefined
}

/**
 * Whether the node's state refuses no command at all, so that {@link nodeRefusalOf} can be skipped. Commands that only read or
 * write keys don't change this.
 */
export function isUnhindered(rules: AdmissionRules): boolean {
  const { isReplica, isLoading, isLoadingAside, busyRefusal, isSaveFailing, aofWriteError, lacksGoodReplicas } = rules
  return (
    !isReplica &&
    !isLoading &&
    !isLoadingAside &&
    busyRefusal === undefined &&
    !isSaveFailing &&
    aofWriteError === undefined &&
    !lacksGoodReplicas
  )
}

/** Checks whether the node can serve a command in its current state. Returns the refusal; undefined if there is none. */
export function nodeRefusalOf(rules: AdmissionRules, client: Client, found: FoundCommand): string | undefined {
  const { spec, fullName, facts } = found
  // EXEC is judged by the commands in its queue (is_write_command, is_denystale_command and the like in processCommand).
  const queue = fullName === 'exec' ? client.transaction?.queue : undefined
  const isWrite = facts.isWrite || queue?.some((queued) => queued.flags.includes('write')) === true
  if (isWrite) {
    const refusal = writeRefusal(rules)
    if (refusal !== undefined) return refusal
  }
  // Monitoring uses PING to check whether a primary is healthy.
  if (fullName === 'ping' && !rules.isReplica) {
    const refusal = diskRefusalOf(rules)
    if (refusal !== undefined) return refusal
  }
  if (client.reply.protocol === 2 && client.subscriptionCount > 0 && !ALLOWED_WHILE_SUBSCRIBED.has(fullName)) {
    return `ERR Can't execute '${fullName}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`
  }
  if (
    rules.isReplica &&
    rules.isPrimaryLinkDown &&
    !(facts.servesWhileStale && all(queue, 'stale')) &&
    !rules.config.boolean('replica-serve-stale-data')
  ) {
    return "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."
  }
  if (
    rules.isLoading
      ? !(facts.servesWhileLoading && all(queue, 'loading'))
      : rules.isLoadingAside && spec.flags.includes('no_async_loading')
  )
    return 'LOADING Redis is loading the dataset in memory'
  if (rules.busyRefusal !== undefined && !spec.flags.includes('allow_busy')) return rules.busyRefusal
  if (client.transaction !== undefined && facts.isRefusedInMulti) return 'ERR Command not allowed inside a transaction'
  return undefined
}

/** Whether all queued commands have a flag; true without a queue. */
function all(queue: Transaction['queue'] | undefined, flag: CommandFlag): boolean {
  return queue === undefined || queue.every(({ flags }) => flags.includes(flag))
}

/** DEBUG and MODULE are refused unless the configuration allows them: `yes`, or `local` for clients on this machine (allowProtectedAction). */
function protectedRefusal(config: Config, client: Client, fullName: string): string | undefined {
  const name = fullName.startsWith('module') ? 'module' : 'debug'
  const option = `enable-${name}-command` as const
  if (config.allowsProtected(option, isLoopback(client.ip))) return undefined
  return (
    `ERR ${asciiUpper(name)} command not allowed. If the ${option} option is set to "local", you can run it from a local connection, ` +
    'otherwise you need to set this option in the configuration file, and then restart the server.'
  )
}

function writeRefusal(rules: AdmissionRules): string | undefined {
  if (rules.isReplica) {
    return rules.config.boolean('replica-read-only')
      ? "READONLY You can't write against a read only replica."
      : undefined
  }
  return diskRefusalOf(rules) ?? (rules.lacksGoodReplicas ? 'NOREPLICAS Not enough good replicas to write.' : undefined)
}
