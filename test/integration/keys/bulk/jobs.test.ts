import { join } from 'node:path'
import type { Redis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { BulkOrder } from '../../../../src-main/contract/bulk.ts'
import { quitQuestion } from '../../../../src-main/desktop/questions.ts'
import { wordsIn } from '../../../../src-main/desktop/words.ts'
import { isKindMissing, KIND_NAMES } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { BulkLab, fill } from './bulk-lab.ts'

const ALL = { pattern: '' }

for (const kind of variants(['slotscope', 'redis-server', 'redis-8', 'valkey-9'], 'redis-server')) {
  describe.skipIf(isKindMissing(kind, 'bulk work'))(`bulk work on ${KIND_NAMES[kind]}`, () => {
    let lab: BulkLab
    let ports: number[]
    let nodes: [Redis, Redis, Redis]
    let connectionId: string

    beforeAll(async () => {
      lab = await BulkLab.open()
      ports = (await lab.sandbox(kind, { replicas: 0, nodeTimeoutMs: 60_000 })).addresses.map(({ port }) => port)
      nodes = ports.map((port) => lab.client(port)) as typeof nodes
      connectionId = await lab.connect(ports[0]!, { name: 'shop' })
    })
    beforeEach(async () => void (await Promise.all(nodes.map((node) => node.flushall()))))
    afterAll(() => lab.close())

    const keysLeft = async (): Promise<string[]> =>
      (await Promise.all(nodes.map((node) => node.keys('*')))).flat().sort()
    const copyOrder = (oldPrefix: string, newPrefix: string, targetId = connectionId): BulkOrder => ({
      kind: 'copy',
      filter: ALL,
      targetId,
      oldPrefix,
      newPrefix,
      replaces: false,
    })
    const untilBlocked = (node: Redis): Promise<boolean> =>
      until('a write waits', async () => /blocked_clients:[1-9]/.test(await node.info('clients')))

    /** Starts a delete whose first batch waits at the first node until `meanwhile` is done. */
    async function interrupted(id: string, meanwhile: (jobId: string) => Promise<unknown>) {
      await nodes[0].call('CLIENT', 'PAUSE', '100000', 'WRITE')
      const jobId = await lab.start(id, { kind: 'delete', filter: ALL })
      await untilBlocked(nodes[0])
      await meanwhile(jobId)
      await nodes[0].call('CLIENT', 'UNPAUSE')
      return lab.ended(jobId)
    }

    it('counts the keys of each node before anything changes', async () => {
      await Promise.all(nodes.flatMap((node, index) => [fill(node, 'a:', 100 * (index + 1)), fill(node, 'b:', 7)]))
      await lab.page.value('bulk.preview', { previewId: '1', connectionId, filter: { pattern: 'a:*' }, speed: 'fast' })
      const { keyCount, names, walk } = await until('the count is over', () =>
        lab.page.events('bulk.previewed').find(({ isOver }) => isOver),
      )
      expect([
        keyCount,
        names.length,
        walk!.shards.map(({ foundCount }) => foundCount).sort(),
        (await keysLeft()).length,
      ]).toEqual([600, 6, [100, 200, 300], 621])
    })

    it('is interrupted twice, outlives its page, and is finished by a third run', async () => {
      await fill(nodes[0], 'k:', 4000)
      const first = await interrupted(connectionId, async (jobId) => {
        await lab.reload()
        expect(quitQuestion(lab.services.underWay(), wordsIn('en'), false)?.detail).toContain('keys of shop (delete)')
        await lab.page.value('bulk.stop', { jobId })
      })
      expect(first).toMatchObject({ state: 'stopped', total: { done: 4000 - (await nodes[0].dbsize()), unknown: 0 } })
      const otherId = await lab.connect(ports[1]!)
      const second = await interrupted(otherId, (jobId) =>
        Promise.all([lab.page.value('connection.update', { connectionId: otherId, readOnly: true }), lab.ended(jobId)]),
      )
      expect(second).toMatchObject({
        state: 'stopped',
        total: { done: 0 },
        remarks: [{ text: 'The connection was made read-only.' }],
      })
      expect(second.total.unknown).toBeGreaterThan(0)
      expect(
        await lab.page.call('bulk.start', {
          connectionId: otherId,
          order: { kind: 'delete', filter: ALL },
          speed: 'fast',
        }),
      ).toMatchObject({ code: 'READ_ONLY' })
      const leftCount = await nodes[0].dbsize()
      expect(leftCount).toBeGreaterThan(0)
      expect(await lab.run(connectionId, { kind: 'delete', filter: ALL })).toMatchObject({
        state: 'complete',
        total: { done: leftCount },
      })
      expect([await keysLeft(), lab.services.underWay().changes]).toEqual([[], []])
    })

    it('sets and removes expiries of the keys that match', async () => {
      const keys = await fill(nodes[1], 'k:', 4)
      await nodes[1].expire(keys[0]!, 50)
      const ttls = (): Promise<number[]> =>
        Promise.all(keys.map(async (key) => Math.ceil((await nodes[1].ttl(key)) / 1000)))
      expect(
        await lab.run(connectionId, {
          kind: 'expire',
          filter: { pattern: '', expiry: 'never', type: 'string' },
          seconds: 9000,
        }),
      ).toMatchObject({ state: 'complete', total: { done: 3 } })
      expect(await ttls()).toEqual([1, 9, 9, 9])
      expect((await lab.run(connectionId, { kind: 'expire', filter: { pattern: '', expiry: 60 } })).total.done).toBe(1)
      expect(await nodes[1].ttl(keys[0]!)).toBe(-1)
      expect(
        (await lab.run(connectionId, { kind: 'delete', filter: { pattern: '', expiry: 'some' } })).total.done,
      ).toBe(3)
      expect(await keysLeft()).toEqual([keys[0]])
    })

    it('leaves a key alone that was replaced between the look and the delete', async () => {
      const [changed] = await fill(nodes[0], 'k:', 2)
      await nodes[0].call('CLIENT', 'PAUSE', '100000', 'WRITE')
      // Writes that wait run in the order in which they came.
      const replaced = lab
        .client(ports[0]!)
        .eval("redis.call('DEL', KEYS[1]) return redis.call('HSET', KEYS[1], 'f', 'v')", 1, changed!)
      await untilBlocked(nodes[0])
      const jobId = await lab.start(connectionId, { kind: 'delete', filter: { pattern: '', type: 'string' } })
      await until('the delete waits too', async () => /blocked_clients:2/.test(await nodes[0].info('clients')))
      await Promise.all([nodes[0].call('CLIENT', 'UNPAUSE'), replaced])
      expect(await lab.ended(jobId)).toMatchObject({ state: 'complete', total: { done: 1, skipped: 1 } })
      expect(await keysLeft()).toEqual([changed])
    })

    it('names each key that the user may not touch, and gets by without UNLINK, scripts and MEMORY', async () => {
      await Promise.all(
        nodes.map((node) =>
          node.call(
            'ACL',
            'SETUSER',
            'limited',
            'on',
            '>secret',
            '~mine:*',
            '%R~*',
            '+@all',
            '-unlink',
            '-eval',
            '-memory',
          ),
        ),
      )
      const [, theirs] = await Promise.all([fill(nodes[0], 'mine:', 3), fill(nodes[2], 'theirs:', 2)])
      const limitedId = await lab.connect(ports[0]!, { username: 'limited', password: 'secret' })
      expect(
        await lab.run(limitedId, { kind: 'export', filter: ALL, format: 'csv', path: join(lab.home, 'limited') }),
      ).toMatchObject({ state: 'complete', total: { done: 5 } })
      const { jobId, state, total } = await lab.run(limitedId, {
        kind: 'delete',
        filter: { pattern: '', type: 'string' },
      })
      expect([state, total.done, await keysLeft()]).toEqual(['incomplete', 3, theirs])
      expect(
        (await lab.page.value('bulk.problems', { jobId }))
          .map(({ key, outcome, node, reason }) => [key, outcome, node?.port, reason.slice(0, 6)])
          .sort(),
      ).toEqual(theirs.map((key) => [key, 'failed', ports[2], 'NOPERM']))
    })

    it('never copies its own copies, also over a second connection to the same cluster', async () => {
      const keys = (await Promise.all(nodes.map((node) => fill(node, 'k:', 1500)))).flat()
      const otherId = await lab.connect(ports[2]!)
      expect(
        await lab.page.call('bulk.start', { connectionId, order: copyOrder('', '', otherId), speed: 'fast' }),
      ).toMatchObject({ message: expect.stringContaining('onto itself') })
      expect(await lab.run(connectionId, copyOrder('', 'copy:', otherId))).toMatchObject({
        state: 'complete',
        total: { done: 4500, skipped: 0 },
      })
      expect((await lab.run(connectionId, copyOrder('', 'copy:'))).total.done).toBe(0)
      expect(await keysLeft()).toEqual([...keys, ...keys.map((key) => `copy:${key}`)].sort())
    })

    it('finds keys on both sides of a slot that is moving, but does not call that complete', async () => {
      const keys = await fill(nodes[0], 'k:', 10)
      const slot = await nodes[0].cluster('KEYSLOT', keys[0]!)
      const [from, to] = await Promise.all([nodes[0].cluster('MYID'), nodes[1].cluster('MYID')])
      await nodes[1].call('CLUSTER', 'SETSLOT', slot, 'IMPORTING', from)
      await nodes[0].call('CLUSTER', 'SETSLOT', slot, 'MIGRATING', to)
      await nodes[0].call('MIGRATE', '127.0.0.1', ports[1]!, '', 0, 20_000, 'KEYS', ...keys.slice(0, 4))
      const moving = {
        state: 'incomplete',
        total: { done: 10, gone: 0, failed: 0 },
        remarks: [{ text: expect.stringContaining('Slots were moving') }],
      }
      expect(
        await lab.run(connectionId, { kind: 'export', filter: ALL, format: 'jsonl', path: join(lab.home, 'moving') }),
      ).toMatchObject(moving)
      expect(await lab.run(connectionId, { kind: 'delete', filter: ALL })).toMatchObject(moving)
      expect(await keysLeft()).toEqual([])
    })
  })
}
