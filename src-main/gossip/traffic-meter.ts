import type { PacketCount, PacketType, SecondTally } from '../engine/bus/bus-report.ts'
import type { GossipSnapshot, Traffic } from './gossip-data.ts'

interface Second {
  heartbeatBytes: number
  otherBytes: number
  heartbeats: number
  pings: number
}

const KEPT_SECONDS = 120
const MIN_MEAN_S = 10
const SILENT: Readonly<Second> = { heartbeatBytes: 0, otherBytes: 0, heartbeats: 0, pings: 0 }

/** Counts packets and bytes: by type since the start, and second by second for the last minutes. */
export class TrafficMeter {
  readonly #totals = new Map<PacketType, PacketCount>()
  readonly #seconds = new Map<number, Second>()

  get totals(): GossipSnapshot['totals'] {
    return [...this.#totals].map(([type, count]) => ({ type, ...count }))
  }

  add({ second, byType }: SecondTally): void {
    const sums = this.#sumsOf(second)
    for (const [type, { packets, sizeBytes }] of Object.entries(byType) as [PacketType, PacketCount][]) {
      const total = this.#totals.get(type)
      this.#totals.set(type, {
        packets: (total?.packets ?? 0) + packets,
        sizeBytes: (total?.sizeBytes ?? 0) + sizeBytes,
      })
      if (type === 'ping') sums.pings += packets
      if (type === 'ping' || type === 'pong') {
        sums.heartbeats += packets
        sums.heartbeatBytes += sizeBytes
      } else sums.otherBytes += sizeBytes
    }
  }

  /** The seconds from `first` to before `end`, as far as they are kept. They are numbered from `origin`. */
  read(
    origin: number,
    first: number,
    end: number,
    { nodes, nodeTimeoutMs }: { nodes: number; nodeTimeoutMs: number },
  ): Omit<Traffic, 'predicted'> {
    const from = Math.max(first, end - KEPT_SECONDS)
    const seconds = Array.from({ length: Math.max(0, end - from) }, (_, at) => ({
      second: from + at - origin,
      ...(this.#seconds.get(from + at) ?? SILENT),
    }))
    // Nodes that met at the same time ping in waves, one every half node timeout.
    const recent = seconds.slice(-Math.max(MIN_MEAN_S, Math.ceil(nodeTimeoutMs / 1000)))
    const sum = (name: keyof Second): number => recent.reduce((total, second) => total + second[name], 0)
    const overS = recent.length
    return {
      seconds: seconds.map(({ second, heartbeatBytes, otherBytes }) => ({ second, heartbeatBytes, otherBytes })),
      measured:
        overS === 0
          ? undefined
          : {
              overS,
              bytesPerS: (sum('heartbeatBytes') + sum('otherBytes')) / overS,
              pingsPerS: sum('pings') / overS / Math.max(1, nodes),
              packetBytes: sum('heartbeatBytes') / Math.max(1, sum('heartbeats')),
            },
    }
  }

  #sumsOf(second: number): Second {
    const known = this.#seconds.get(second)
    if (known !== undefined) return known
    // The seconds that are not over yet take room, too.
    for (const old of this.#seconds.keys()) if (old < second - KEPT_SECONDS - 2) this.#seconds.delete(old)
    const sums = { ...SILENT }
    this.#seconds.set(second, sums)
    return sums
  }
}
