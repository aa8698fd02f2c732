import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { promote } from '../../../../src-main/trib/switchover/promotion.ts'
import { readGroup, readServer } from '../../../../src-main/trib/switchover/replication-group.ts'
import { SentinelGroup } from '../../../../src-main/trib/switchover/sentinel-group.ts'
import { Servers } from '../../../../src-main/trib/switchover/servers.ts'
import { diagnoseLive } from '../../../tools/support/doctor.ts'
import { startSlotscope } from '../../../tools/support/program.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { underLoad } from '../../doctor/incident-servers.ts'
import { addressOf, KINDS } from '../../doctor/sentinel-lab.ts'
import { lackingAt, roleOf, settingOf, startWatched, switchover, writeEverywhere } from './switchover-lab.ts'

describe.each(KINDS)('trib switchover under sentinels, on %s', { timeout: 180_000 }, (kind) => {
  it('promotes the named replica against the sentinels’ preference, and loses no acknowledged write', async () => {
    const { nodes, sentinels, option } = await startWatched(kind)
    const [former, successor, other] = nodes
    await other.call('config', 'set', 'replica-priority', 50)
    expect((await switchover(successor)).stderr).toContain('name one with --sentinel')
    const stop = writeEverywhere(nodes)
    const { code, stderr } = await switchover(successor, ...option)
    const acknowledged = await stop()
    expect([code, stderr]).toEqual([0, ''])
    expect(acknowledged.some((member) => member.startsWith(`${former.port}:`))).toBe(true)
    expect(await lackingAt(successor, acknowledged)).toEqual([])
    const follows = `replica of ${successor.port}`
    expect(await Promise.all(nodes.map(roleOf))).toEqual([follows, 'primary', follows])
    for (const sentinel of sentinels) expect(Number((await sentinel.primary()).port)).toBe(successor.port)
    expect(await settingOf(successor, 'replica-priority')).toBe('100')
    const files = nodes.map(({ folder }) => readFileSync(join(folder, 'redis.conf'), 'utf8'))
    expect(files.join()).not.toMatch(/min-replicas-to-write [1-9]|replica-priority 1\n/)
  })

  it('loses no write if it is killed while the sentinels work, and a second run finishes', async () => {
    const { nodes, option } = await startWatched(kind)
    const [former, successor, other] = nodes
    await other.call('config', 'set', 'replica-priority', 0)
    const stop = writeEverywhere(nodes)
    const run = startSlotscope(['trib', 'switchover', addressOf(successor), '--yes', ...option])
    await until('it is promoted', async () => (await roleOf(successor)) === 'primary', 60_000)
    await run.stop('SIGKILL')
    // On a busy machine the first run may get to its end.
    const wasInterrupted = (await settingOf(former, 'min-replicas-to-write')) !== '0'
    expect((await switchover(successor, ...option)).code).toBe(wasInterrupted ? 0 : 1)
    expect(await lackingAt(successor, await stop())).toEqual([])
    expect([await roleOf(former), await settingOf(former, 'min-replicas-to-write')]).toEqual([
      `replica of ${successor.port}`,
      '0',
    ])
  })

  it.skipIf(kind === 'redis-6.2')('refuses if the sentinels may not promote the replica', async () => {
    const { nodes, option } = await startWatched(kind)
    await nodes[1].call('acl', 'setuser', 'default', '-slaveof')
    expect((await switchover(nodes[1], ...option)).stderr).toContain('may not run SLAVEOF NO ONE')
    expect(await nodes[0].call('set', 'still', 'primary')).toBe('OK')
  })

  it('is an error for the doctor if the promotion fails while writes are blocked', async () => {
    const { nodes, sentinels } = await startWatched(kind)
    const [primary, ...replicas] = nodes
    for (const replica of replicas) await replica.call('acl', 'setuser', 'default', '-slaveof')
    await primary.call('config', 'set', 'min-replicas-to-write', 900_000_000)
    await until('the failover begins', () => sentinels[0].client.call('sentinel', 'failover', 'main'), 60_000)
    await until('it waits', async () => (await sentinels[0].primary())['failover-state'] === 'wait_promotion')
    const findings = await diagnoseLive(sentinels.map(addressOf), { sampleMs: 50 })
    expect(findings.filter(({ severity }) => severity === 'error')).toMatchObject([
      { rule: 'min-replicas', nodes: [addressOf(primary)] },
    ])
  })

  it('refuses while the sentinels could promote a replica that they do not list', async () => {
    const { nodes, sentinels, option } = await startWatched(kind)
    const [primary, successor, hidden] = nodes
    const rules = async () => (await diagnoseLive([addressOf(sentinels[0])], { sampleMs: 0 })).map(({ rule }) => rule)
    await hidden.call('config', 'set', 'replica-announced', 'no')
    for (const { client } of sentinels)
      await until('it is not listed', async () => (await client.call('sentinel', 'replicas', 'main')).length === 1)
    expect(await rules()).not.toContain('unlisted-replica')
    await hidden.call('config', 'set', 'masterauth', 'needless')
    await hidden.call('client', 'kill', 'type', 'master')
    await until('the primary has noticed', async () => (await primary.text('info')).includes('connected_slaves:1'))
    expect(await rules()).toContain('unlisted-replica')
    const { code, stderr } = await switchover(successor, ...option)
    expect([code, stderr]).toEqual([1, expect.stringContaining('a replica that they do not list')])
    expect(await primary.call('set', 'still', 'primary')).toBe('OK')
  })

  it('keeps the old primary from copying a server that was promoted without its writes', async () => {
    const { nodes, sentinels } = await startWatched(kind)
    const [primary, successor, stale] = nodes
    await stale.call('config', 'set', 'replica-priority', 2)
    await until('it is preferred', async () =>
      /slave-priority,2,/.test(String(await sentinels[0].client.call('sentinel', 'replicas', 'main'))),
    )
    await stale.call('config', 'set', 'masterauth', 'needless')
    await stale.call('client', 'kill', 'type', 'master')
    await primary.call('set', 'last', 'write')
    // Past the preflight, as if the stale replica had come back just after it.
    const [replica, sentinel] = [successor, sentinels[0]].map(({ port }) => ({ host: '127.0.0.1', port }))
    const servers = new Servers({}, [replica, sentinel])
    onTestFinished(() => servers.close())
    const group = await readGroup(await readServer(replica, servers), servers)
    const context = { servers, sentinels: await SentinelGroup.of(group.successor, sentinel, servers), onEvent() {} }
    await expect(promote(group, context)).rejects.toThrow('keeps its data')
    await until('its sync fails', () => primary.process.output().includes('Unable to AUTH'), 90_000)
    expect(await primary.call('get', 'last')).toBe('write')
  })

  it('refuses while a replica without a link may have keys of its own', async () => {
    const { nodes, option } = await startWatched(kind)
    const [primary, successor, other] = nodes
    await other.call('config', 'set', 'masterauth', 'needless')
    await other.call('client', 'kill', 'type', 'master')
    const { code, stderr } = await switchover(successor, ...option)
    expect([code, stderr]).toEqual([1, expect.stringContaining(`${addressOf(other)} has no working replication link`)])
    expect(await primary.call('set', 'still', 'primary')).toBe('OK')
  })
})

