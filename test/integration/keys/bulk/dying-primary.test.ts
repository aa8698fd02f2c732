import type { Redis } from 'ioredis'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { JobReport } from '../../../../src-main/contract/bulk.ts'
import { isKindMissing, KIND_NAMES } from '../../../tools/support/server-kinds.ts'
import { IS_FULL } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { BulkLab, fill } from './bulk-lab.ts'

const KEYS_A_NODE = 5000
const DELETE = { kind: 'delete', filter: { pattern: 'old:*' } } as const

let lab: BulkLab
beforeEach(async () => void (lab = await BulkLab.open()))
afterEach(() => lab.close())

const rowOf = ({ nodes }: JobReport, port: number): JobReport['nodes'][number] | undefined =>
  nodes.find(({ node }) => node?.port === port)
const pauseWrites = (node: Redis): Promise<unknown> => node.call('CLIENT', 'PAUSE', '100000', 'WRITE')

/** Lets a node delete some keys, and then holds a batch of deletes without an answer. */
async function holdHalfway(node: Redis, keyCount: number): Promise<void> {
  while ((await node.dbsize()) === keyCount);
  await pauseWrites(node)
  await until(
    'a delete waits',
    async () =>
      /cmd=unlink/.test(String(await node.call('CLIENT', 'LIST'))) &&
      /blocked_clients:[1-9]/.test(await node.info('clients')),
  )
}

