import { ConnectFailure } from '../../client/connect-failure.ts'
import { mapConcurrently } from '../../shared/concurrency.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { connectFailureLine } from '../connect-failure-line.ts'
import { pause, type ToolRun } from './tool.ts'
import { toolNodes } from './tool-nodes.ts'

const RETRY_MS = 1000
const LIST_EVERY_MS = 10_000

/**
 * Asks all nodes again and again until Ctrl-C, and yields their answers. Once a round has worked, a node that fails is reported and the
 * primaries are listed anew, so it outlives a restart or a failover. @throws ToolFailure, ConnectFailure
 */
export async function* rounds<T>(
  run: ToolRun,
  pace: { pauseMs: number; atOnce: number },
  ask: (connection: NodeConnection) => Promise<T>,
): AsyncGenerator<T[]> {
  const { client } = run
  let nodes = await toolNodes(run)
  let listedAtMs = performance.now()
  let hasWorked = false
  for (let failures = 0; !run.signal.aborted;) {
    try {
      if (nodes.layout !== undefined && performance.now() - listedAtMs > LIST_EVERY_MS)
        [nodes, listedAtMs] = [await toolNodes(run), performance.now()]
      yield await mapConcurrently(nodes.addresses, pace.atOnce, async (address) =>
        ask(await client.host.connectionTo(address)),
      )
      hasWorked = true
      await pause(run, pace.pauseMs)
    } catch (error) {
      if (!(error instanceof ConnectFailure) || !hasWorked || run.signal.aborted) throw error
      run.problem(`${connectFailureLine(error)}\n`)
      // The node that failed may be the one that lists the others.
      client.moveTo(nodes.addresses[++failures % nodes.addresses.length]!)
      listedAtMs = -Infinity
      await pause(run, RETRY_MS)
    }
  }
}
