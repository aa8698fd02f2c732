import { History } from '../terminal/history.ts'
import { readPreferences } from '../terminal/preferences-file.ts'
import type { ReplyFormat } from '../client/replies/reply-format.ts'
import { TerminalSession } from '../terminal/session.ts'
import type { TerminalLink } from '../terminal/terminal-link.ts'
import { linkAccess } from './cli-link.ts'
import type { CliOptions } from './cli-options.ts'
import { appendHistory, historyPath, readHistory } from '../terminal/history-file.ts'
import type { CliIo } from './io.ts'
import { attach, columnsOf } from './raw-terminal.ts'
import { promptTrib } from './trib-prompt.ts'

export interface InteractiveOptions {
  readonly options: CliOptions
  readonly io: CliIo
  readonly link: TerminalLink
  readonly format: ReplyFormat
}

/** Runs a session on the process's own terminal until `quit`, Ctrl-D, or Ctrl-C on an empty line. */
export async function interactiveSession({ options, io, link, format }: InteractiveOptions): Promise<number> {
  const file = historyPath(io.env)
  const history = new History()
  for (const line of readHistory(file)) history.add(line)
  const ended = Promise.withResolvers<void>()
  const session = new TerminalSession({
    link,
    format,
    history,
    trib: promptTrib(linkAccess(options), io.env),
    preferences: readPreferences(io.env),
    cluster: options.cluster,
    db: options.db,
    columns: columnsOf(io),
    interruptCloses: true,
    showPushes: options.showPushes ?? true,
    output: (data) => io.stdout.write(data),
    onClose: ended.resolve,
    onHistory: (line) => appendHistory(file, line),
  })
  const release = attach(
    io,
    (data) => session.input(data),
    () => session.resize(columnsOf(io)),
  )
  io.stdin.once('end', ended.resolve)
  await ended.promise
  session.close()
  release()
  return 0
}
