import { once } from 'node:events'
import { WebSocket } from 'ws'

type Message = Readonly<Record<string, unknown>>

/** Requests and answers that are matched by an id, as both the page's bridge and Node's inspector have them. */
export class Requests {
  readonly #send: (text: string) => void
  readonly #waiting = new Map<number, (answer: Message) => void>()
  #lastId = 0

  constructor(send: (text: string) => void) {
    this.#send = send
  }

  ask(request: Message): Promise<Message> {
    const id = ++this.#lastId
    this.#send(JSON.stringify({ id, ...request }))
    return new Promise((resolve) => this.#waiting.set(id, resolve))
  }

  /** @returns the message if it is no answer */
  take(text: string): Message | undefined {
    const message = JSON.parse(text) as Message
    const resolve = this.#waiting.get(message['id'] as number)
    this.#waiting.delete(message['id'] as number)
    resolve?.(message)
    return resolve === undefined ? message : undefined
  }
}

export async function openJsonSocket(
  url: string,
  headers: Record<string, string> = {},
  onEvent: (event: Message) => void = () => undefined,
): Promise<{ requests: Requests; close(): void }> {
  const socket = new WebSocket(url, { headers })
  const requests = new Requests((text) => socket.send(text))
  socket.on('message', (data: Buffer) => {
    const event = requests.take(data.toString())
    if (event !== undefined) onEvent(event)
  })
  await once(socket, 'open')
  return { requests, close: () => socket.terminate() }
}
