import { currentAddress } from '../../../../src-main/engine/sentinel/core/instance.ts'
import { defaultPeriods } from '../../../../src-main/engine/sentinel/core/periods.ts'
import type { ModelServer, WriteGuard } from '../../../unit/engine/sentinel/model-server.ts'
import type { VirtualSentinel, VirtualSentinels } from '../../../unit/engine/sentinel/virtual-sentinels.ts'

const { ping, info, publish, minReconnect } = defaultPeriods()
/** So long may a replaced primary go on accepting writes after it was paused or has started again. docs/reference/sandboxes.md tells users of this and the other times. */
export const PAUSE_WINDOW_MS = ping + publish * 4 + info
/** The same after the network was cut. */
export const CUT_WINDOW_MS = minReconnect + PAUSE_WINDOW_MS
/** With `min-replicas-to-write`, the time after the last word of its replicas, whether a sentinel reaches it or not. */
export const guardedWindowMs = ({ maxLagSeconds }: WriteGuard): number => (maxLagSeconds + 2) * 1000

/** Watches for how long a replaced primary accepts writes beside the new one. */
export class TwoPrimaries {
  /** The longest time that was seen, from the moment at which a sentinel could reach it. */
  longestMs = 0
  private readonly group: VirtualSentinels
  private readonly guard: WriteGuard | undefined
  /** Since when a sentinel could have made a replaced primary a replica, by the ports of both. */
  private readonly reachedSinceMs = new Map<string, number>()
  /** When the network last kept a sentinel from a replaced primary or from the new one, by the same ports. */
  private readonly cutMs = new Map<string, number>()
  /** When each server last had a replica, or we began to watch. */
  private readonly followedMs: Map<number, number>

  constructor(group: VirtualSentinels, guard: WriteGuard | undefined) {
    this.group = group
    this.guard = guard
    this.followedMs = new Map([...group.servers.keys()].map((port) => [port, group.nowMs]))
  }

  /** @returns what is wrong at this moment */
  check(): string | undefined {
    const { nowMs, servers, sentinels } = this.group
    const current = this.newestPrimary()
    let problem: string | undefined
    for (const server of servers.values()) {
      if (this.isFollowed(server)) this.followedMs.set(server.port, nowMs)
      const areTwo = server !== current && server.acceptsWrites(nowMs) && current.acceptsWrites(nowMs)
      if (areTwo) problem ??= this.unguarded(server)
      for (const sentinel of sentinels.values()) {
        const isCut = [server, current].some(({ port }) => !this.group.reaches(sentinel.port, port))
        if (isCut) this.cutMs.set(`${server.port} ${sentinel.port}`, nowMs)
        problem ??= this.unended(server, sentinel, areTwo && !isCut && this.couldEndIt(sentinel, current))
      }
    }
    return problem
  }

  private unguarded({ port }: ModelServer): string | undefined {
    const silentMs = this.group.nowMs - this.followedMs.get(port)!
    if (this.guard === undefined || silentMs <= guardedWindowMs(this.guard)) return undefined
    return `${port} was replaced and accepts writes, ${silentMs} ms after the last word of its replicas`
  }

  private unended({ port }: ModelServer, sentinel: VirtualSentinel, isReached: boolean): string | undefined {
    const key = `${port} ${sentinel.port}`
    if (!isReached) {
      this.reachedSinceMs.delete(key)
      return undefined
    }
    const sinceMs = this.reachedSinceMs.get(key) ?? this.group.nowMs
    this.reachedSinceMs.set(key, sinceMs)
    const lastsMs = this.group.nowMs - sinceMs
    this.longestMs = Math.max(this.longestMs, lastsMs)
    // What a cut held up may take as long as a new connection.
    const wasCut = sinceMs - (this.cutMs.get(key) ?? 0) <= minReconnect
    return lastsMs > (wasCut ? CUT_WINDOW_MS : PAUSE_WINDOW_MS)
      ? `${port} was replaced and accepts writes, although ${sentinel.port} has reached it for ${lastsMs} ms`
      : undefined
  }

  /** The primary of the newest configuration that any sentinel has. */
  private newestPrimary(): ModelServer {
    const primaries = [...this.group.sentinels.values()].map((sentinel) => this.group.primaryOf(sentinel))
    const newest = primaries.reduce((one, other) => (other.configEpoch > one.configEpoch ? other : one))
    return this.group.servers.get(currentAddress(newest).port)!
  }

  private isFollowed(server: ModelServer): boolean {
    return (
      server.isReachable &&
      [...this.group.servers.values()].some(
        (peer) => peer.isReachable && peer.primaryPort === server.port && peer.isLinkUp,
      )
    )
  }

  /** A sentinel can make the other primary a replica if it knows the new one. In TILT mode it does nothing. */
  private couldEndIt(sentinel: VirtualSentinel, current: ModelServer): boolean {
    return (
      sentinel.isUp &&
      !sentinel.isStopped &&
      !sentinel.core.state.isTilted &&
      this.group.primaryOf(sentinel).address.port === current.port
    )
  }
}
