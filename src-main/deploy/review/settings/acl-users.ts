import { asciiTrim } from '../../../shared/ascii.ts'
import type { StoredFile } from '../file-tree.ts'
import type { Findings } from '../findings.ts'
import { isUnknown } from '../unknown.ts'
import type { Line } from './check-line.ts'
import { isBefore, NEWEST, type ServerVersion } from './versions.ts'

interface Reader {
  readonly version: ServerVersion | undefined
  readonly findings: Findings
}

/** The `user` lines of an ACL file; undefined if they are not known. Reports the other lines, at which the server stops. */
export function userLinesIn(
  file: StoredFile | undefined,
  path: string,
  { version, findings }: Reader,
): Line[] | undefined {
  if (file === undefined) return undefined
  const source = file.origin ?? path
  if (file.hasMark === true || /\r[^\n]/.test(file.text)) findings.add('file-encoding', [source])
  // Unlike redis.conf, it has no quotes, and only spaces part its words.
  const lines = file.text
    .split(/\r\n|\r|\n/)
    .map((line, at) => ({ words: asciiTrim(line).split(/ +/), source, where: `line ${at + 1}`, isCertain: true }))
    .filter(({ words }) => words[0] !== '')
  if (lines.some(({ words }) => isUnknown(words[0]!))) return undefined
  const isUser = ({ words }: Line): boolean => words[0] === 'user' && words.length > 1
  for (const { words, where } of lines.filter((line) => !isUser(line))) {
    if (!words[0]!.startsWith('#'))
      findings.add('refused-setting', [source], `${where}: each line of an ACL file must begin with "user" and a name`)
    else if (version === undefined || (version.server === 'valkey' && version.number > NEWEST.valkey))
      findings.add('unknown-value', [source], 'whether the server takes comments in an ACL file')
    else if (version.server === 'valkey' || isBefore(version, 808))
      findings.add('refused-setting', [source], `${where}: only Redis 8.8 and later take comments in an ACL file`)
  }
  return lines.filter(isUser)
}

/** Since Redis 7 a server stops at a user that is declared twice. Before, the last line counts. */
export function reportRepeatedUsers(lines: readonly Line[], { version, findings }: Reader): void {
  if (isBefore(version, 700)) return
  for (const [user = '', [, second]] of Map.groupBy(
    lines.filter(({ isCertain }) => isCertain),
    ({ words }) => words[1],
  )) {
    if (second !== undefined && !isUnknown(user))
      findings.add(
        'refused-setting',
        [second.source],
        `${second.where || '--user'}: the user ${user} is declared twice`,
      )
  }
}
