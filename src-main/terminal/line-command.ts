import { asciiLower } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import { splitInlineArguments } from '../shared/quoting/inline.ts'
import { textFromBytes, textFromRawBytes } from '../shared/text.ts'
import { withHiddenSecrets } from '../client/commands/hidden-secrets.ts'
import { isTarget, type Target } from './broadcast/node-roll.ts'
import { modeNamed, type OutputMode } from '../client/replies/reply-format.ts'

const SECRET_OPTIONS = [
  '--pass',
  '-a',
  '-u',
  '--from-pass',
  '--cluster-from-pass',
  '--from-sentinel-pass',
  '--sentinel-pass',
]

/** A parsed line from the prompt. */
export type LineCommand =
  | { readonly kind: 'nothing' | 'quit' | 'clear' }
  | { readonly kind: 'say'; readonly text: string }
  | { readonly kind: 'hints'; readonly shown: boolean }
  | { readonly kind: 'connect'; readonly host: string; readonly port: number }
  | { readonly kind: 'command'; readonly args: readonly Bytes[]; readonly repeat: number }
  /** A single command for several nodes, regardless of the session's target. */
  | { readonly kind: 'several'; readonly target: Target; readonly args: readonly Bytes[] }
  | { readonly kind: 'trib'; readonly args: readonly string[] }
  /** Options of redis-cli, such as `--scan --pattern 'user:*'`. */
  | { readonly kind: 'tool'; readonly args: readonly string[] }
  | { readonly kind: 'mode'; readonly mode: OutputMode }
  | { readonly kind: 'target'; readonly target: Target }

/**
 * Parses a line as redis-cli's prompt does: quotes and escapes, a repeat count before the command, `:set` preferences,
 * quit, exit, clear, connect. Source: redis-cli.c, repl. Our additions: `:masters`, `:replicas` and `:all` before a command,
 * `:set format` and `:set target`, `trib` with a subcommand, and tools such as `--scan`.
 */
export function readLineCommand(line: Bytes): LineCommand {
  const words = splitInlineArguments(line)
  if (words === undefined) return { kind: 'say', text: 'Invalid argument(s)' }
  const [first] = words
  if (first === undefined) return { kind: 'nothing' }
  const counted = words.length > 1 && /^[ \t-\r]*[+-]?\d*$/.test(first)
  const repeat = counted ? Number(first) : 1
  if (counted && !(repeat > 0 && Number.isSafeInteger(repeat)))
    return { kind: 'say', text: 'Invalid redis-cli repeat command option value.' }
  return readWords(words, counted ? words.slice(1) : words, repeat)
}

function readWords(words: readonly Bytes[], args: readonly Bytes[], repeat: number): LineCommand {
  const first = asciiLower(words[0]!)
  if (first === 'quit' || first === 'exit') return { kind: 'quit' }
  const tribAt = first === 'slotscope' ? 1 : 0
  if (/^:?trib$/i.test(words[tribAt] ?? '')) return { kind: 'trib', args: words.slice(tribAt + 1).map(textFromBytes) }
  if (first.startsWith('--')) return { kind: 'tool', args: words.map(textFromRawBytes) }
  if (first.startsWith(':')) return readSeveral(words) ?? readPreference(words)
  if (first === 'restart') return { kind: 'say', text: "Use 'restart' only in Lua debugging mode." }
  if (first === 'connect' && words.length === 3) return readConnect(words[1]!, words[2]!)
  if (first === 'clear' && words.length === 1) return { kind: 'clear' }
  return { kind: 'command', args, repeat }
}

/** Parses a command such as `:masters PING`. @returns undefined when the first word is no such target */
export function readSeveral(words: readonly Bytes[]): LineCommand | undefined {
  const target = asciiLower(/^:(\w+)$/.exec(words[0] ?? '')?.[1]) ?? ''
  if (!isTarget(target) || target === 'node') return undefined
  return words.length > 1
    ? { kind: 'several', target, args: words.slice(1) }
    : { kind: 'say', text: `Give a command after ${words[0]}, such as ${words[0]} DBSIZE` }
}

function readPreference(words: readonly Bytes[]): LineCommand {
  const [first, name, value] = words
  if (asciiLower(first!) !== ':set' || name === undefined)
    return { kind: 'say', text: `unknown redis-cli internal command '${first}'` }
  if (asciiLower(name) === 'hints') return { kind: 'hints', shown: true }
  if (asciiLower(name) === 'nohints') return { kind: 'hints', shown: false }
  if (asciiLower(name) === 'format') return readMode(value)
  if (asciiLower(name) === 'target') return readTarget(value)
  return { kind: 'say', text: `unknown redis-cli preference '${name}'` }
}

function readMode(word: Bytes | undefined): LineCommand {
  const mode = modeNamed(asciiLower(word) ?? '')
  return mode === undefined
    ? { kind: 'say', text: 'Formats are: redis-cli, json, quoted-json, raw, csv, table' }
    : { kind: 'mode', mode }
}

function readTarget(word: Bytes | undefined): LineCommand {
  const target = asciiLower(word) ?? ''
  return isTarget(target)
    ? { kind: 'target', target }
    : { kind: 'say', text: 'Targets are: node, masters, replicas, all' }
}

function readConnect(host: Bytes, digits: Bytes): LineCommand {
  const port = /^\d{1,5}$/.test(digits) ? Number(digits) : 0
  if (port < 1 || port > 65535) return { kind: 'say', text: `Invalid port '${digits}'` }
  return { kind: 'connect', host, port }
}

/** Whether a line may contain a password and must stay out of the history. */
export function isSecretLine(command: LineCommand, line: Bytes): boolean {
  if (command.kind === 'trib' || command.kind === 'tool')
    return command.args.some((word) => SECRET_OPTIONS.includes(word.split('=')[0]!))
  if (command.kind === 'command' || command.kind === 'several') return withHiddenSecrets(command.args) !== undefined
  return splitInlineArguments(line) === undefined && isSecretAttempt(line)
}

/** Checks a line that was refused for unbalanced quotes. It may still contain a password. */
function isSecretAttempt(line: Bytes): boolean {
  const command = readLineCommand(line.replace(/["']/g, ' '))
  return command.kind !== 'say' && isSecretLine(command, '')
}
