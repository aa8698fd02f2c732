import { describe, expect, it } from 'vitest'
import { CommandRun, type RunHost } from '../../../src-main/client/router/command-run.ts'
import { ConnectFailure, type ConnectFailureReason } from '../../../src-main/client/connect-failure.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import type { NodeConnection } from '../../../src-main/client/node-connection.ts'
import { SlotTable } from '../../../src-main/client/router/slot-table.ts'

const [OLD, NEW] = [7001, 7002].map((port) => ({ host: '127.0.0.1', port })) as [NodeAddress, NodeAddress]
const SLOT = 7

/** A cluster in which NEW has taken OLD's place, which the client learns when it reads the table anew. */
class Cluster implements RunHost {
  readonly mode = 'smart'
  readonly maxHops = 16
  readonly slots = new SlotTable()
  readonly directory = undefined
  readonly asked: number[] = []
  private readonly reason: ConnectFailureReason

  constructor(reason: ConnectFailureReason) {
    this.reason = reason
    this.slots.learn(SLOT, OLD)
  }

  isForeign(): boolean {
    return false
  }

  connectionTo(address: NodeAddress): Promise<NodeConnection> {
    this.asked.push(address.port)
    const failure = new ConnectFailure(this.reason, address, 'Server closed the connection')
    return Promise.resolve({
      send: () =>
        address.port === OLD.port ? Promise.reject(failure) : Promise.resolve({ type: 'integer', value: 2n }),
    } as unknown as NodeConnection)
  }

  moveTo(): void {}

  refreshSlots(): Promise<boolean> {
    this.slots.learn(SLOT, NEW)
    return Promise.resolve(true)
  }
}

const increment = (cluster: Cluster): CommandRun =>
  new CommandRun(cluster, { args: ['INCR', 'key'], keys: ['key'], slot: SLOT })

describe('a command whose node fails', () => {
  it('goes to the node that took its place, where it surely never arrived', async () => {
    const cluster = new Cluster('unreachable')
    expect(await increment(cluster).run({ address: OLD, reason: 'slot-table', asking: false })).toMatchObject({
      value: 2n,
    })
    expect(cluster.asked).toEqual([OLD.port, NEW.port])
  })

  it.each(['lost', 'timeout'] as const)('is not sent again where it may have been carried out (%s)', async (reason) => {
    const cluster = new Cluster(reason)
    await expect(increment(cluster).run({ address: OLD, reason: 'slot-table', asking: false })).rejects.toMatchObject({
      reason,
    })
    expect(cluster.asked).toEqual([OLD.port])
  })
})
