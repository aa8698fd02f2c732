import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { deploymentOf } from '../../../src-main/doctor/deployment.ts'
import { whatIf } from '../../../src-main/doctor/what-if.ts'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { rangesHave, type SlotRange } from '../../../src-main/shared/slots.ts'
import { Seeded } from '../../tools/fuzz/seeded.ts'
import { liveSnapshot } from '../../tools/support/doctor.ts'
import { startNodes, stopNodes } from '../../tools/support/redis-nodes.ts'
import { startSentinels } from '../../tools/support/sentinel.ts'
import { amount, variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { cannotPlace, crash, heldKeys, KEYS, placedCluster, servedKeys } from './placed-cluster.ts'

const KINDS = ['redis-server', 'valkey-9', 'redis-6.2', 'redis-8.8', 'valkey-8'] as const
const ZONES = new Map(['x', 'y', 'z', 'x', 'y'].map((zone, index) => [`127.0.0.${index + 2}`, zone]))
/** Time for an election that was not predicted. */
const ELECTION_MS = 4000

const keysOutside = (ranges: readonly SlotRange[]) => KEYS.filter((key) => !rangesHave(ranges, keySlot(key)))

describe('the what-if agrees with killing the nodes', { timeout: 120_000 }, () => {
  for (let seed = 0; seed < amount('SLOTSCOPE_WHAT_IF_LAYOUTS', 2, 50); seed++) {
    const random = new Seeded(seed)
    const kind = KINDS[seed % KINDS.length]
    const shard = () => Array.from({ length: random.pick([1, 2, 2, 2, 3]) }, () => 2 + random.below(5)).join('')
    const layout = Array.from({ length: random.pick([3, 4, 5, 5]) }, shard).join(' ')
    const coverage = random.pick(['yes', 'no'])

    it.skipIf(cannotPlace(kind))(
      `seed ${seed}: ${layout} on ${kind}, full coverage ${coverage}`,
      async ({ annotate }) => {
        const shards = await placedCluster(kind, layout, {
          'cluster-require-full-coverage': coverage,
          'cluster-allow-replica-migration': 'no',
        })
        const replicas = shards.flatMap((nodes) => nodes.slice(1))
        for (const replica of replicas)
          if (random.below(6) === 0) await replica.call('config', 'set', 'cluster-replica-no-failover', 'yes')
        const downAlready = replicas.find(() => random.below(12) === 0)
        const running = await crash(shards.flat(), (node) => node === downAlready)
        const domainKind = random.pick(['host', 'host', 'zone'])
        const placeOf = ({ host }) => (domainKind === 'host' ? host : ZONES.get(host))
        const place = placeOf(random.pick(shards)[0])

        const snapshot = await liveSnapshot([running[0].address], { sampleMs: 0 })
        const predicted = whatIf(deploymentOf({ ...snapshot, zones: ZONES })).failures.find(
          ({ name }) => name === place,
        )!
        const { outage, hasMajority, downSlots, lostData } = predicted
        await annotate(`${domainKind}: outage ${outage}, majority ${hasMajority}, data lost ${lostData.length > 0}`)
        const survivors = await crash(running, (node) => placeOf(node) === place)

        if (outage !== 'none') await sleep(ELECTION_MS)
        await expect
          .poll(() => servedKeys(survivors), { timeout: 60_000, interval: 500 })
          .toEqual(keysOutside(downSlots))
        const held = await heldKeys(survivors)
        expect(held).toEqual(keysOutside(lostData.flatMap(({ slotRanges }) => slotRanges)))
        expect(lostData.reduce((sum, { keyCount }) => sum + keyCount!, held.length)).toBe(KEYS.length)
      },
    )
  }
})

describe.skipIf(cannotPlace('redis-server'))('the what-if under Sentinel', { timeout: 120_000 }, () => {
  it.each(variants([1, 2], 1))('agrees with killing the primary and %i of 3 sentinels', async (count) => {
    const [primary, replica] = await startNodes('redis-server', 2, ['--save', '', '--repl-diskless-sync-delay', '0'])
    onTestFinished(() => stopNodes([primary, replica]))
    await replica.call('replicaof', '127.0.0.1', primary.port)
    await Promise.all(KEYS.map((key) => primary.call('set', key, key)))
    await until('the replica has the keys', async () => (await replica.call('dbsize')) === KEYS.length)
    const sentinels = await startSentinels(primary.port, { quorum: 1, downAfterMs: 2000 })
    for (const sentinel of sentinels) onTestFinished(() => sentinel.stop())
    const hit = [primary, ...sentinels.slice(0, count)]
    const hosts = new Map(hit.map(({ port }) => [`127.0.0.1:${port}`, 'machine']))

    const snapshot = await until('the sentinels have connected to all that they list', async () => {
      const taken = await liveSnapshot([`127.0.0.1:${sentinels[0].port}`], { sampleMs: 0 })
      const rows = taken.servers
        .flatMap(({ groups = [] }) => groups)
        .flatMap((group) => [...group.sentinels, ...group.replicas])
      return rows.every((row) => !/disconnected|s_down/.test(row.get('flags'))) && taken
    })
    const { outage } = whatIf(deploymentOf({ ...snapshot, hosts })).failures.find(({ name }) => name === 'machine')!
    await Promise.all(hit.map(({ process }) => process.stop('SIGKILL')))

    if (outage !== 'none')
      await until('the election fails', () => sentinels[2].process.output().includes('not-elected'))
    await expect
      .poll(() => servedKeys([replica]), { timeout: 60_000, interval: 500 })
      .toEqual(outage === 'none' ? KEYS : [])
  })
})
