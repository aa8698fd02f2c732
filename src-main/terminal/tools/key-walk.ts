import { isRedirect } from '../../client/classify-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { mapConcurrently } from '../../shared/concurrency.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { scanNode } from '../../client/scan.ts'
import { progressBar } from '../progress-line.ts'
import { SlotWatch } from './slot-watch.ts'
import { pause, ToolFailure, type ToolRun, unlessError } from './tool.ts'
import { NODES_AT_ONCE, toolNodes, type ToolNodes } from './tool-nodes.ts'
import { scanningAllShards } from '../../client/service/endpoint-scan.ts'

/** What one SCAN returned. */
export interface KeyPage {
  readonly keys: readonly Bytes[]
  /** Sends commands about these keys to their node. The reply is nil for a key that is moving to another node. */
  ask(commands: readonly (readonly Bytes[])[]): Promise<RespValue[]>
}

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
    const sizes = await mapConcurrently(nodes.addresses, NODES_AT_ONCE, (address) =>
      run.client.sendTo(address, ['DBSIZE']),
    )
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
    let pageCount = 0
    let seenCount = 0
    const watch = await SlotWatch.begin(run, this.nodes)
    for (const address of this.nodes.addresses) {
      const connection = await run.client.host.connectionTo(address)
      if (run.signal.aborted) return
      const send = scanningAllShards((args) => connection.send(args), this.nodes.service)
      for await (const page of scanNode(send, { pattern, count: scanCount }, refuseScan)) {
        yield { keys: page.keys, ask: (commands) => askAbout(connection, commands) }
        // SCAN doesn't say how many keys didn't match.
        seenCount = Math.min(this.keyCount, seenCount + (pattern === undefined ? page.keys.length : scanCount))
        run.progress(`${progressBar(seenCount / Math.max(1, this.keyCount))}  ${seenCount} of ${this.keyCount} keys`)
        if (++pageCount % pagesPerPause === 0) await pause(run, intervalMs)
        if (run.signal.aborted && page.cursor !== '0') return
      }
    }
    await watch.warnIfMoved()
  }
}

function refuseScan(reply: RespValue): never {
  unlessError(reply, 'SCAN error')
  throw new ToolFailure('Invalid response from SCAN!')
}

async function askAbout(connection: NodeConnection, commands: readonly (readonly Bytes[])[]): Promise<RespValue[]> {
  const replies = await connection.pipeline(commands)
  return replies.map((reply) => (reply.type === 'error' && isRedirect(reply.message) ? { type: 'nil' } : reply))
}
