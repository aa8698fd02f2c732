import { asciiTrim } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { type KeyPattern, READ_KEYS, type Selector, WRITE_KEYS } from './selector.ts'
import type { User } from './user.ts'

/** The rules that recreate a user, without its name, as ACL LIST, ACL files and CONFIG REWRITE show them (ACLDescribeUser). */
export function describeUser(user: User): Bytes {
  const [root, ...others] = user.selectors
  const passwords = [...user.passwordHashes].map((hash) => `#${hash}`)
  const selectors = others.map((selector) => `(${describeSelector(selector)})`)
  return [...userFlags(user), ...passwords, describeSelector(root), ...selectors].join(' ')
}

/** `user NAME rules…`, a line of an ACL file. */
export function userLine(user: User): Bytes {
  return `user ${user.name} ${describeUser(user)}`
}

/** The flags in ACL GETUSER. They are also valid rules. */
export function userFlags({ isEnabled, needsNoPassword, payloadChecking }: User): Bytes[] {
  const flags = [isEnabled ? 'on' : 'off']
  if (needsNoPassword) flags.push('nopass')
  flags.push(payloadChecking === 'skip' ? 'skip-sanitize-payload' : 'sanitize-payload')
  return flags
}

export function describeKeys({ allKeys, keyPatterns }: Selector): Bytes {
  return allKeys ? '~*' : keyPatterns.map((pattern) => `${keyPrefix(pattern)}${pattern.text}`).join(' ')
}

export function describeChannels({ allChannels, channelPatterns }: Selector): Bytes {
  return allChannels ? '&*' : channelPatterns.map(({ text }) => `&${text}`).join(' ')
}

function keyPrefix({ access }: KeyPattern): string {
  if (access === READ_KEYS) return '%R~'
  return access === WRITE_KEYS ? '%W~' : '~'
}

function describeSelector(selector: Selector): Bytes {
  const channels = selector.allChannels ? '&*' : asciiTrim(`resetchannels ${describeChannels(selector)}`)
  return [describeKeys(selector), channels, describeCommands(selector)].filter((part) => part !== '').join(' ')
}

/** The rules that recreate a selector's set of commands: `+@all` or `-@all`, and those that came after it (ACLDescribeSelectorCommandRules). */
export function describeCommands({ allowsFutureCommands, commandRules }: Selector): Bytes {
  return [allowsFutureCommands ? '+@all' : '-@all', ...commandRules].join(' ')
}
