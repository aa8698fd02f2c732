import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { ConnectFailure } from '../../../src-main/client/connect-failure.ts'
import { DEFAULT_MOVE_SETTINGS, reshard, rollBackOperation, TribRefusal } from '../../../src-main/trib/api.ts'
import { beforeCommand } from '../../tools/support/before-command.ts'
import { isKindMissing, KIND_NAMES, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { describeOn } from './on-kinds.ts'
import { KeyLedger } from './safe-moves/key-ledger.ts'
import { TribCluster } from './trib-cluster.ts'

const KINDS = variants<ServerKind>(['slotscope', ...REAL_KINDS], 'redis-server', 'valkey-9')
for (const kind of KINDS) {
  describe.skipIf(isKindMissing(kind, 'epochs of real nodes'))(
    `slots moved right after their owner took a new epoch, on ${KIND_NAMES[kind]}`,
    () => {
      let cluster: TribCluster
      beforeAll(async () => {
        cluster = await TribCluster.start(kind, { primaries: 3 })
      }, 60_000)
      afterAll(() => cluster?.stop())

      /** A node's own configEpoch. */
      async function epochOf(index: number): Promise<bigint> {
        const line = (await cluster.nodes[index]!.text('cluster', 'nodes'))
          .split('\n')
          .find((one) => one.includes('myself'))
        return BigInt(line!.split(' ')[6]!)
      }

      it('get a greater one, of which the old owner knows: nobody resolves a collision in favour of who gave them away', async () => {
        for (let round = 0; round < 6; round++) {
          const [from, to] = round % 2 === 0 ? [0, 1] : [1, 0]
          await cluster.nodes[from]!.call('cluster', 'bumpepoch')
          const bumped = await epochOf(from)
          const { code, stdout, stderr } = await cluster.trib(
            'reshard',
            '--from',
            cluster.ids[from]!,
            '--to',
            cluster.ids[to]!,
            '--slots',
            '4',
            '--yes',
            cluster.address(2),
          )
          expect(code, stdout + stderr).toBe(0)
          expect(await epochOf(from)).toBe(bumped)
          expect(await epochOf(to)).toBeGreaterThan(bumped)
        }
      }, 60_000)
    },
  )
}

/** What tells a node at once that another has taken a new epoch (CLUSTERMSG_TYPE_PONG). */
const PONG = '1'

describeOn(
  variants(REAL_KINDS, 'redis-8', 'valkey-8'),
  "slots of %s that are taken back before their old owner has heard of the new one's epoch",
  (kind) => {
    let cluster: TribCluster
    afterEach(async () => {
      vi.restoreAllMocks()
      await cluster?.stop()
    })

    it('keep their keys', async () => {
      cluster = await TribCluster.start(kind, { primaries: 3 })
      // Of two nodes with the same epoch the one with the smaller id takes a greater.
      const [to, from] = cluster.ids[0]! < cluster.ids[1]! ? [0, 1] : [1, 0]
      if (from === 1)
        expect(
          (
            await cluster.trib(
              'reshard',
              '--from',
              cluster.ids[0]!,
              '--to',
              cluster.ids[1]!,
              '--slots',
              '3',
              '--yes',
              cluster.address(2),
            )
          ).code,
        ).toBe(0)
      const [source, target] = [cluster.nodes[from]!, cluster.nodes[to]!]
      const ledger = new KeyLedger(cluster)
      await ledger.fill(source, { slots: 3, keysPerSlot: 20 })
      const request = {
        seed: { host: '127.0.0.1', port: source.port },
        journalFolder: cluster.journalFolder,
        onEvent: () => undefined,
      }
      beforeCommand(/SETSLOT \d+ NODE/, () => {
        throw new ConnectFailure('lost', { host: '127.0.0.1', port: target.port }, 'Server closed the connection')
      })
      const refusal = await reshard({
        ...request,
        settings: { ...DEFAULT_MOVE_SETTINGS, migration: 'keys' },
        from: [cluster.ids[from]!],
        to: cluster.ids[to]!,
        slotCount: 3,
      }).then(
        () => undefined,
        (error: unknown) => error,
      )
      expect(refusal).toBeInstanceOf(TribRefusal)
      vi.restoreAllMocks()

      await source.call('debug', 'drop-cluster-packet-filter', PONG)
      // In between, the target still claims the slots.
      const between = beforeCommand(
        new RegExp(`SETSLOT \\d+ NODE ${cluster.ids[from]!}`),
        () => pause(3000),
        target.port,
      )
      await rollBackOperation((refusal as TribRefusal).operationId!, request)
      expect(between.happened()).toBe(true)
      await source.call('debug', 'drop-cluster-packet-filter', '-1')
      expect(await ledger.faults()).toEqual([])
    })
  },
)
