import type { AnyCommand, CommandFlag, KeySpec } from './any-command.ts'

/** The flags that every request is checked for, as fields. Searching the list of flags each time would cost as much as a GET. */
export interface CommandFacts {
  readonly isWrite: boolean
  readonly isReadonly: boolean
  /** Whether its lookups count as reads: as hits and misses, with an event for a miss (lookupKeyRead). True for some writing commands, too. */
  readonly looksUp: boolean
  readonly mayReplicate: boolean
  readonly isProtected: boolean
  readonly needsNoAuth: boolean
  readonly isRefusedInMulti: boolean
  readonly servesWhileStale: boolean
  readonly servesWhileLoading: boolean
  readonly isShownToMonitors: boolean
  readonly isSlowLogged: boolean
  readonly isFast: boolean
  /** Whether it may come across any key. Each expired key it removes is a change of its own (SCAN, RANDOMKEY). */
  readonly touchesArbitraryKeys: boolean
  /** Runs immediately inside MULTI, where all other commands are queued (processCommand). */
  readonly isNeverQueued: boolean
  /** Whether it may have keys. In a cluster, they decide which node runs it. */
  readonly isRouted: boolean
  /** Whether its only key is the first argument. */
  readonly hasOneKeyFirst: boolean
  /** Whether it only reads or writes its keys, and changes nothing else on the node. */
  readonly isOfKeysOnly: boolean
}

/** Commands that write, but whose lookups count as reads. SET is one of them only with GET; without it, it looks up nothing. */
const LOOKING_UP: ReadonlySet<string> = new Set([
  'set',
  'getset',
  'getdel',
  'getex',
  'bitop',
  'copy',
  'sort',
  'sinterstore',
  'sunionstore',
  'sdiffstore',
  'zrangestore',
  'zunionstore',
  'zinterstore',
  'zdiffstore',
  'geosearchstore',
  'georadius',
  'georadiusbymember',
  'pfcount',
  'pfmerge',
  'xreadgroup',
  'xack',
  'xclaim',
  'xautoclaim',
])

const NEVER_QUEUED: ReadonlySet<string> = new Set(['exec', 'discard', 'multi', 'watch', 'quit', 'reset'])

/** The facts of a command. Pass `flags` if the request has flags of its own (CommandSpec.flagsFor). */
export function commandFacts(spec: AnyCommand, flags: readonly CommandFlag[] = spec.flags): CommandFacts {
  const has = (flag: CommandFlag): boolean => flags.includes(flag)
  const isRouted = spec.name === 'exec' || spec.keys !== undefined || spec.findKeys !== undefined
  return {
    isWrite: has('write'),
    isReadonly: has('readonly'),
    looksUp: has('readonly') || LOOKING_UP.has(spec.name),
    mayReplicate: has('may_replicate'),
    isProtected: has('protected'),
    needsNoAuth: has('no_auth'),
    isRefusedInMulti: has('no_multi'),
    servesWhileStale: has('stale'),
    servesWhileLoading: has('loading'),
    isShownToMonitors: !has('skip_monitor') && !has('admin'),
    isSlowLogged: !has('skip_slowlog'),
    isFast: has('fast'),
    touchesArbitraryKeys: has('touches_arbitrary_keys'),
    isNeverQueued: NEVER_QUEUED.has(spec.name),
    isRouted,
    hasOneKeyFirst: hasOneKeyFirst(spec),
    isOfKeysOnly: isRouted && (has('write') || has('readonly')) && !has('admin'),
  }
}

function hasOneKeyFirst({ arity, keys, findKeys }: AnyCommand): boolean {
  if (keys?.length !== 1 || findKeys !== undefined || Math.abs(arity) < 2) return false
  const [{ begin, find }] = keys as readonly [KeySpec]
  return 'index' in begin && begin.index === 1 && 'lastKey' in find && find.lastKey === 0
}
