import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { AnyCommand, KeySpecFlag } from '../commands/any-command.ts'
import { hasKeys, type KeyAccess, keyAccessesIfWhole } from '../commands/key-access.ts'
import { CHANNEL_USES } from './channel-uses.ts'
import { type ChannelPattern, READ_KEYS, type Selector, WRITE_KEYS } from './selector.ts'
import type { User } from './user.ts'

/** Why a request is refused, and the index of the argument responsible. */
export interface Denial {
  readonly reason: 'command' | 'key' | 'channel'
  readonly at: number
}

/** If several selectors refuse a request, the refusal that got furthest is reported: keys are checked after the command, then channels. */
const WEIGHT = { command: 0, key: 1, channel: 2 } as const

/**
 * Why a user may not run a request; undefined if one of the user's selectors allows all of it (ACLCheckAllUserCommandPerm).
 * Commands from the primary's replication stream have no user and are always allowed.
 */
export function denialOf(user: User | undefined, spec: AnyCommand, args: readonly Bytes[]): Denial | undefined {
  if (user === undefined || user.selectors[0].allowsAll) return undefined
  const request = new CheckedRequest(spec, args)
  let relevant: Denial = { reason: 'command', at: 0 }
  for (const selector of user.selectors) {
    const denial = request.denialBy(selector)
    if (denial === undefined) return undefined
    const isFurther = WEIGHT[denial.reason] - WEIGHT[relevant.reason] || denial.at - relevant.at
    if (isFurther > 0) relevant = denial
  }
  return relevant
}

/**
 * Whether a user may run a request and read every key, both by the same selector. SORT needs that for BY and GET
 * (ACLUserCheckCmdWithUnrestrictedKeyAccess).
 */
export function mayReadAllKeys(user: User | undefined, spec: AnyCommand, args: readonly Bytes[]): boolean {
  if (user === undefined || user.selectors[0].allowsAll) return true
  const request = new CheckedRequest(spec, args)
  return user.selectors.some((selector) => request.denialBy(selector) === undefined && readsAllKeys(selector))
}

/** Whether a channel, or a pattern of channels, is allowed (ACLCheckChannelAgainstList). A pattern must be allowed literally. */
export function allowsChannel(allowed: readonly ChannelPattern[], channel: Bytes, isPattern: boolean): boolean {
  return allowed.some(({ text, glob }) => (isPattern ? text === channel : glob.matches(channel)))
}

function readsAllKeys({ allKeys, keyPatterns }: Selector): boolean {
  return allKeys || keyPatterns.some(({ text, access }) => text === '*' && (access & READ_KEYS) !== 0)
}

/** A request that is checked against one selector after another. Finds its keys only once. */
class CheckedRequest {
  private readonly spec: AnyCommand
  private readonly args: readonly Bytes[]
  private accesses: readonly KeyAccess[] | undefined

  constructor(spec: AnyCommand, args: readonly Bytes[]) {
    this.spec = spec
    this.args = args
  }

  denialBy(selector: Selector): Denial | undefined {
    if (!this.mayRun(selector)) return { reason: 'command', at: 0 }
    return this.keyDenial(selector) ?? this.channelDenial(selector)
  }

  private mayRun(selector: Selector): boolean {
    const { spec, args } = this
    if (selector.allCommands || selector.allowed.has(spec) || spec.flags.includes('no_auth')) return true
    const word = asciiLower(args[1])
    return (
      word !== undefined && selector.firstArguments.get(spec)?.some((allowed) => asciiLower(allowed) === word) === true
    )
  }

  private keyDenial(selector: Selector): Denial | undefined {
    if (selector.allKeys || !hasKeys(this.spec)) return undefined
    this.accesses ??= keyAccessesIfWhole(this.spec, this.args)
    const denied = this.accesses.find(({ index, flags }) => !allowsKey(selector, this.args[index]!, accessOf(flags)))
    return denied && { reason: 'key', at: denied.index }
  }

  private channelDenial(selector: Selector): Denial | undefined {
    const use = selector.allChannels ? undefined : CHANNEL_USES.get(this.spec.name)
    if (use === undefined) return undefined
    const end = use.isList ? this.args.length : use.first + 1
    for (let at = use.first; at < end; at++) {
      if (!allowsChannel(selector.channelPatterns, this.args[at]!, use.isPattern)) return { reason: 'channel', at }
    }
    return undefined
  }
}

/** In Redis, not even `*` matches the empty key (util.c, stringmatchlen). */
function allowsKey({ keyPatterns }: Selector, key: Bytes, access: number): boolean {
  return keyPatterns.some(
    (pattern) => (pattern.access & access) === access && (key === '' ? pattern.text === '' : pattern.glob.matches(key)),
  )
}

/** Whether a command reads or writes a key's value, by the key's flags. EXISTS and TYPE do neither (ACLSelectorCheckKey). */
function accessOf(flags: readonly KeySpecFlag[]): number {
  const isWritten = flags.includes('insert') || flags.includes('delete') || flags.includes('update')
  return (flags.includes('access') ? READ_KEYS : 0) | (isWritten ? WRITE_KEYS : 0)
}
