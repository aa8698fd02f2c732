import { cpSync, rmSync } from 'node:fs'
import { expect } from 'vitest'
import { untilHealthy, type Pod, type PodCluster } from '../../tools/support/pod-cluster.ts'
import { startSlotscope } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { addresses, describePods, restartAt, trib, untilListed } from './pod-stories.ts'

const AOF = ['--appendonly', 'yes']
const FILL = `
  redis.call('DEL', '{a}1', '{a}2', '{a}3')
  for i = 1, 600 do redis.call('HSET', '{a}1', 'f' .. i, i); redis.call('SADD', '{a}2', 'm' .. i) end
  redis.call('XADD', '{a}3', '1-1', 'f', 'v')
  redis.call('XGROUP', 'CREATE', '{a}3', 'g', '0')
  redis.call('EXPIRE', '{a}4', 9000)`
const fix = (pods: Pod[], ...args: string[]) => trib('fix', pods[0], '--look-at', addresses(pods).join(), ...args)
const field = async (pod: Pod, name: string) => new RegExp(`^${name}:(\\w+)`, 'm').exec(await pod.call('INFO'))![1]

async function write([, , primary, replica]: Pod[], ...command: string[]): Promise<void> {
  await primary.call(...command)
  const offset = Number(await field(primary, 'master_repl_offset'))
  await until('the replica has the write', async () => Number(await field(replica, 'slave_repl_offset')) >= offset)
}

async function turnOnAof(pods: Pod[]): Promise<void> {
  for (const pod of pods) {
    await pod.call('CONFIG', 'SET', 'appendfsync', 'always')
    await pod.call('CONFIG', 'SET', 'appendonly', 'yes')
    await until(
      'the file is written',
      async () => !/aof_rewrite_(in_progress|scheduled):1/.test(await pod.call('INFO')),
    )
  }
  await write(pods, 'EVAL', FILL, '1', '{a}1')
}

async function moveAll(pods: Pod[], cluster: PodCluster): Promise<void> {
  await restartAt(
    pods,
    pods.map(() => cluster.newIp()),
    ...AOF,
  )
  await untilListed(pods, /fail/, 3)
}

