import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'

const HIDDEN = '(hidden)'
/** Matches settings that hold a password, or the name of the user who has it. Modules have such settings too. */
const SECRET_SETTING = /pass|auth(?!-clients)|user$/i

/**
 * A command with its passwords hidden, as traces and logs may show it. @returns undefined if it has none, and may go into a history as it is.
 * Source: valkey-cli.c, isSensitiveCommand.
 */
export function withHiddenSecrets(args: readonly Bytes[]): readonly Bytes[] | undefined {
  const [name, second] = [asciiLower(args[0]), asciiLower(args[1])]
  if (name === 'auth') return [args[0]!, HIDDEN]
  if (name === 'acl' && second === 'setuser') return [...args.slice(0, 3), HIDDEN]
  if (name === 'config' && second === 'set') return hideAfter(args, 2, secretsAfterSetting)
  if (name === 'sentinel' && (second === 'set' || (second === 'config' && asciiLower(args[2]) === 'set')))
    return hideAfter(args, 3, secretsAfterSetting)
  if (name === 'hello') return hideAfter(args, 1, (word) => (asciiLower(word) === 'auth' ? 2 : 0))
  return name === 'migrate' ? hideAfter(args, 6, secretsAfterMigrateOption) : undefined
}

function secretsAfterSetting(word: Bytes): number {
  return SECRET_SETTING.test(word) ? 1 : 0
}

/** What follows KEYS are keys, even if one is called "auth". */
function secretsAfterMigrateOption(word: Bytes): number | undefined {
  const option = asciiLower(word)
  if (option === 'keys') return undefined
  if (option === 'auth2') return 2
  return option === 'auth' ? 1 : 0
}

/** @param secretsAfter how many secrets follow a word; undefined if there are no more in the command */
function hideAfter(
  args: readonly Bytes[],
  from: number,
  secretsAfter: (word: Bytes) => number | undefined,
): readonly Bytes[] | undefined {
  let shown: Bytes[] | undefined
  for (let at = from; at < args.length - 1; at++) {
    const count = secretsAfter(args[at]!)
    if (count === undefined) break
    if (count > 0) shown = (shown ?? [...args]).fill(HIDDEN, at + 1, at + 1 + count)
  }
  return shown
}
