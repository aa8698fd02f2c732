import { formatAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import type { ChangeRequest } from '../change/change.ts'
import { loadCluster, type ClusterView, type MissingNode } from '../cluster-view.ts'
import { repairMessages } from '../messages/repair.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { TribRefusal } from '../refusal.ts'
import { asRefusal } from '../trib-node.ts'

/** How long to wait for a node that restarts, which takes a while if it has to load a large dataset. */
const RESTART_MS = 60_000
const POLL_MS = 200

/**
 * Fresh views of a cluster, for one repair after another. Waits for nodes that have answered before. While such a node restarts, nobody
 * knows which slots it owns, and so which keys are out of clients' reach.
 */
export class RepairViews {
  /** Nodes that had answered before and were missing from a later view. */
  readonly lost = new Set<string>()
  private readonly request: ChangeRequest
  private readonly answered = new Set<string>()

  constructor(request: ChangeRequest) {
    this.request = request
  }

  /**
   * Lets `act` work with the next view, and closes it in any case.
   * @throws TribRefusal
   */
  async withNext<T>(act: (view: ClusterView) => Promise<T>): Promise<T> {
    const view = await this.next()
    try {
      for (const { myself } of view.loaded) this.answered.add(myself.nodeId)
      for (const { line } of this.goneFrom(view)) this.lost.add(formatAddress(line.address))
      return await act(view)
    } catch (error) {
      throw asRefusal(error)
    } finally {
      view.close()
    }
  }

  /** @throws TribRefusal if the cluster can't be read */
  private async next(): Promise<ClusterView> {
    let latest: ClusterView | TribRefusal | undefined
    const closeLatest = (): void => {
      if (latest !== undefined && 'close' in latest) latest.close()
    }
    const look = async (): Promise<Message | undefined> => {
      closeLatest()
      const found = await loadCluster(this.request.seed, this.request).catch(expectRefusal)
      latest = found
      return this.whatIsAway(found)
    }
    const { onEvent, signal } = this.request
    await waitFor({ onEvent, signal }, look, RESTART_MS, POLL_MS).catch((error: unknown) => {
      if (error instanceof TribRefusal && error.code === 'JOIN_TIMEOUT') return
      closeLatest()
      throw error
    })
    if (latest instanceof TribRefusal) throw latest
    return latest!
  }

  /** What to wait for; undefined if waiting would not help. */
  private whatIsAway(latest: ClusterView | TribRefusal): Message | undefined {
    if (latest instanceof TribRefusal) return this.answered.size === 0 ? undefined : latest.text
    // A node that the cluster has marked as failed is not restarting.
    const away = this.goneFrom(latest)
      .filter(({ line }) => !line.flags.has('fail'))
      .map(({ line }) => formatAddress(line.address))
    return away.length === 0 ? undefined : repairMessages.mayBeRestarting(away.join(', '))
  }

  private goneFrom({ missing }: ClusterView): MissingNode[] {
    return missing.filter(({ line }) => this.answered.has(line.nodeId))
  }
}

function expectRefusal(error: unknown): TribRefusal {
  if (error instanceof TribRefusal) return error
  throw error
}
