import type { Socket } from 'node:net'
import type { Address, SandboxFacts } from '../sandbox/facts.ts'
import type { Fault } from '../sandbox/faults/fault-data.ts'
import type { SandboxRefusalCode } from '../sandbox/refusal.ts'
import type { Order } from './test-options.ts'

/* What test files and the lender tell each other, as lines of JSON. A connection is one turn: closing it gives the sandbox back. */

/** What a file does with the sandbox that it has. */
export type Wish =
  | { readonly verb: 'clean' }
  | { readonly verb: 'fault'; readonly fault: Fault }
  | { readonly verb: 'add-nodes'; readonly count: number | undefined }
  | { readonly verb: 'remove-node'; readonly port: number }

export type Request =
  | Wish
  /** Answered when it is the file's turn. `worker` names its process and thread. */
  | { readonly verb: 'take'; readonly worker: string; readonly order: Order }
  /** Its tests are over, but hooks may still run. */
  | { readonly verb: 'finish' }
  /** Never answered: the connection closes when the lender has ended. */
  | { readonly verb: 'stop' }

export type NumberedRequest = Request & { readonly id: number }

export interface Answer {
  /** That of the request. Missing where the lender only tells that a node has changed. */
  readonly id?: number | undefined
  readonly facts?: SandboxFacts | undefined
  readonly added?: readonly Address[] | undefined
  readonly refusal?: { readonly code: SandboxRefusalCode; readonly message: string } | undefined
}

export function send(socket: Socket, message: NumberedRequest | Answer): void {
  if (socket.writable) socket.write(`${JSON.stringify(message)}\n`)
}

/** A line that is no JSON object closes the connection. */
export function onMessages<Message>(socket: Socket, take: (message: Message) => void): void {
  let rest = ''
  socket.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + text).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) {
      const message = parse(line)
      if (typeof message !== 'object' || message === null) return void socket.destroy()
      take(message as Message)
    }
  })
}

function parse(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return undefined
  }
}
