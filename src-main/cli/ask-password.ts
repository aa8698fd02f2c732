import { History } from '../terminal/history.ts'
import { KeyDecoder } from '../terminal/key-decoder.ts'
import { LineEditor } from '../terminal/line-editor.ts'
import type { CliIo } from './io.ts'
import { attach, columnsOf } from './raw-terminal.ts'

/** Asks for a password and shows asterisks. From a pipe it takes the first line. */
export async function askPassword(io: CliIo, question: string): Promise<string> {
  if (io.stdin.isTTY !== true) return firstLine(io)
  const editor = new LineEditor({
    columns: columnsOf(io),
    history: new History(),
    complete: () => [],
    hint: () => undefined,
  })
  const decoder = new KeyDecoder()
  const answered = Promise.withResolvers<string>()
  const release = attach(
    io,
    (data) => {
      for (const key of decoder.decode(data)) {
        const step = editor.press(key)
        io.stderr.write(step.output)
        if (step.event?.kind === 'line') answered.resolve(step.event.line)
        else if (step.event !== undefined) answered.resolve('')
      }
    },
    () => editor.resize(columnsOf(io)),
  )
  io.stderr.write(editor.start(question, true))
  io.stdin.once('end', () => answered.resolve(''))
  const password = await answered.promise
  release()
  return password
}

/** Leaves the rest of the input unread: it may hold commands, or answers to further questions. */
async function firstLine({ stdin }: CliIo): Promise<string> {
  let read = Buffer.alloc(0)
  for await (const chunk of stdin.iterator({ destroyOnReturn: false })) {
    read = Buffer.concat([read, Buffer.from(chunk as Uint8Array)])
    const end = read.indexOf('\n')
    if (end === -1) continue
    stdin.unshift(read.subarray(end + 1))
    return read.toString('utf8', 0, end).replace(/\r$/, '')
  }
  return read.toString()
}
