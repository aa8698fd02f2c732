import { infoOf } from '../import/live/info-of.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from './holders.ts'

/** Counts what servers evict whose keys are not compared: the source of an import, and the shards that a move only passes by. */
export class EvictionWatch {
  /** By the server's name. */
  private readonly counts = new Map<string, { readonly last: number; readonly since: number }>()

  /** The first look at a server is the one that later ones are compared with. */
  async look(server: TribNode): Promise<void> {
    const text = (await unlessGone(() => infoOf(server, 'stats')))?.get('evicted_keys')
    if (text === undefined) return
    const last = Number(text)
    const known = this.counts.get(server.name) ?? { last, since: 0 }
    this.counts.set(server.name, { last, since: known.since + Math.max(0, last - known.last) })
  }

  get evictions(): { readonly name: string; readonly count: number }[] {
    return [...this.counts].flatMap(([name, { since }]) => (since === 0 ? [] : [{ name, count: since }]))
  }
}