for (const kind of ['slotscope', 'redis-server', 'valkey-9'] as const) {
  describe.skipIf(isKindMissing(kind, 'a bulk delete with a dying primary'))(
    `a bulk delete on ${KIND_NAMES[kind]}`,
    () => {
      async function filledCluster(replicas: number) {
        const sandbox = await lab.sandbox(kind, { replicas, nodeTimeoutMs: 2000 })
        const ports = sandbox.nodes.filter(({ role }) => role === 'primary').map(({ port }) => port)
        const nodes = ports.map((port) => lab.client(port))
        for (const node of nodes) await Promise.all([fill(node, 'old:', KEYS_A_NODE), fill(node, 'kept:', 10)])
        return {
          sandbox,
          ports: ports as [number, number, number],
          nodes: nodes as [Redis, Redis, Redis],
          connectionId: await lab.connect(ports[0]!),
        }
      }

      /** From now on the replica misses what its primary does. */
      async function cutOffReplica(primary: Redis): Promise<{ port: number; client: Redis }> {
        const port = Number(/port=(\d+)/.exec(await primary.info('replication'))![1])
        const client = lab.client(port)
        await until('the replica has all keys', async () => (await client.dbsize()) === (await primary.dbsize()))
        await client.config('SET', 'masteruser', 'nobody', 'masterauth', 'wrong')
        await primary.call('CLIENT', 'KILL', 'TYPE', 'replica')
        return { port, client }
      }

      it.runIf(IS_FULL || kind === 'valkey-9')(
        'says what a primary without a replica has done, and what nobody knows',
        async () => {
          const { sandbox, ports, nodes, connectionId } = await filledCluster(0)
          const jobId = await lab.start(connectionId, DELETE, 'normal')
          await holdHalfway(nodes[1], KEYS_A_NODE + 10)
          const leftOnDead = new Set(await nodes[1].keys('old:*'))
          await sandbox.kill(ports[1])
          const job = await lab.ended(jobId)

          expect(job.state).toBe('incomplete')
          expect(job.remarks).toContainEqual(
            expect.objectContaining({
              isGap: true,
              node: expect.objectContaining({ port: ports[1] }),
              text: expect.stringContaining('not scanned to its end'),
            }),
          )
          const dead = rowOf(job, ports[1])!
          // The node may have run the first commands of the batch that it did not finish.
          expect(KEYS_A_NODE - leftOnDead.size).toBeGreaterThanOrEqual(dead.done)
          expect(KEYS_A_NODE - leftOnDead.size).toBeLessThan(dead.done + dead.unknown)
          expect(dead.leftCount).toBeUndefined()
          const listed = await lab.savedReport(job)
          expect(listed.filter(({ what }) => what === 'unknown').length).toBe(dead.unknown)
          // The others refuse once the cluster is down. Each key that they still have must be listed.
          for (const at of [0, 2] as const) {
            const left = await nodes[at].keys('old:*')
            expect(rowOf(job, ports[at])).toMatchObject({
              done: KEYS_A_NODE - left.length,
              failed: left.length,
              unknown: 0,
              leftCount: left.length,
            })
            expect(
              listed
                .filter(({ what, node }) => what === 'failed' && node!.includes(`:${ports[at]}`))
                .map(({ key }) => key)
                .sort(),
            ).toEqual(left.sort())
            expect(await nodes[at].keys('kept:*')).toHaveLength(10)
          }
        },
      )

      it.runIf(IS_FULL || kind === 'redis-server')(
        'follows a failover, and notices keys that a replica brings back',
        async () => {
          const { sandbox, ports, nodes, connectionId } = await filledCluster(1)
          const heir = await cutOffReplica(nodes[1])
          const jobId = await lab.start(connectionId, DELETE, 'normal')
          await holdHalfway(nodes[1], KEYS_A_NODE + 10)
          await sandbox.kill(ports[1])
          const job = await lab.ended(jobId)
          expect(job).toMatchObject({ state: 'complete', total: { done: 3 * KEYS_A_NODE, failed: 0, unknown: 0 } })
          expect(job.remarks).toMatchObject([{ isGap: false, node: { port: heir.port } }])
          for (const node of [nodes[0], heir.client, nodes[2]])
            expect([await node.keys('old:*'), await node.dbsize()]).toEqual([[], 10])

          // This primary dies only after it has confirmed all its deletes.
          await Promise.all([fill(nodes[0], 'old:', 50), fill(nodes[2], 'old:', 50)])
          const second = await cutOffReplica(nodes[2])
          await pauseWrites(nodes[0])
          const secondId = await lab.start(connectionId, DELETE)
          await until('its scan is over', async () =>
            (await lab.report(secondId)).walk?.shards.some(
              ({ node, state }) => node.port === ports[2] && state === 'done',
            ),
          )
          await sandbox.kill(ports[2])
          await nodes[0].call('CLIENT', 'UNPAUSE')
          const undone = await lab.ended(secondId)
          expect(undone).toMatchObject({ state: 'incomplete', total: { done: 100 } })
          expect(rowOf(undone, second.port)?.leftCount).toBe(50)
          expect(
            (await lab.savedReport(undone))
              .filter(({ what }) => what === 'left')
              .map(({ key }) => key)
              .sort(),
          ).toEqual((await second.client.keys('old:*')).sort())
          expect(await lab.run(connectionId, DELETE)).toMatchObject({ state: 'complete', total: { done: 50 } })
        },
      )
    },
  )
}

it('an import does not call itself complete when a primary dies after it has confirmed its keys', async () => {
  const sandbox = await lab.sandbox('slotscope', { replicas: 0, nodeTimeoutMs: 60_000 })
  const [held, dying] = sandbox.addresses.map(({ port }) => ({ port, client: lab.client(port) }))
  const connectionId = await lab.connect(held!.port)
  await pauseWrites(held!.client)
  await lab.upload(Buffer.from(`key,value\n${Array.from({ length: 60 }, (_, index) => `k${index},v\n`).join('')}`))
  const jobId = await lab.start(connectionId, { kind: 'import', fileName: 'keys.csv', replaces: false })
  await until('it has written keys', async () => (await dying!.client.dbsize()) > 0)
  await sandbox.kill(dying!.port)
  await held!.client.call('CLIENT', 'UNPAUSE')
  expect(await lab.ended(jobId)).toMatchObject({
    state: 'incomplete',
    total: { done: 60 },
    remarks: [
      { node: { port: dying!.port }, text: expect.stringContaining('may be lost') },
      { text: expect.stringContaining('could not be read back') },
    ],
  })
})
