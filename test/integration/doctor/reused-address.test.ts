import { expect } from 'vitest'
import { applyRemedy, diagnoseLive } from '../../tools/support/doctor.ts'
import { KEYS_PER_SHARD, type Pod } from '../../tools/support/pod-cluster.ts'
import { until } from '../../tools/support/until.ts'
import { addresses, causes, describePods, restartAt, trib, untilListed } from './pod-stories.ts'

/** The primary stops, and an empty server that is no member gets its IP. The primary's files stay as they are. */
async function replaceByOutsider([a, b, primary, replica]: Pod[], ...settings: string[]): Promise<void> {
  await replica.call('CONFIG', 'SET', 'cluster-replica-no-failover', 'yes')
  await primary.kill()
  await primary.startAsOutsider('--cluster-config-file', 'other.conf', '--dbfilename', 'other.rdb', ...settings)
  await untilListed([a, b], /noaddr|master,fail /)
  await until('the replica has copied it', async () => {
    return (await replica.call('DBSIZE')) === '0' && (await replica.call('INFO')).includes('link_status:up')
  })
}

describePods((story) => {
  story('fix promotes no replica that has copied a new node at its primary’s address', async (pods) => {
    const [a, , , replica] = pods
    await replaceByOutsider(pods)
    const findings = await diagnoseLive([a.address])
    expect(causes(findings)).toEqual(['wrong-primary'])
    const promotions = findings.flatMap(({ remedy }) => remedy).filter(({ plan }) => plan)
    expect(promotions.filter(({ isHeld }) => !isHeld)).toEqual([])
    expect(await trib('fix', a)).toEqual({ code: 1, text: expect.stringContaining('has had a link since') })
    expect(await replica.call('INFO', 'replication')).toContain('role:slave')
    const { text } = await trib('fix', a, '--dry-run', '--fix-with-unreachable-masters')
    expect(text).toMatch(/may have another server's keys[^]*all keys of that master are lost/)
  })

  story('a server without cluster mode is not taken for the node at its address', async (pods) => {
    const [a] = pods
    await replaceByOutsider(pods, '--cluster-enabled', 'no', '--repl-ping-replica-period', '1')
    const rules = async () => causes(await diagnoseLive([a.address])).sort()
    await until('both are found', async () => (await rules()).join() === 'cluster-mode-off,wrong-primary')
    expect(await trib('fix', a)).toEqual({ code: 1, text: expect.stringContaining('has had a link since') })
  })

  story('a replica keeps its keys although another shard’s node has its primary’s address', async (pods, cluster) => {
    const [a, b, primary, replica] = pods
    const [running, oldIp] = [[a, b, replica], primary.ip]
    await Promise.all(pods.map((pod) => pod.kill()))
    await primary.moveTo(cluster.newIp())
    const settings = '--cluster-replica-no-failover yes --masteruser late --masterauth secret'.split(' ')
    for (const pod of running) await pod.setBusBlocked(true)
    await restartAt(running, [oldIp, cluster.newIp(), cluster.newIp()], ...settings)
    await untilListed([replica], /fail/)
    expect(await trib('fix', b, '--look-at', addresses(running).join())).toEqual({
      code: 1,
      text: expect.stringContaining('a node of another shard'),
    })
    const [first] = await diagnoseLive(addresses(running))
    expect(first.rule).toBe('misdirected-replica')
    await applyRemedy(first)
    await a.call('ACL', 'SETUSER', 'late', 'on', '>secret', '+@all')
    await a.call('CONFIG', 'RESETSTAT')
    await until('its login has failed', async () =>
      /errorstat_WRONGPASS:count=([2-9]|\d\d)/.test(await a.call('INFO', 'all')),
    )
    expect(await replica.call('DBSIZE')).toBe(String(KEYS_PER_SHARD))
    expect(causes(await diagnoseLive(addresses(running)))).not.toContain('misdirected-replica')
  })

  story('a dry run of fix plans only the promotion for a lost primary with a good replica', async (pods) => {
    const [a, b, c, replica] = pods
    await replica.call('CONFIG', 'SET', 'cluster-replica-no-failover', 'yes')
    await c.kill()
    await untilListed([a, b], /master,fail /)
    const { code, text } = await trib('fix', a, '--dry-run')
    expect([code, text]).toEqual([0, expect.stringContaining('has its keys')])
    expect(text).not.toMatch(/uncovered slots|slots covered/)
    expect((await trib('fix', a)).code).toBe(0)
    expect(await replica.call('DBSIZE')).toBe(String(KEYS_PER_SHARD))
  })
})
