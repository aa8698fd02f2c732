import { type NodeAddress, formatAddress } from '../../shared/address.ts'
import { loadCluster } from '../cluster-view.ts'
import type { TribListener } from '../event.ts'
import { TribRefusal } from '../refusal.ts'
import { serverWords } from '../../client/server-words.ts'
import { asRefusal } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'

export interface SetTimeoutRequest extends NodeAccess {
  readonly seed: NodeAddress
  readonly timeoutMs: number
  readonly onEvent: TribListener
}

const MIN_MS = 100

/**
 * Sets cluster-node-timeout at every node, and saves it in the node's configuration file if there is one.
 * @throws TribRefusal
 */
export async function setNodeTimeout(
  request: SetTimeoutRequest,
): Promise<{ readonly okCount: number; readonly errorCount: number }> {
  const { timeoutMs, onEvent } = request
  if (timeoutMs < MIN_MS)
    throw new TribRefusal('BAD_ARGUMENT', [`Setting a node timeout of less than ${MIN_MS} milliseconds is a bad idea.`])
  const view = await loadCluster(request.seed, request)
  try {
    onEvent({ kind: 'step', text: 'Reconfiguring node timeout in every cluster node...' })
    let errorCount = view.missing.length
    for (const { line } of view.missing)
      onEvent({
        kind: 'note',
        text: `ERR setting node-timeout for ${formatAddress(line.address)}: not reachable`,
      })
    for (const { node } of view.loaded) {
      const [set, rewrite] = await node.sendAll([
        ['CONFIG', 'SET', 'cluster-node-timeout', String(timeoutMs)],
        ['CONFIG', 'REWRITE'],
      ])
      if (set!.type === 'error') errorCount++
      onEvent({
        kind: 'note',
        text:
          set!.type === 'error'
            ? `ERR setting node-timeout for ${node.name}: ${set!.message}`
            : `*** New timeout set for ${node.name}`,
      })
      // A node that was started without a file can't rewrite it. Its timeout is set all the same.
      if (set!.type !== 'error' && rewrite!.type === 'error' && !rewrite!.message.includes('without a config file'))
        onEvent({
          kind: 'warning',
          text: `${node.name} has not saved it, and will lose it at a restart: ${serverWords(rewrite!.message)}`,
        })
    }
    const okCount = view.loaded.length + view.missing.length - errorCount
    onEvent({ kind: 'step', text: `New node timeout set. ${okCount} OK, ${errorCount} ERR.` })
    return { okCount, errorCount }
  } catch (error) {
    throw asRefusal(error)
  } finally {
    view.close()
  }
}
