import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { inTurns } from '../../shared/concurrency.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { parseRedirect } from '../../client/redirect.ts'
import { progressBar } from '../progress-line.ts'
import { pause, ToolFailure, type ToolRun, unlessError } from './tool.ts'
import { toolNodes, type ToolNodes, warnIfSlotsMoved } from './tool-nodes.ts'

/** What one SCAN returned. */
export interface KeyPage {
  readonly keys: readonly Bytes[]
  /** Sends commands about these keys to their node. The reply is nil for a key that is moving to another node. */
  ask(commands: readonly (readonly Bytes[])[]): Promise<RespValue[]>
}

const NODES_AT_ONCE = 32

/** All keys of a server or of a cluster, one primary after the other. */
export class KeyWalk {
  /** How many keys there were at the start; 0 if this user may not ask. */
  readonly keyCount: number
  private readonly run: ToolRun
  private readonly nodes: ToolNodes

  private constructor(run: ToolRun, nodes: ToolNodes, keyCount: number) {
    this.run = run
    this.nodes = nodes
    this.keyCount = keyCount
  }

  /** Reaches every node before the first key is shown. @throws ToolFailure, ConnectFailure */
  static async open(run: ToolRun): Promise<KeyWalk> {
    const nodes = await toolNodes(run)
    const sizes = await inTurns(nodes.addresses, NODES_AT_ONCE, (address) => run.client.sendTo(address, ['DBSIZE']))
    return new KeyWalk(
      run,
      nodes,
      sizes.reduce((sum, size) => sum + Number(replyBytes(size) ?? 0), 0),
    )
  }

  /** Ends early at Ctrl-C. @param pagesPerPause after how many pages -i pauses @throws ToolFailure, ConnectFailure */
  async *pages(usualCount: number, pagesPerPause: number): AsyncGenerator<KeyPage> {
    const { run } = this
    const { pattern, scanCount = usualCount, intervalMs } = run.options
    const filter = [...(pattern === undefined ? [] : ['MATCH', pattern]), 'COUNT', String(scanCount)]
    let pageCount = 0
    let seenCount = 0
    for (const address of this.nodes.addresses) {
      const connection = await run.client.host.connectionTo(address)
      let cursor: Bytes | undefined
      while (cursor !== '0') {
        if (run.signal.aborted) return
        const page = readPage(await connection.send(['SCAN', cursor ?? '0', ...filter]))
        cursor = page.cursor
        yield { keys: page.keys, ask: (commands) => askAbout(connection, commands) }
        // SCAN doesn't say how many keys didn't match.
        seenCount = Math.min(this.keyCount, seenCount + (pattern === undefined ? page.keys.length : scanCount))
        run.progress(`${progressBar(seenCount / Math.max(1, this.keyCount))}  ${seenCount} of ${this.keyCount} keys`)
        if (++pageCount % pagesPerPause === 0) await pause(run, intervalMs)
      }
    }
    await warnIfSlotsMoved(run, this.nodes)
  }
}

function readPage(reply: RespValue): { cursor: Bytes; keys: Bytes[] } {
  const [first, second] = replyItems(unlessError(reply, 'SCAN error')) ?? []
  const [cursor, keys] = [replyBytes(first), replyItems(second)]
  if (cursor === undefined || keys === undefined) throw new ToolFailure('Invalid response from SCAN!')
  return { cursor, keys: keys.map((key) => replyBytes(key) ?? '') }
}

async function askAbout(connection: NodeConnection, commands: readonly (readonly Bytes[])[]): Promise<RespValue[]> {
  const replies = await connection.pipeline(commands)
  return replies.map((reply) =>
    reply.type === 'error' && parseRedirect(reply.message, connection.address.host) !== undefined
      ? { type: 'nil' }
      : reply,
  )
}
