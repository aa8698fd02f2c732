import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { preloading } from '../../tools/support/preloading.ts'
import { isMissing, slotscope } from '../../tools/support/program.ts'
import { byTier } from '../../tools/support/tier.ts'
import { SlotWorker, TAGS } from './slot-worker.ts'
import { TribCluster } from './trib-cluster.ts'

const PRELOAD = preloading(new URL('../../tools/support/crash-after.ts', import.meta.url))
const SLOTS = 4
/** Looks at the cluster change nothing, and the verification takes many after the last change. */
const VIEWS = 'NODES|CLUSTER\r\n$4\r\nINFO|CONFIG'
const CRASHES_WITH_COPIES = 7

/** Slots are copied before clients can see the copies, and handed over in one stroke. */
describe.skipIf(isMissing('redis-server', 'copied slots on real servers'))('slots that are copied', () => {
  let cluster: TribCluster
  let client: Cluster
  /** Index of the node that has the slots. */
  let holder = 0

  beforeAll(async () => {
    cluster = await TribCluster.start('redis-server', { primaries: 3 })
    client = cluster.client()
  }, 60_000)
  afterAll(async () => {
    client.disconnect()
    await cluster.stop()
  })

  const argv = (): string[] => [
    'reshard',
    '--from',
    cluster.ids[holder]!,
    '--to',
    cluster.ids[1 - holder]!,
    '--slots',
    String(SLOTS),
    '--yes',
    cluster.address(2),
  ]
  const killable = (env: Record<string, string>): ReturnType<typeof slotscope> =>
    slotscope(['trib', ...argv()], {
      env: { XDG_DATA_HOME: cluster.journalFolder, ...PRELOAD, CRASH_SKIP: VIEWS, ...env },
      timeoutMs: 120_000,
    })
  const moved = async (): Promise<void> => {
    const { code, stdout, stderr } = await cluster.trib(...argv())
    expect(code, stdout + stderr).toBe(0)
    holder = 1 - holder
  }

  it('keep values of all types and times to live', async () => {
    const tag = `{${TAGS[0]!}}`
    await client.set(`${tag}:text`, 'word')
    await client.set(`${tag}:mortal`, 'word', 'PX', 500_000)
    await client.rpush(`${tag}:list`, ...Array.from({ length: 300 }, (_, i) => `item-${i}`))
    await client.zadd(`${tag}:zset`, 1.5, 'a', '2', 'b')
    await client.hset(`${tag}:hash`, 'field', 'a\r\nb\0')
    await moved()
    expect(await client.get(`${tag}:text`)).toBe('word')
    expect(await client.ttl(`${tag}:text`)).toBe(-1)
    expect(await client.pttl(`${tag}:mortal`)).toBeGreaterThan(400_000)
    expect(await client.pttl(`${tag}:mortal`)).toBeLessThanOrEqual(500_000)
    expect(await client.lrange(`${tag}:list`, 0, -1)).toHaveLength(300)
    expect(await client.zrange(`${tag}:zset`, '0', '-1', 'WITHSCORES')).toEqual(['a', '1.5', 'b', '2'])
    expect(await client.hget(`${tag}:hash`, 'field')).toBe('a\r\nb\0')
    await client.del(`${tag}:text`, `${tag}:mortal`, `${tag}:list`, `${tag}:zset`, `${tag}:hash`)
  }, 60_000)

  it('never show a key lost, twice or as it was before, whatever clients do meanwhile', async () => {
    const workers = Array.from({ length: 6 }, (_, i) => new SlotWorker(cluster.client(), i))
    await Promise.all(workers.map((worker) => worker.fill()))
    const moveOften = async (): Promise<void> => {
      try {
        for (let i = 0; i < byTier(2, 6); i++) await moved()
      } finally {
        for (const worker of workers) worker.stop()
      }
    }
    const [, ...operations] = await Promise.all([moveOften(), ...workers.map((worker) => worker.run())])
    expect(workers.flatMap((worker) => worker.failures)).toEqual([])
    process.stdout.write(`operations while slots moved there and back: ${operations.join(' ')}\n`)
    const expected = workers.reduce((sum, worker) => sum + worker.living, 0)
    expect(await cluster.keyTotal()).toBe(expected)
    await Promise.all(workers.map((worker) => worker.clear()))
  }, 120_000)

  it('leave no key that was deleted after a crash, wherever the process was killed', async () => {
    const keys = Array.from({ length: 40 }, (_, i) => `{${TAGS[i % 4]!}}:crash-${i}`)
    await Promise.all(keys.map((key) => client.set(key, key)))
    const file = join(cluster.journalFolder, 'count')
    expect((await killable({ CRASH_COUNT_FILE: file })).code).toBe(0)
    holder = 1 - holder
    const points = Number(readFileSync(file, 'utf8'))
    let unseen = 0
    let isRepeat = false
    // From the last command back into the copying. A point that leaves copies is tried with both resume and rollback.
    for (let point = points - 1; point > 0 && unseen < CRASHES_WITH_COPIES; point -= isRepeat ? 0 : 1) {
      const isSecond: boolean = isRepeat
      isRepeat = false
      const crashed = await killable({ CRASH_AFTER: String(point) })
      const operation = (await cluster.trib('resume')).stdout.match(/^reshard-\S+/m)?.[0]
      if (operation === undefined) {
        if (crashed.code === 0) holder = 1 - holder
        continue
      }
      if ((await cluster.keyTotal()) > keys.length) {
        unseen++
        isRepeat = !isSecond
      }
      const victim = keys[point % keys.length]!
      await client.del(victim)
      const verb = (point + Number(isSecond)) % 2 === 0 ? 'resume' : 'rollback'
      const healed = await cluster.trib(verb, operation)
      expect(healed.code, `${verb} after command ${point}: ${healed.stdout}${healed.stderr}`).toBe(0)
      if (verb === 'resume') holder = 1 - holder
      expect(await client.get(victim), `after ${verb} at command ${point}`).toBeNull()
      expect(await cluster.keyTotal(), `after ${verb} at command ${point}`).toBe(keys.length - 1)
      await client.set(victim, victim)
    }
    expect(unseen).toBe(CRASHES_WITH_COPIES)
    await Promise.all(keys.map((key) => client.del(key)))
  }, 240_000)

  it.each(['multi', 'exec'])(
    'are handed over one by one where %s is not allowed',
    async (command) => {
      const target = cluster.nodes[1 - holder]!
      const key = `{${TAGS[0]!}}:${command}`
      await client.set(key, 'word')
      await target.call('acl', 'setuser', 'default', `-${command}`)
      await target.call('config', 'resetstat')
      await moved()
      await target.call('acl', 'setuser', 'default', `+${command}`)
      // IMPORTING and NODE for each slot, and no STABLE.
      expect(await target.text('info', 'commandstats')).toContain(`cmdstat_cluster|setslot:calls=${2 * SLOTS},`)
      expect(await client.getdel(key)).toBe('word')
    },
    60_000,
  )

  it('go by MIGRATE where scripts are not allowed', async () => {
    await Promise.all(cluster.nodes.slice(0, 2).map((node) => node.call('acl', 'setuser', 'default', '-eval')))
    await client.set(`{${TAGS[1]!}}:plain`, 'word')
    await moved()
    await Promise.all(cluster.nodes.slice(0, 2).map((node) => node.call('acl', 'setuser', 'default', '+eval')))
    expect(await client.get(`{${TAGS[1]!}}:plain`)).toBe('word')
    expect(await cluster.keyTotal()).toBe(1)
  }, 60_000)
})
