import { Duplex } from 'node:stream'
import { RequestDecoder } from '../../../../../src-main/resp/request-decoder.ts'

/** What a server answers: a text, a number, nothing, a list, or an error. */
export type Reply = string | number | null | Error | readonly Reply[]

/** A connection to a server that exists in this process alone. */
export class PaperStream extends Duplex {
  private readonly decoder = new RequestDecoder()
  private readonly answer: (command: readonly string[]) => Reply | undefined

  /** @param answer undefined closes the connection */
  constructor(answer: (command: readonly string[]) => Reply | undefined) {
    super()
    this.answer = answer
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.hear([chunk])
    done()
  }

  override _writev(chunks: readonly { readonly chunk: Buffer }[], done: () => void): void {
    this.hear(chunks.map(({ chunk }) => chunk))
    done()
  }

  /** Like a server, it answers all that came at once in one go. */
  private hear(chunks: readonly Buffer[]): void {
    this.decoder.push(chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks))
    let replies = ''
    for (let command = this.decoder.next(); command !== undefined; command = this.decoder.next()) {
      const reply = this.answer(command)
      if (reply === undefined) {
        this.push(replies, 'latin1')
        this.destroy()
        return
      }
      replies += encode(reply)
    }
    if (replies !== '') this.push(replies, 'latin1')
  }

  /** A push of RESP3. */
  tell(message: readonly Reply[]): void {
    this.push(`>${encode(message).slice(1)}`, 'latin1')
  }

  setNoDelay(): void {}
  setKeepAlive(): void {}
  setTimeout(): void {}
}

function encode(reply: Reply): string {
  if (reply === null) return '$-1\r\n'
  if (reply instanceof Error) return `-${reply.message.replace(/[\r\n]/g, ' ')}\r\n`
  if (typeof reply === 'number') return `:${reply}\r\n`
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`
  return `*${reply.length}\r\n${reply.map(encode).join('')}`
}
