import { asciiLower } from '../../shared/ascii.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { slotsOf } from '../../shared/slots.ts'
import { anyOf } from '../../shared/text-patterns.ts'
import type { Bytes } from '../../shared/bytes.ts'

/*
 * Redis 8.2 and later send replicas some writes with options that 8.0 doesn't know. Those that can be said without them are rewritten here.
 * Any other fails, and the replica then asks for all data again.
 */

type Rewrite = (args: readonly Bytes[]) => readonly Bytes[]

const SET_CONDITION = /^(ifeq|ifne|ifdeq|ifdne)$/i

const XADD_OPTIONS = /^(?:(?:nomkstream|(?:maxlen|minid)(?: [=~])? [\d-]+|limit \d+)(?: |$))*$/
const COUNTS = /^(incr|decr)(by)?$/
const OTHER_DATA = anyOf(
  /^(WRONGTYPE|NOGROUP|BUSYGROUP|BUSYKEY|INVALIDOBJ) /,
  /^ERR (no such key|index out of range|hash value is not|increment or decrement would|resulting score is not)/,
  /^ERR (The ID specified in X(ADD|SETID) is|The XGROUP subcommand requires the key)/,
)

const NOT_UNDERSTOOD = anyOf(
  /^ERR (syntax error|[Uu]n(known|supported|recognized) |wrong number of|Mandatory argument|invalid number of fields)/,
  /^ERR (Invalid stream ID|min or max |(weight )?value is not a (valid )?float|invalid (longitude|expire time))/,
  /^ERR (Bad data format|DUMP payload|Error (compiling|registering) function|Engine )/,
)

const REWRITES: ReadonlyMap<string, Rewrite> = new Map<string, Rewrite>([
  ['set', withoutCondition],
  ['hsetex', (args) => withOptionsFirst(args, 2)],
  ['hpexpireat', (args) => withOptionsFirst(args, 1)],
  ['xadd', addedWithoutKeepref],
  ['xtrim', (args) => args.filter((arg, at) => at < 2 || asciiLower(arg) !== 'keepref')],
  ['xdelex', asXdel],
  ['delex', (args) => (args.length === 2 ? ['DEL', args[1]!] : args)],
])

/** A command of the primary's stream in a form with the same effect that this node can run; the command itself if there is none. */
export function inKnownForm(args: readonly Bytes[]): readonly Bytes[] {
  return args.length === 3 ? args : (REWRITES.get(asciiLower(args[0]!))?.(args) ?? args)
}

/** With `TRIMSLOTS RANGES n first last…`, Redis drops the keys of slots that have left. @returns undefined for any other command */
export function trimmedSlots(args: readonly Bytes[]): number[] | undefined {
  if (args[0]!.length !== 'trimslots'.length || asciiLower(args.slice(0, 2).join(' ')) !== 'trimslots ranges')
    return undefined
  const ends = args.slice(3).map(Number)
  if (
    ends.length !== 2 * Number(args[2]) ||
    !ends.every((slot) => Number.isInteger(slot) && slot >= 0 && slot < SLOT_COUNT)
  )
    return undefined
  return slotsOf(ends.flatMap((first, at) => (at % 2 === 0 ? [[first, ends[at + 1]!] as const] : [])))
}

/** Whether an error can only mean that a key holds something else than at the primary. Any other may mean an option that is not known here. */
export function comesFromOtherData(name: string, problem: string): boolean {
  return OTHER_DATA.test(problem) || (COUNTS.test(name) && problem.startsWith('ERR value is not an integer'))
}

/** Whether an error means that this node doesn't know an option or a format. A write that it has accepted before never gets one. */
export function isNotUnderstood(problem: string): boolean {
  return NOT_UNDERSTOOD.test(problem)
}

/** KEEPREF is what 8.0 always does. It may stand anywhere among the options, but after the id the same word is a field. */
function addedWithoutKeepref(args: readonly Bytes[]): readonly Bytes[] {
  const at = args.findIndex((arg, index) => index > 1 && asciiLower(arg) === 'keepref')
  const before = asciiLower(args.slice(2, at).join(' '))
  return at !== -1 && XADD_OPTIONS.test(before) ? args.toSpliced(at, 1) : args
}

/** The primary only sends a SET whose condition was met. */
function withoutCondition(args: readonly Bytes[]): readonly Bytes[] {
  const at = args.findIndex((arg, index) => index > 2 && SET_CONDITION.test(arg))
  return at === -1 ? args : args.toSpliced(at, 2)
}

/** Moves options that follow the fields in front of FIELDS. */
function withOptionsFirst(args: readonly Bytes[], perField: 1 | 2): readonly Bytes[] {
  const start = args.findIndex((arg, index) => index > 1 && asciiLower(arg) === 'fields')
  const end = start + 2 + Number(args[start + 1]) * perField
  return start !== -1 && end < args.length
    ? [...args.slice(0, start), ...args.slice(end), ...args.slice(start, end)]
    : args
}

/** Without DELREF or ACKED, XDELEX is XDEL. */
function asXdel(args: readonly Bytes[]): readonly Bytes[] {
  const [word, count, ...ids] = args.slice(2).filter((arg) => asciiLower(arg) !== 'keepref')
  return asciiLower(word) === 'ids' && ids.length === Number(count) ? ['XDEL', args[1]!, ...ids] : args
}
