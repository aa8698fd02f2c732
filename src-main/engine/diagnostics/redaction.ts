import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Config } from '../config/config.ts'

const HIDDEN = '(redacted)'

/** A request as logs may show it, with passwords and secret settings hidden (redactClientCommandArgument). */
export function redacted(args: readonly Bytes[], config: Config): readonly Bytes[] {
  switch (asciiLower(args[0]!)) {
    case 'auth':
      return args.map((arg, index) => (index === 0 ? arg : HIDDEN))
    case 'hello':
      return hiddenAfter(args, 2, new Map([['auth', 2]]))
    case 'migrate':
      return hiddenAfter(
        args,
        6,
        new Map([
          ['auth', 1],
          ['auth2', 2],
        ]),
      )
    case 'acl':
      return /^(set|get|del)user$/i.test(args[1] ?? '') ? args.map((arg, index) => (index < 2 ? arg : HIDDEN)) : args
    case 'config':
      return asciiLower(args[1]) === 'set'
        ? args.map((arg, index) =>
            index > 2 && index % 2 === 1 && config.isSensitive(args[index - 1]!) ? HIDDEN : arg,
          )
        : args
    default:
      return args
  }
}

/** Hides the arguments after each keyword. `counts` says how many. */
function hiddenAfter(args: readonly Bytes[], start: number, counts: ReadonlyMap<string, number>): readonly Bytes[] {
  const shown = [...args]
  for (let i = start; i < args.length; i++) {
    const count = counts.get(asciiLower(args[i]!)) ?? 0
    for (let j = i + 1; j <= i + count && j < args.length; j++) shown[j] = HIDDEN
    i += count
  }
  return shown
}