describe.skipIf(isKindMissing('redis-6.2', 'trib switchover'))('scripts on Redis 6.2', { timeout: 120_000 }, () => {
  it('refuses while they run, since they would pass the block', async () => {
    const { nodes, option } = await startWatched('redis-6.2')
    const { code, stderr } = await underLoad(
      () => nodes[0].call('eval', "return redis.call('incr', 'scripted')", 0),
      () => switchover(nodes[1], ...option),
    )
    expect([code, stderr]).toEqual([1, expect.stringContaining('scripts')])
    expect(await roleOf(nodes[0])).toBe('primary')
  })

  it('calls the promotion off if one passes it all the same', async () => {
    const { nodes, option } = await startWatched('redis-6.2')
    const [primary, successor, other] = nodes
    await other.call('config', 'set', 'replica-priority', 0)
    await successor.call('client', 'pause', 60_000, 'write')
    await primary.call('set', 'key:0', 'newer')
    const run = switchover(successor, ...option)
    await until('writes are blocked', async () => (await settingOf(primary, 'min-replicas-to-write')) !== '0', 60_000)
    await underLoad(
      () => primary.call('eval', "return redis.call('incr', 'key:1')", 0),
      async () => {
        await successor.call('client', 'unpause')
        expect((await run).stderr).toMatch(/goes on changing its data[^]*No role was changed/)
      },
    )
    expect(await primary.call('set', 'still', 'primary')).toBe('OK')
  })
})
