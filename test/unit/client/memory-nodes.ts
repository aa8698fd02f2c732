import { Duplex } from 'node:stream'
import { ConnectFailure } from '../../../src-main/client/connect-failure.ts'
import { NetworkPath, type NetworkPathOptions, type Tunnel } from '../../../src-main/client/transport/network-path.ts'
import type { NodeStream } from '../../../src-main/client/transport/node-stream.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import { commandIn } from '../../tools/support/command-in.ts'
import { UNDIALLED_HOST } from '../../tools/support/undialled-address.ts'

/** What a node says: text comes as a bulk string. */
export type Said =
  | string
  | number
  | null
  | readonly Said[]
  | { readonly status: string }
  | { readonly error: string }
  | { readonly wire: string }

/** Undefined never answers. */
export type Answer = (command: readonly string[], port: number) => Said | undefined

export const OK: Said = { status: 'OK' }

/** A node of memory: no socket leads there. */
export function nodeAt(port: number): NodeAddress {
  return { host: UNDIALLED_HOST, port }
}

/** Nodes that live in this process's memory and speak RESP. What they answer is the test's matter; no socket is opened for them. */
export class MemoryNodes implements Tunnel {
  /** `port command words`, in the order in which they came. */
  readonly heard: string[] = []
  /** Ports at which nobody answers. */
  readonly down = new Set<number>()
  /** How often each port was connected to. */
  readonly dials: number[] = []
  isClosed = false
  private readonly answer: Answer
  private readonly streams = new Map<Duplex, number>()
  private readonly lastCommands = new Map<Duplex, string>()

  constructor(answer: Answer) {
    this.answer = answer
  }

  path(options: Omit<NetworkPathOptions, 'tunnel'> = {}): NetworkPath {
    return new NetworkPath({ ...options, tunnel: this })
  }

  async forward(address: NodeAddress): Promise<NodeStream> {
    this.dials.push(address.port)
    if (this.down.has(address.port)) throw new ConnectFailure('unreachable', address, 'Connection refused')
    const stream = new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, _, done) => {
        // Servers pass over an empty line.
        pending = (pending + chunk.toString('latin1')).replace(/^\r\n/, '')
        for (let next = commandIn(pending); next !== undefined; next = commandIn(pending)) {
          pending = pending.slice(next.length)
          this.heard.push(`${address.port} ${next.command.join(' ')}`)
          this.lastCommands.set(stream, next.command.join(' '))
          const said = this.answer(next.command, address.port)
          if (said !== undefined && !stream.destroyed) stream.push(Buffer.from(wireOf(said), 'latin1'))
        }
        done()
      },
      // As a server does when its client has no more to say.
      final: (done) => {
        stream.push(null)
        done()
      },
    })
    let pending = ''
    this.streams.set(stream, address.port)
    return Object.assign(stream, { setNoDelay: () => stream, setKeepAlive: () => stream, setTimeout: () => stream })
  }

  close(): void {
    this.isClosed = true
  }

  /** How many connections are open. */
  get openCount(): number {
    return [...this.streams.keys()].filter(({ destroyed }) => !destroyed).length
  }

  /** Sends what nobody asked for over all connections to a node, or over those whose last command fits. */
  tell(port: number, said: Said, lastCommand = /^/): void {
    for (const [stream, at] of this.streams)
      if (at === port && lastCommand.test(this.lastCommands.get(stream) ?? ''))
        stream.push(Buffer.from(wireOf(said), 'latin1'))
  }

  /** Ends all connections to a node, as its death does, and waits until that is known here. */
  async hangUp(port: number): Promise<void> {
    for (const [stream, at] of this.streams) if (at === port) stream.destroy()
    await new Promise(setImmediate)
  }
}

export function wireOf(said: Said): string {
  if (said === null) return '$-1\r\n'
  if (typeof said === 'number') return `:${said}\r\n`
  if (typeof said === 'string') return `$${said.length}\r\n${said}\r\n`
  if ('status' in said) return `+${said.status}\r\n`
  if ('error' in said) return `-${said.error}\r\n`
  return 'wire' in said ? said.wire : `*${said.length}\r\n${said.map(wireOf).join('')}`
}