describePods((story, kind) => {
  story('fix joins equal copies from append-only files', async (pods, cluster) => {
    await turnOnAof(pods)
    // The replica goes on counting this key once it has expired.
    await write(pods, 'SET', '{a}brief', 'v', 'PX', '1500')
    await moveAll(pods, cluster)
    expect(await fix(pods, '--dry-run')).toEqual({ code: 0, text: expect.stringContaining('compared first') })
    await expect(pods[2].call('GET', '{a}0')).rejects.toThrow('CLUSTERDOWN')
    expect(await fix(pods)).toEqual({ code: 0, text: expect.stringContaining('have the same keys, values') })
    await untilHealthy(pods)
  })

  const library = "#!lua name=late\nredis.register_function('f', function() return 1 end)"
  const lostWrites = [
    ['{a}1 in database 0', 'HSET', '{a}1', 'f7', 'later'],
    ['{a}4 in database 0', 'EXPIRE', '{a}4', '90000'],
    ['string, 6 bytes, lives for ever\n', 'SET', '{a}0', 'secret'],
    ['no such key', 'DEL', '{a}0'],
    ...(kind === 'redis-6.2' ? [] : [['library late', 'FUNCTION', 'LOAD', library]]),
    ...(/8\.8|valkey/.test(kind) ? [['{a}1 in database 0', 'HEXPIRE', '{a}1', '9000', 'FIELDS', '1', 'f7']] : []),
  ]
  for (const [reported, ...command] of lostWrites)
    story(`fix refuses a primary whose append-only file lacks one ${command[0]}`, async (pods, cluster) => {
      const primary = pods[2]
      const earlier = `${pods[0].folder}/earlier`
      await turnOnAof(pods)
      cpSync(primary.folder, earlier, { recursive: true })
      await write(pods, ...command)
      await Promise.all(pods.map((pod) => pod.kill()))
      rmSync(primary.folder, { recursive: true })
      cpSync(earlier, primary.folder, { recursive: true })
      await moveAll(pods, cluster)
      expect(await fix(pods)).toEqual({ code: 1, text: expect.stringContaining(reported) })
      expect(await primary.call('CLUSTER', 'INFO')).toContain('cluster_stats_messages_received:0')
      await expect(primary.call('GET', '{a}0')).rejects.toThrow('CLUSTERDOWN')
      expect(await fix(pods, '--accept-data-loss')).toMatchObject({ code: 0 })
      await untilHealthy(pods)
    })

  if (kind !== 'redis-6.2')
    story('a replica that has only functions is not taken for empty', async (pods, cluster) => {
      await write(pods, 'FLUSHALL')
      await write(pods, 'FUNCTION', 'LOAD', library)
      await pods[3].call('SAVE')
      await Promise.all(pods.map((pod, i) => pod.kill(...(i === 2 ? ['dump.rdb'] : []))))
      await restartAt(
        pods,
        pods.map(() => cluster.newIp()),
      )
      await untilListed(pods, /fail/, 3)
      expect(await fix(pods)).toEqual({
        code: 1,
        text: expect.stringContaining('has writes that the primary has lost'),
      })
    })

  for (const options of [[], ['--accept-data-loss']])
    story(`fix ${options.join()} saves what a replica drops, for trib restore`, async (pods, cluster) => {
      const [seed, , primary, replica] = pods
      await write(pods, 'MSET', '{a}deleted', 'only here', '{a}0', 'earlier')
      await replica.call('SAVE')
      await write(pods, 'DEL', '{a}deleted')
      await write(pods, 'SET', '{a}0', 'later')
      await primary.call('SAVE')
      await restartAt(
        pods,
        pods.map(() => cluster.newIp()),
      )
      await untilListed(pods, /fail/, 3)
      const { code, text } = await fix(pods, ...options)
      // That version's snapshots have no offsets to go by.
      if (kind === 'redis-6.2' && options.length === 0) return expect(code).toBe(1)
      expect({ code, text }).toEqual({ code: 0, text: expect.stringContaining(': 2. They are saved in') })
      await untilHealthy(pods)
      expect(await primary.call('GET', '{a}0')).toBe('later')
      expect(await trib('restore', seed, '--replace', /saved in (\S+)\. /.exec(text)![1])).toMatchObject({ code: 0 })
      expect([await primary.call('GET', '{a}deleted'), await primary.call('GET', '{a}0')]).toEqual([
        'only here',
        'earlier',
      ])
    })

  story('fix reads no value at a primary that may evict', async (pods, cluster) => {
    await turnOnAof(pods)
    await moveAll(pods, cluster)
    await pods[2].call('CONFIG', 'SET', 'maxmemory', '50mb')
    await pods[2].call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
    expect(await fix(pods)).toEqual({ code: 1, text: expect.stringContaining('evict keys') })
    expect(await fix(pods, '--accept-data-loss')).toEqual({
      code: 0,
      text: expect.stringContaining(': 5. They are saved'),
    })
    expect(await pods[2].call('INFO', 'commandstats')).not.toMatch(/dump|hgetall/)
  })

  story('fix waits for a replica that loads the sync which it has started', async (pods, cluster) => {
    await turnOnAof(pods)
    for (let i = 0; i < 200; i++) await write(pods, 'SETRANGE', `{a}k${i}`, '100000', 'x')
    await moveAll(pods, cluster)
    await pods[2].call('CONFIG', 'SET', 'rdbcompression', 'no')
    await pods[2].call('CONFIG', 'SET', 'repl-diskless-sync-delay', '0')
    await pods[3].call('CONFIG', 'SET', 'key-load-delay', '40000')
    expect(await fix(pods)).toEqual({ code: 0, text: expect.stringContaining('reached at their new addresses') })
  })

  story('fix takes no copies for equal that it may not read', async (pods, cluster) => {
    await turnOnAof(pods)
    await moveAll(pods, cluster)
    for (const rights of ['resetkeys ~{a}0', 'allkeys -dump', '+dump -config']) {
      await pods[3].call('ACL', 'SETUSER', 'default', ...rights.split(' '))
      expect(await fix(pods)).toEqual({ code: 1, text: expect.stringContaining('could not be compared') })
    }
    expect(await fix(pods, '--accept-data-loss')).toEqual({
      code: 1,
      text: expect.stringContaining('could not be saved'),
    })
    expect(await fix(pods, '--accept-data-loss', '--skip-backup')).toMatchObject({ code: 0 })
  })

  story('the next fix refuses reads again after a killed comparison', async (pods, cluster) => {
    const [a, b, primary] = pods
    await turnOnAof(pods)
    for (let batch = 0; batch < 25; batch++)
      await write(pods, 'MSET', ...Array.from({ length: 2000 }, (_, i) => [`{a}${batch}:${i}`, 'v']).flat())
    await moveAll(pods, cluster)
    const first = startSlotscope([
      'trib',
      'fix',
      '--yes',
      '--journal-dir',
      a.folder,
      '--look-at',
      addresses(pods).join(),
      a.address,
    ])
    await until('reads are allowed', () => primary.call('GET', '{a}0'), 60_000).finally(() => first.stop('SIGKILL'))
    expect(await fix(pods)).toMatchObject({ code: 0 })
    await Promise.all([a.kill(), b.kill()])
    await until('the cluster is down', async () => (await primary.call('CLUSTER', 'INFO')).includes('state:fail'))
    await expect(primary.call('GET', '{a}0')).rejects.toThrow('CLUSTERDOWN')
  })
})
