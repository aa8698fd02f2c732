import type { Cluster } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isKindMissing, KIND_NAMES, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { wrongSamples, writeSamples } from './sample-data.ts'
import { TribCluster } from './trib-cluster.ts'

const KINDS = variants<ServerKind>(['slotscope', ...REAL_KINDS], 'redis-8')
/** Some everywhere, and a crowd in one slot that is among those that move. */
const KEYS = [
  ...Array.from({ length: 2000 }, (_, i) => `key:${i}`),
  ...Array.from({ length: 3000 }, (_, i) => `{3560}:${i}`),
]

/** What the articles about Redis Cluster do by hand, one command after the other. */
for (const kind of KINDS) {
  describe.skipIf(isKindMissing(kind, 'the story of a cluster on real servers'))(
    `the story of a cluster on ${KIND_NAMES[kind]}`,
    { timeout: 240_000 },
    () => {
      let cluster: TribCluster
      let client: Cluster
      const idOf = (index: number): string => cluster.ids[index]!
      const succeed = async (...args: string[]): Promise<string> => {
        const { code, stdout, stderr } = await cluster.trib(...args)
        expect(code, stdout + stderr).toBe(0)
        expect(stderr).toBe('')
        return stdout
      }

      beforeAll(async () => {
        cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1, spare: 4 })
        // Slots that go as a whole change hands by the hundred in one moment: a client that follows MOVED without a pause may run out of redirections.
        client = cluster.client(kind === 'valkey-9' ? 10 : 0)
        await writeSamples(client, KEYS)
      })
      afterAll(async () => {
        client.disconnect()
        await cluster.stop()
      })

      it('adds a primary, and a replica of it', async () => {
        expect(await succeed('add-node', cluster.address(6), cluster.address(0))).toContain(
          '[OK] New node added correctly.',
        )
        expect(
          await succeed('add-node', '--slave', '--master-id', idOf(6), cluster.address(7), cluster.address(0)),
        ).toContain(`>>> Configure node as replica of ${cluster.address(6)}.`)
        await until('the replica is one', async () =>
          (await cluster.nodes[7]!.text('cluster', 'nodes')).includes(`myself,slave ${idOf(6)}`),
        )
      })

      it('moves 4096 slots to it from all, while a client writes and reads without one failed or lost operation', async () => {
        const traffic = startTraffic(client)
        const stdout = await succeed(
          'reshard',
          '--from',
          'all',
          '--to',
          idOf(6),
          '--slots',
          '4096',
          '--yes',
          cluster.address(0),
        )
        const { operations, failures } = await traffic.stop()
        expect(stdout).toContain('Ready to move 4096 slots.')
        expect(failures).toEqual([])
        expect(operations).toBeGreaterThan(50)
        expect(await wrongSamples(client, KEYS)).toEqual([])
      })

      it('needs no rebalancing within 2 %', async () => {
        expect(await succeed('rebalance', cluster.address(0))).toContain(
          '*** No rebalancing needed! All nodes are within the 2.00% threshold.',
        )
      })

      it('refuses to remove a primary with slots', async () => {
        const { code, stderr } = await cluster.trib('del-node', cluster.address(0), idOf(6))
        expect(code).toBe(1)
        expect(stderr).toContain(`[ERR] Node ${cluster.address(6)} is not empty! Reshard data away and try again.`)
      })

      it('drains it into the others in equal parts', async () => {
        const stdout = await succeed('rebalance', '--weight', `${idOf(6)}=0`, cluster.address(0))
        expect([...stdout.matchAll(/^Moving (\d+) slots/gm)].map((match) => match[1]).sort()).toEqual([
          '1365',
          '1365',
          '1366',
        ])
        // A replica of Valkey 8.1 whose primary gives its last slot away may stand still for 5 s. The others take it for failed only after 3 s of that.
        const follows = new RegExp(
          `master_port:(${[0, 1, 2].map((index) => cluster.nodes[index]!.port).join('|')})\\s+master_link_status:up`,
        )
        await until(
          'its replica follows another primary',
          async () => follows.test(await cluster.nodes[7]!.text('info', 'replication')),
          60_000,
        )
        for (const node of cluster.nodes)
          await until('every node is well', async () => !(await node.text('cluster', 'nodes')).includes('fail'))
      })

      it('removes it and its replica, and the cluster is whole', async () => {
        await succeed('del-node', cluster.address(0), idOf(7))
        await succeed('del-node', cluster.address(0), idOf(6))
        const check = await succeed('check', cluster.address(0))
        expect(check).toContain('[OK] All nodes agree about slots configuration.')
        expect(check).not.toContain(idOf(6))
        expect(await wrongSamples(client, KEYS)).toEqual([])
        expect(await cluster.nodes[6]!.text('cluster', 'info')).toContain('cluster_known_nodes:1')
      })

      it('grows and shrinks as one command each', async () => {
        const grown = await succeed(
          'grow',
          '--yes',
          '--replicas',
          '1',
          cluster.address(0),
          cluster.address(8),
          cluster.address(9),
        )
        expect(grown).toContain(`New master: ${cluster.address(8)}`)
        expect(await succeed('info', cluster.address(0))).toMatch(
          new RegExp(`${cluster.address(8)} .* 4096 slots \\| 1 slaves\\.`),
        )
        await succeed('shrink', '--yes', cluster.address(0), idOf(8), idOf(9))
        expect(await succeed('info', cluster.address(0))).toContain(' keys in 3 masters.')
        expect(await wrongSamples(client, KEYS)).toEqual([])
      })
    },
  )
}

/** Writes and reads back as fast as one client goes, until stopped. */
function startTraffic(client: Cluster): { stop(): Promise<{ operations: number; failures: string[] }> } {
  let running = true
  let operations = 0
  const failures: string[] = []
  const loop = (async () => {
    while (running) {
      const key = `traffic:${operations++ % 2000}`
      try {
        await client.set(key, operations)
        const value = await client.get(key)
        if (value !== String(operations)) failures.push(`${key}: ${value} in place of ${operations}`)
      } catch (error) {
        failures.push(`${key}: ${String(error)}`)
      }
    }
  })()
  return {
    async stop() {
      running = false
      await loop
      return { operations, failures }
    },
  }
}
