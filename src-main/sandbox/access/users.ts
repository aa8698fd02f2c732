import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { asciiTrim } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { plainText } from '../../engine/config/plain-text.ts'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import { SandboxRefusal } from '../refusal.ts'

/** As this user, the sandbox looks at its nodes and replicas copy. So the other users may have any rules, or none. */
export const OWN_USER = 'slotscope'

/**
 * The lines of an ACL file. Comments become empty lines: most servers refuse them, and their errors name lines by number.
 * @throws SandboxRefusal BAD_OPTIONS
 */
export function readUsers(path: string): Bytes[] {
  const lines = contentOf(path)
    .split('\n')
    .map((line) => asciiTrim(line))
    .map((line) => (line.startsWith('#') ? '' : line))
  const odd = lines.findIndex((line) => line !== '' && !/^user [^ ]/.test(line))
  if (odd >= 0)
    throw new SandboxRefusal('BAD_OPTIONS', `line ${odd + 1} of ${path} does not begin with "user" and a name`)
  if (userNames(lines).length === 0) throw new SandboxRefusal('BAD_OPTIONS', `${path} has no users`)
  if (userNames(lines).includes(OWN_USER))
    throw new SandboxRefusal(
      'BAD_OPTIONS',
      `${path} has a user "${OWN_USER}", but the sandbox needs that name for itself`,
    )
  return lines
}

export function userNames(lines: readonly Bytes[]): string[] {
  return lines.filter((line) => line !== '').map((line) => textFromBytes(line.split(' ')[1]!))
}

/** A password of the default user, if the lines have one as plain text. */
export function defaultPassword(lines: readonly Bytes[]): string | undefined {
  let passwords: Bytes[] = []
  for (const rule of lines.findLast((line) => line.split(' ')[1] === 'default')?.split(' ') ?? []) {
    if (rule.startsWith('>')) passwords.push(rule.slice(1))
    else if (rule.startsWith('<')) passwords = passwords.filter((each) => each !== rule.slice(1))
    else if (/^(nopass|resetpass|reset)$/i.test(rule)) passwords = []
  }
  return passwords.map(textFromBytes).at(-1)
}

/** The line of a user who may do everything. It holds a hash, because an ACL file can't quote a password with spaces. */
export function allPowerfulUser(name: string, password: string): Bytes {
  return `user ${name} on #${createHash('sha256').update(bytesFromText(password), 'latin1').digest('hex')} ~* &* +@all`
}

function contentOf(path: string): Bytes {
  try {
    return plainText(readFileSync(path, 'latin1'))
  } catch (error) {
    throw new SandboxRefusal(
      'BAD_OPTIONS',
      `the ACL file can't be read: ${error instanceof Error ? error.message : String(error)}`,
    )
  }
}
