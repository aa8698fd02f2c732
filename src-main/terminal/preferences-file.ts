import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import { asciiTrim } from '../shared/ascii.ts'
import { bytesFromText } from '../shared/text.ts'
import { systemText } from '../client/connect-failure.ts'
import { textOfFile } from '../shared/user-text.ts'
import { type LineCommand, readLineCommand } from './line-command.ts'

/** The `:set` lines of ~/.redisclirc or ~/.valkeyclirc. Any other line becomes a message: the file can't send commands. */
export function readPreferences(env: Readonly<Record<string, string | undefined>>): LineCommand[] {
  const given = env['REDISCLI_RCFILE'] || env['VALKEYCLI_RCFILE']
  const path = (
    given ? [given] : ['.redisclirc', '.valkeyclirc'].map((name) => join(env['HOME'] ?? homedir(), name))
  ).find((one) => existsSync(one))
  if (path === undefined) return []
  const say = (text: string): LineCommand => ({ kind: 'say', text: `${bytesFromText(basename(path))}: ${text}` })
  try {
    const lines = bytesFromText(textOfFile(readFileSync(path)))
      .split(/[\r\n]/)
      .map((line) => asciiTrim(line))
    return lines
      .filter((line) => line !== '' && !line.startsWith('#'))
      .map((line) => {
        const command = readLineCommand(line)
        if (command.kind === 'hints' || command.kind === 'mode' || command.kind === 'target') return command
        return say(
          command.kind === 'say' ? command.text : `unknown redis-cli internal command '${line.split(/[ \t]/)[0]}'`,
        )
      })
  } catch (error) {
    return [say(bytesFromText(systemText(error as Error)))]
  }
}
