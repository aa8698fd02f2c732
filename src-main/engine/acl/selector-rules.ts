import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { CommandCatalogue } from './command-catalogue.ts'
import { AclRuleError } from './rule-error.ts'
import { READ_KEYS, type Selector, WRITE_KEYS } from './selector.ts'

/** Whether a name or pattern contains a character that separates rules in a file. Such texts are refused. */
export function hasSpaces(text: Bytes): boolean {
  return /[ \t-\r\0]/.test(text)
}

/**
 * Applies one rule about commands, keys or channels: `+get`, `-@admin`, `%R~a*`, `&news`, `allkeys`… (ACLSetSelector).
 * @throws AclRuleError if the rule is invalid; the selector is then unchanged.
 */
export function applySelectorRule(selector: Selector, rule: Bytes, commands: CommandCatalogue): void {
  const word = WHOLE_RULES.get(asciiLower(rule))
  if (word !== undefined) return word(selector, commands)
  switch (rule[0]) {
    case '~':
    case '%':
      return addKeys(selector, rule)
    case '&':
      return addChannels(selector, rule.slice(1))
    case '+':
    case '-':
      changeCommands(selector, rule, commands)
      return selector.noteCommandRule(rule)
    default:
      throw new AclRuleError('syntax')
  }
}

const allowKeys = (selector: Selector): void => void Object.assign(selector, { allKeys: true, keyPatterns: [] })
const allowChannels = (selector: Selector): void =>
  void Object.assign(selector, { allChannels: true, channelPatterns: [] })
const allowCommands = (selector: Selector, commands: CommandCatalogue): void => selector.allowEverything(commands.all)
const forbidCommands = (selector: Selector): void => selector.forbidEverything()

const WHOLE_RULES: ReadonlyMap<string, (selector: Selector, commands: CommandCatalogue) => void> = new Map([
  ['allkeys', allowKeys],
  ['~*', allowKeys],
  ['resetkeys', (selector) => void Object.assign(selector, { allKeys: false, keyPatterns: [] })],
  ['allchannels', allowChannels],
  ['&*', allowChannels],
  ['resetchannels', (selector) => void Object.assign(selector, { allChannels: false, channelPatterns: [] })],
  ['allcommands', allowCommands],
  ['+@all', allowCommands],
  ['nocommands', forbidCommands],
  ['-@all', forbidCommands],
])

const ACCESS = new Map([
  ['', 0],
  ['r', READ_KEYS],
  ['w', WRITE_KEYS],
  ['rw', READ_KEYS | WRITE_KEYS],
  ['wr', READ_KEYS | WRITE_KEYS],
])

function addKeys(selector: Selector, rule: Bytes): void {
  if (selector.allKeys) throw new AclRuleError('all-keys')
  const tilde = rule.indexOf('~')
  const access =
    rule[0] === '~' ? READ_KEYS | WRITE_KEYS : ACCESS.get(asciiLower(rule.slice(1, tilde === -1 ? undefined : tilde)))
  const pattern = tilde === -1 ? '' : rule.slice(tilde + 1)
  if (!access || hasSpaces(pattern)) throw new AclRuleError('syntax')
  selector.addKeyPattern(pattern, access)
}

function addChannels(selector: Selector, pattern: Bytes): void {
  if (selector.allChannels) throw new AclRuleError('all-channels')
  if (hasSpaces(pattern)) throw new AclRuleError('syntax')
  selector.addChannelPattern(pattern)
}

function changeCommands(selector: Selector, rule: Bytes, commands: CommandCatalogue): void {
  const isAllowed = rule[0] === '+'
  if (rule[1] === '@') {
    const inCategory = commands.inCategory(rule.slice(2))
    if (inCategory === undefined) throw new AclRuleError('unknown-command')
    for (const spec of inCategory) selector.change(spec, isAllowed)
    return
  }
  const name = rule.slice(1)
  const bar = name.lastIndexOf('|')
  if (isAllowed && bar !== -1) return allowPart(selector, name.slice(0, bar), name.slice(bar + 1), commands)
  const spec = commands.find(name)
  if (spec === undefined) throw new AclRuleError('unknown-command')
  selector.change(spec, isAllowed)
}

/** `+config|get` allows a subcommand. For a command without subcommands, `+select|0` allows it with that first argument only. */
function allowPart(selector: Selector, name: Bytes, part: Bytes, commands: CommandCatalogue): void {
  const spec = commands.find(name)
  if (spec === undefined) throw new AclRuleError('unknown-command')
  if (commands.isSubcommand(spec)) throw new AclRuleError('subcommand-argument')
  // A blank would turn the rule into two when it is written down.
  if (part === '' || hasSpaces(part)) throw new AclRuleError('syntax')
  if (spec.subcommands === undefined) return selector.allowFirstArgument(spec, part)
  const sub = commands.find(`${name}|${part}`)
  if (sub === undefined) throw new AclRuleError('unknown-command')
  selector.change(sub, true)
}
