import { Duplex } from 'node:stream'
import { RequestDecoder } from '../../../../src-main/resp/request-decoder.ts'
import { ConnectFailure } from '../../../../src-main/client/connect-failure.ts'
import { NetworkPath } from '../../../../src-main/client/transport/network-path.ts'
import type { PlannedNode } from '../../../../src-main/trib/plan/operation-plan.ts'

/** A number, a text, an error, nothing, or several of them. */
export type PaperReply = number | string | Error | null | readonly PaperReply[]

/** What a node is, and what it says; a test changes it as it likes. */
export interface PaperNode {
  readonly nodeId: string
  readonly port: number
  primaryId: string | undefined
  /** As CLUSTER NODES writes them, open ones included. */
  slots: string
  currentEpoch: number
  /** Keys by slot. */
  readonly keys: Map<number, number>
  /** Replies to commands that begin with these words, in place of the usual ones; undefined for none at all. */
  readonly replies: Record<string, PaperReply | ((command: readonly string[]) => PaperReply | undefined)>
  isDown: boolean
  /** All commands it was given, in order. */
  readonly asked: string[]
  /** The names of its connections that are open, by CLIENT SETNAME. */
  readonly clients: Set<{ name: string; readonly stream: Duplex }>
}

/** The id of a node that is called by one letter: a to f. */
export const idOf = (letter: string): string => letter.repeat(40)

/** A cluster without servers or sockets: its nodes reply what is written down here. It is reached by `access`. */
export class PaperCluster {
  readonly nodes: ReadonlyMap<string, PaperNode>
  readonly access: { readonly path: NetworkPath }

  /** @param letters of its nodes, the first at port 7001; `ab` are two primaries */
  constructor(letters: string) {
    this.nodes = new Map(
      [...letters].map((letter, i) => [
        letter,
        {
          nodeId: idOf(letter),
          port: 7001 + i,
          primaryId: undefined,
          slots: '',
          currentEpoch: 5,
          keys: new Map(),
          replies: {},
          isDown: false,
          asked: [],
          clients: new Set(),
        },
      ]),
    )
    this.access = {
      path: new NetworkPath({
        tunnel: { forward: async ({ host, port }) => this.dial(host, port), close: () => undefined },
      }),
    }
  }

  node(letter: string): PaperNode {
    return this.nodes.get(letter)!
  }

  /** As a plan names them. */
  planned(): PlannedNode[] {
    return [...this.nodes.values()].map(({ nodeId, port, primaryId }) => ({
      nodeId,
      host: '127.0.0.1',
      port,
      role: primaryId === undefined ? 'primary' : 'replica',
      ...(primaryId === undefined ? {} : { primaryId }),
    }))
  }

  /** CLUSTER NODES, as this node would say it now. */
  linesFor(node: PaperNode): string {
    return [...this.nodes.values()]
      .map(
        ({ nodeId, port, primaryId, slots }) =>
          `${nodeId} 127.0.0.1:${port}@${port + 10000} ${nodeId === node.nodeId ? 'myself,' : ''}${primaryId === undefined ? 'master -' : `slave ${primaryId}`} 0 0 1 connected ${slots}\n`,
      )
      .join('')
  }

  private dial(host: string, port: number): Duplex & { setNoDelay(): void; setKeepAlive(): void; setTimeout(): void } {
    const node = [...this.nodes.values()].find((one) => one.port === port)
    if (node === undefined || node.isDown) throw new ConnectFailure('unreachable', { host, port }, 'Connection refused')
    const requests = new RequestDecoder()
    const client = {
      name: '',
      stream: new Duplex({
        read: () => undefined,
        write: (chunk: Buffer, _, done) => {
          requests.push(chunk)
          for (let command = requests.next(); command !== undefined; command = requests.next()) {
            const reply = this.reply(node, client, command)
            if (reply !== undefined) client.stream.push(Buffer.from(written(reply), 'latin1'))
          }
          done()
        },
        destroy: (error, done) => {
          node.clients.delete(client)
          done(error)
        },
      }),
    }
    node.clients.add(client)
    return Object.assign(client.stream, {
      setNoDelay: () => undefined,
      setKeepAlive: () => undefined,
      setTimeout: () => undefined,
    })
  }

  private reply(node: PaperNode, client: { name: string }, command: readonly string[]): PaperReply | undefined {
    const text = command.join(' ')
    // Part of connecting, like the handshake.
    if (text === 'CLUSTER MYID') return node.nodeId
    node.asked.push(text)
    const own = Object.entries(node.replies).find(([words]) => text.startsWith(words))?.[1]
    if (own !== undefined) return typeof own === 'function' ? own(command) : own
    if (text === 'CLUSTER NODES') return this.linesFor(node)
    if (text === 'CLUSTER INFO') return `cluster_state:ok\r\ncluster_current_epoch:${node.currentEpoch}\r\n`
    if (text === 'CLIENT LIST')
      return [...node.clients].map(({ name }, i) => `id=${i} addr=127.0.0.1:5 name=${name} age=1\n`).join('')
    if (text.startsWith('CLIENT SETNAME')) client.name = command[2]!
    if (text.startsWith('CLUSTER COUNTKEYSINSLOT')) return node.keys.get(Number(command[2])) ?? 0
    if (text.startsWith('CONFIG GET cluster-databases')) return ['cluster-databases', '1']
    return text === 'INFO server' ? 'redis_version:7.0.0\r\nrun_id:1\r\n' : 'OK'
  }
}

function written(reply: PaperReply): string {
  if (reply === null) return '$-1\r\n'
  if (typeof reply === 'number') return `:${reply}\r\n`
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`
  return reply instanceof Error ? `-${reply.message}\r\n` : `*${reply.length}\r\n${reply.map(written).join('')}`
}
