import type { Bytes } from '../../shared/bytes.ts'

/** The flags of COMMAND INFO, with Redis's names (commands.c, server.h CMD_*). */
export type CommandFlag =
  | 'write'
  | 'readonly'
  | 'denyoom'
  | 'admin'
  | 'pubsub'
  | 'noscript'
  | 'blocking'
  | 'loading'
  | 'stale'
  | 'skip_monitor'
  | 'skip_slowlog'
  | 'asking'
  | 'fast'
  | 'no_auth'
  | 'may_replicate'
  | 'no_mandatory_keys'
  | 'no_async_loading'
  | 'no_multi'
  | 'movablekeys'
  | 'allow_busy'
  | 'protected'
  | 'touches_arbitrary_keys'

export type AclCategory =
  | 'keyspace'
  | 'read'
  | 'write'
  | 'set'
  | 'sortedset'
  | 'list'
  | 'hash'
  | 'string'
  | 'bitmap'
  | 'hyperloglog'
  | 'geo'
  | 'stream'
  | 'pubsub'
  | 'admin'
  | 'fast'
  | 'slow'
  | 'blocking'
  | 'dangerous'
  | 'connection'
  | 'transaction'
  | 'scripting'

/** Hints for clients that distribute commands over a cluster (Redis documentation, Command tips). */
export type CommandTip =
  | 'nondeterministic_output'
  | 'nondeterministic_output_order'
  | `request_policy:${'all_nodes' | 'all_shards' | 'multi_shard' | 'special'}`
  | `response_policy:${'one_succeeded' | 'all_succeeded' | 'agg_logical_and' | 'agg_min' | 'agg_sum' | 'special'}`

export type KeySpecFlag =
  'RO' | 'RW' | 'OW' | 'RM' | 'access' | 'update' | 'insert' | 'delete' | 'not_key' | 'incomplete' | 'variable_flags'

/** Where the keys are among the arguments (Redis documentation, Command key specifications). */
export interface KeySpec {
  /** For readers: the reason for the flags. */
  readonly notes?: string
  readonly flags: readonly KeySpecFlag[]
  readonly begin:
    { readonly index: number } | { readonly keyword: string; readonly startFrom: number } | { readonly unknown: true }
  readonly find:
    | { readonly lastKey: number; readonly step: number; readonly limit: number }
    | { readonly keyNumIndex: number; readonly firstKey: number; readonly step: number }
    | { readonly unknown: true }
}

/** The documentation of a command for COMMAND DOCS, hints and completion. */
export interface CommandDoc {
  readonly summary: string
  readonly since: string
  readonly group: string
  readonly complexity?: string
  /** The arguments as in Redis's documentation, `key value [NX | XX] [EX seconds | PX milliseconds]`, with notes in braces (see parseSyntax). */
  readonly syntax: string
  /** Not meant for users, but for replication, tests and the like. */
  readonly isSystemCommand?: true
  readonly deprecated?: { readonly since: string; readonly replacedBy: string }
  /** Changes since the command was introduced. */
  readonly history?: readonly (readonly [since: string, change: string])[]
}

/**
 * A command or subcommand, with everything that dispatch, redirection, ACL, COMMAND and help need to know about it.
 * Each has a file of its own, and nothing in it is repeated elsewhere. `Context` is what it runs in. Only dispatch has to know that: whoever
 * takes an AnyCommand can read it, but not run it.
 */
export interface AnyCommand<Context = never> {
  /** In lower case, as COMMAND lists it. For a subcommand, only its own word. */
  readonly name: string
  /** The exact number of arguments, including the name(s). If negative, the minimum. */
  readonly arity: number
  readonly flags: readonly CommandFlag[]
  /** Categories in addition to those that the flags imply (read, write, admin+dangerous, pubsub, fast/slow, blocking). */
  readonly acl: readonly AclCategory[]
  readonly tips?: readonly CommandTip[]
  readonly keys?: readonly KeySpec[]
  /** Returns the indexes of the keys among `args`, if no key spec can describe them. Throws ReplyError if the command is malformed. */
  readonly findKeys?: (args: readonly Bytes[]) => number[]
  /** Returns the flags of a single request, which replace `flags`: those of the script that it runs. */
  readonly flagsFor?: (ctx: Context, args: readonly Bytes[]) => readonly CommandFlag[]
  readonly doc: CommandDoc
  readonly subcommands?: readonly AnyCommand<Context>[]
  /** Runs the command. `args` is the whole request, starting with the command's name. Missing if there are only subcommands. */
  readonly run?: (ctx: Context, args: readonly Bytes[]) => void
}
