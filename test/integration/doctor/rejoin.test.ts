import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { applyRemedy, diagnoseLive } from '../../tools/support/doctor.ts'
import { KEYS_PER_SHARD, PORT, untilHealthy, type Pod } from '../../tools/support/pod-cluster.ts'
import { slotscope, startSlotscope } from '../../tools/support/program.ts'
import { isValkey } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import {
  addresses,
  causes,
  describePods,
  diagnosed,
  expectCauseIn,
  restartAt,
  swap,
  trib,
  untilListed,
} from './pod-stories.ts'

describePods((story, kind) => {
  story('all come back at new IPs', async (pods, cluster) => {
    await restartAt(
      pods,
      pods.map(() => cluster.newIp()),
    )
    await untilListed(pods, /fail/, 3)
    const [finding, fromOne] = await Promise.all([
      diagnosed('addresses-changed', pods),
      diagnoseLive([pods[0].address]),
    ])
    expect(causes(fromOne)).toEqual(['addresses-changed'])
    for (const subcommand of ['INFO', 'NODES'])
      await expectCauseIn([await pods[0].call('CLUSTER', subcommand)], 'addresses-changed')
    await applyRemedy(finding)
    await untilHealthy(pods)
    expect(causes(await diagnoseLive(addresses(pods)))).toEqual([])
  })

  for (const rights of ['+@all', '-config'])
    story(`an empty replica is not elected while the nodes meet (${rights})`, async (pods, cluster) => {
      const replica = pods[3]
      await replica.kill('dump.rdb')
      const settings = '--cluster-replica-validity-factor 0 --repl-diskless-sync yes --repl-diskless-sync-delay 5'
      await restartAt(
        pods,
        pods.map(() => cluster.newIp()),
        ...settings.split(' '),
      )
      await untilListed(pods, /fail/, 3)
      await replica.call('ACL', 'SETUSER', 'default', rights)
      expect(await trib('fix', pods[0], '--look-at', addresses(pods).join())).toMatchObject({ code: 0 })
      // Also that no node keeps the flag nofailover.
      await untilHealthy(pods)
      if (rights === '+@all') expect(await replica.call('CLUSTER', 'INFO')).not.toContain('auth-req_sent')
    })

  // Swapped Valkey nodes do not stay without each other's address.
  if (!isValkey(kind)) {
    story('two swap their IPs', async (pods) => {
      const [a, b, ...others] = pods
      await swap(a, b, others)
      await applyRemedy(await diagnosed('addresses-changed', pods))
      await untilHealthy(pods)
    })

    // Later versions may redirect the replication by themselves.
    if (kind === 'redis-server')
      story('a replica hears of its primary’s new IP from gossip', async (pods, cluster) => {
        const [, , primary, replica] = pods
        const ips = [cluster.newIp(), cluster.newIp()]
        await replica.setBusBlocked(true, ips[0])
        await restartAt([primary, replica], ips)
        await untilListed([replica], new RegExp(primary.address))
        await replica.setBusBlocked(false, ips[0])
        // A link to an old IP counts as connected too, while it is being dialed.
        const answered = `(${addresses(pods).join('|')})@\\S+ (master|slave) \\S+ 0 .* connected`
        await untilListed(pods, new RegExp(`myself|${answered}`), 4)
        // A node learns its own IP anew from a MEET, or if nodes.conf did not have it yet.
        const ownLines = (await Promise.all(pods.map((pod) => pod.view())))
          .flat()
          .filter(({ flags }) => flags.has('myself'))
        const hasOldIp = ownLines.some(({ address }, i) => address.host !== pods[i].ip)
        const findings = await diagnoseLive(addresses(pods))
        expect(causes(findings).sort()).toEqual([
          'old-primary-address',
          ...(hasOldIp ? ['wrong-announced-address'] : []),
        ])
        for (const finding of findings) if (causes([finding]).length > 0) await applyRemedy(finding)
        await untilHealthy(pods)
      })

    story('fix finds swapped pods through a third, and leaves a stranger alone', async (pods, cluster) => {
      const [a, b, c] = pods
      const stranger = await cluster.add()
      await swap(a, b, [c])
      expect(await trib('fix', a, '--look-at', stranger.address)).toEqual({
        code: 0,
        text: expect.stringContaining(`${stranger.address} is left alone`),
      })
      await untilHealthy(pods)
      expect(await stranger.view()).toHaveLength(1)
    })
  }

  story('a primary that came back empty does not wipe its replica', async (pods, cluster) => {
    await Promise.all(pods.map((pod, i) => pod.kill(...(i === 2 ? ['dump.rdb'] : []))))
    await restartAt(
      pods,
      pods.map(() => cluster.newIp()),
    )
    await untilListed(pods, /fail/, 3)
    expect(await trib('fix', pods[0], '--look-at', addresses(pods).join())).toEqual({
      code: 1,
      text: expect.stringContaining(`TAKEOVER to ${pods[3].address}`),
    })
    const finding = await diagnosed('addresses-changed', pods)
    if (kind === 'redis-6.2') {
      // A restarted replica has its primary's epoch there, and a takeover does not raise the greatest one.
      await expect(applyRemedy(finding)).rejects.toThrow(`restart ${pods[2].address} with a copy of its data files`)
      await pods[2].kill()
      copyFileSync(join(pods[3].folder, 'dump.rdb'), join(pods[2].folder, 'dump.rdb'))
      await pods[2].start()
      await applyRemedy({ remedy: finding.remedy.slice(-1) })
    } else await applyRemedy(finding)
    await untilHealthy(pods)
  })

  // Before 7.0 a primary that restarts forgets its offset, and here the key counts are equal.
  if (kind !== 'redis-6.2')
    story(
      'a primary that came back from an older snapshot does not undo its replica’s writes',
      async (pods, cluster) => {
        const [, , primary, replica] = pods
        const key = await primary.call('RANDOMKEY')
        await primary.call('SET', key, 'later'.repeat(2000))
        await until(
          'the replica has the write',
          async () => !(await replica.call('INFO')).includes('since_last_save:0'),
        )
        await replica.call('SAVE')
        await restartAt(
          pods,
          pods.map(() => cluster.newIp()),
        )
        await untilListed(pods, /fail/, 3)
        expect(await trib('fix', pods[0], '--look-at', addresses(pods).join())).toEqual({
          code: 1,
          text: expect.stringContaining(`${replica.address} has writes that the primary has lost`),
        })
        await applyRemedy(await diagnosed('addresses-changed', pods))
        await untilHealthy(pods)
        expect(await replica.call('STRLEN', key)).toBe('10000')
      },
    )

  story('fix joins no shard of which it has not seen the copy that may be best', async (pods, cluster) => {
    const [a, b, primary, replica] = pods
    const fix = (third: Pod, ...args: string[]) => trib('fix', a, '--look-at', addresses([b, third]).join(), ...args)
    await Promise.all(pods.map((pod) => pod.kill(...(pod === primary ? ['dump.rdb'] : []))))
    await restartAt(
      pods,
      pods.map(() => cluster.newIp()),
    )
    await untilListed(pods, /fail/, 3)
    expect(await Promise.all([fix(replica), fix(primary)])).toEqual([
      { code: 1, text: expect.stringContaining(`The primary of ${replica.address} was not found`) },
      { code: 1, text: expect.stringContaining(`Replica ${replica.id} was not found`) },
    ])
    expect(await a.call('CLUSTER', 'INFO')).toContain('cluster_stats_messages_received:0')
    expect(await fix(primary, '--accept-data-loss')).toEqual({
      code: 0,
      text: expect.stringContaining('was not found'),
    })
    expect(await a.call('CLUSTER', 'INFO')).toContain('cluster_state:ok')
  })

  story('fix turns failovers on again after a killed fix, also if a pod has moved once more', async (pods, cluster) => {
    await restartAt(
      pods,
      pods.map(() => cluster.newIp()),
    )
    await untilListed(pods, /fail/, 3)
    await pods[1].setBusBlocked(true)
    const [journals, lookAt] = [
      ['--journal-dir', pods[0].folder],
      ['--look-at', addresses(pods).join()],
    ]
    const first = startSlotscope(['trib', 'fix', '--yes', ...journals, ...lookAt, pods[0].address])
    await until(
      'failovers are off',
      async () => /myself\S+nofailover/.test(await pods[3].call('CLUSTER', 'NODES')),
      60_000,
    ).finally(() => first.stop('SIGKILL'))
    await pods[1].setBusBlocked(false)
    await restartAt([pods[1]], [cluster.newIp()])
    await pods[1].call('CONFIG', 'SET', 'cluster-announce-ip', pods[1].ip)
    const { code, text } = await trib('fix', pods[0], '--look-at', addresses(pods).join())
    expect([code, text]).toEqual([0, expect.stringContaining('automatic failover off')])
    await untilHealthy(pods)
  })

  story('fix joins no former primary without its successor', async (pods, cluster) => {
    const [a, b, former, successor] = pods
    await former.kill()
    await successor.call('CLUSTER', 'FAILOVER', 'TAKEOVER')
    await untilListed([a, b], new RegExp(`^${successor.id} .*16383`))
    await restartAt(
      pods,
      pods.map(() => cluster.newIp()),
    )
    await untilListed(pods, /fail/, 3)
    expect(await trib('fix', a, '--look-at', addresses([b, former]).join())).toEqual({
      code: 1,
      text: expect.stringContaining(`${successor.id} has taken over from ${former.address}`),
    })
    expect(await a.call('CLUSTER', 'INFO')).toContain('cluster_stats_messages_received:0')
  })

  story('fix compares a replica that still follows the former primary', async (pods, cluster) => {
    const [a, b, former, successor] = pods
    const chained = await cluster.add()
    const all = [...pods, chained]
    for (const pod of pods) await chained.call('CLUSTER', 'MEET', pod.ip, String(PORT))
    await until('it knows its primary', () => chained.call('CLUSTER', 'REPLICATE', former.id))
    await untilHealthy(all)
    await chained.call('SAVE')
    await chained.kill()
    await successor.call('CLUSTER', 'FAILOVER', 'TAKEOVER')
    await untilListed([a, b, former, successor], new RegExp(`^${former.id} .*slave ${successor.id}`))
    await Promise.all([former, successor].map((pod) => pod.kill('dump.rdb')))
    await restartAt(
      all,
      all.map(() => cluster.newIp()),
    )
    await untilListed(all, /fail/, 4)
    await untilListed([chained], new RegExp(`myself,slave ${former.id}`))
    expect(await trib('fix', a, '--look-at', addresses(all).join())).toEqual({
      code: 1,
      text: expect.stringContaining(`${chained.address} has writes that the primary has lost`),
    })
    expect(await a.call('CLUSTER', 'INFO')).toContain('cluster_stats_messages_received:0')
    expect(await chained.call('DBSIZE')).toBe(String(KEYS_PER_SHARD))
  })

  story('fix joins nobody while a node loads its file', async (pods, cluster) => {
    const [a, , , replica] = pods
    await restartAt(
      pods,
      pods.map(() => cluster.newIp()),
    )
    await replica.kill()
    await replica.startLoadingSlowly()
    await untilListed(pods.slice(0, 3), /fail/, 3)
    expect(await trib('fix', a, '--look-at', addresses(pods).join())).toEqual({
      code: 1,
      text: expect.stringContaining(`The data of ${replica.address} is still being loaded`),
    })
    expect(await a.call('CLUSTER', 'INFO')).toContain('cluster_stats_messages_received:0')
  })

  story('fix does not wait for nodes that cannot talk to agree on an epoch', async (pods, cluster) => {
    await restartAt(
      pods,
      pods.map(() => cluster.newIp()),
    )
    await untilListed(pods, /fail/, 3)
    expect(await pods[0].call('CLUSTER', 'BUMPEPOCH')).toContain('BUMPED')
    expect(await trib('fix', pods[0], '--look-at', addresses(pods).join())).toEqual({
      code: 0,
      text: expect.not.stringContaining('the same epoch'),
    })
    await untilHealthy(pods)
  })

  // On Redis 6.2 the plan would name the replica already.
  if (kind !== 'redis-6.2')
    story('a saved plan accepts no loss that it did not name', async (pods, cluster) => {
      const [a, , primary, replica] = pods
      const plan = join(a.folder, 'plan.json')
      await restartAt(
        pods,
        pods.map(() => cluster.newIp()),
      )
      await untilListed(pods, /fail/, 3)
      await trib('fix', a, '--look-at', addresses(pods).join(), '--accept-data-loss', '--dry-run', '--plan-out', plan)
      await primary.kill('dump.rdb')
      await primary.start()
      const { code, stdout, stderr } = await slotscope([
        'trib',
        'fix',
        '--yes',
        '--journal-dir',
        a.folder,
        '--plan',
        plan,
        a.address,
      ])
      expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('has writes that the primary has lost')])
      expect(await replica.call('DBSIZE')).toBe(String(KEYS_PER_SHARD))
    })
})
