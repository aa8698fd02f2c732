import { BUS_REPORT_EVERY_MS, busClockMs } from '../engine/bus-batches.ts'
import type { BusMember, BusReport } from '../engine/bus/bus-report.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import { BusRecord } from './bus-record.ts'
import type { GossipSnapshot, GossipQuery } from './gossip-data.ts'

/** A second counts as over when the threads have had time to report it. */
const REPORTED_AFTER_MS = 3 * BUS_REPORT_EVERY_MS

/** The cluster bus of a sandbox's built-in nodes. They report only while it has a reader, and each reader has a record of its own. */
export class SandboxBus {
  readonly #sandbox: Sandbox
  readonly #records = new Set<BusRecord>()
  /** By port, as they last reported. */
  readonly #members = new Map<number, BusMember>()

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox
  }

  open(): BusRecord {
    if (this.#records.size === 0) this.#sandbox.observeBus((report, members) => this.#take(report, members))
    const record = new BusRecord(busClockMs())
    this.#records.add(record)
    return record
  }

  close(record: BusRecord): void {
    this.#records.delete(record)
    if (this.#records.size === 0) this.#sandbox.observeBus(undefined)
  }

  look(record: BusRecord, query: GossipQuery): GossipSnapshot {
    const nowMs = busClockMs()
    this.#nameMembers(record)
    return record.look(query, nowMs, nowMs - REPORTED_AFTER_MS)
  }

  #take(report: BusReport, members: ReadonlyMap<number, BusMember>): void {
    for (const [port, member] of members) this.#members.set(port, member)
    for (const record of this.#records) {
      this.#nameMembers(record)
      record.add(report)
    }
  }

  #nameMembers(record: BusRecord): void {
    record.setMembers(
      this.#sandbox.snapshot.nodes.map(({ port, nodeId, status }) => {
        const member = this.#members.get(port) ?? { nodeId, knownNodes: 0, nodeTimeoutMs: 0 }
        return { ...member, name: String(port), isRunning: status === 'running' }
      }),
    )
  }
}
