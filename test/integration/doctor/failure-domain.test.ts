import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Finding } from '../../../src-main/doctor/finding.ts'
import { english } from '../../../src-main/shared/message.ts'
import { makeChange, resumeOperation, rollBackOperation } from '../../../src-main/trib/api.ts'
import { applyRemedy, diagnoseCollected, diagnoseLive, diagnoseText } from '../../tools/support/doctor.ts'
import { variants } from '../../tools/support/tier.ts'
import { temporaryFolder, trib } from '../../unit/trib/command-line/paper-trib.ts'
import { stopAfter } from '../trib/stop-after.ts'
import { cannotPlace, crash, KEYS, placedCluster, servedKeys, type HostedNode } from './placed-cluster.ts'

const QUICK = { sampleMs: 0 }
const own = (findings: Finding[]) => findings.filter(({ rule }) => rule === 'failure-domain')
const run = (line: string) => trib({ access: {} }, line)

function threeWays(nodes: readonly HostedNode[]): Promise<Finding[][]> {
  const addresses = nodes.map(({ address }) => address)
  return Promise.all(
    [diagnoseLive, diagnoseCollected, diagnoseText].map(async (way) => own(await way(addresses, QUICK))),
  )
}

/** As placedCluster takes it, with the synced replicas only. */
async function layoutOf(nodes: readonly HostedNode[]): Promise<string[]> {
  const roles = (await Promise.all(nodes.map((node) => node.call('role')))) as unknown[][]
  const replicasOf = ({ port }: HostedNode) =>
    nodes.filter((_, at) => roles[at][2] === port && roles[at][3] === 'connected')
  return nodes
    .filter((_, at) => roles[at][0] === 'master')
    .map((primary) => [primary, ...replicasOf(primary)].map(({ host }) => host.at(-1)).join(''))
}

async function expectSpread(nodes: readonly HostedNode[]): Promise<void> {
  const layout = await layoutOf(nodes)
  expect(layout.map((word) => word[0]).sort()).toEqual(['2', '3', '4'])
  expect(layout.map((word) => new Set(word).size)).toEqual([2, 2, 2])
  expect(await servedKeys(nodes)).toEqual(KEYS)
}

for (const kind of variants(['redis-server', 'redis-6.2', 'redis-8.8', 'valkey-9'], 'redis-server'))
  describe.skipIf(cannotPlace(kind))(`one host takes the cluster down, on ${kind}`, { timeout: 120_000 }, () => {
    it('is found before it fails, and survived after the remedy', async () => {
      const nodes = (await placedCluster(kind, '22 23 44')).flat()
      const found = await threeWays(nodes)
      for (const findings of found) {
        expect(findings).toMatchObject([{ severity: 'warning', symptoms: [] }])
        expect(findings[0].evidence.map(english)).toContain('host 127.0.0.2: 2 of 3 primaries with slots')
      }
      await applyRemedy(found[0][0])
      await expectSpread(nodes)
      expect(own(await diagnoseLive([nodes[0].address], QUICK))).toEqual([])
      const again = await run(`spread localhost:${nodes[0].port}`)
      expect(again.lines.at(-1), again.problems.join()).toMatch(/^\[OK\] .* any one of the 3 hosts fails/)
      const survivors = await crash(nodes, ({ host }) => host === '127.0.0.2')
      await expect.poll(() => servedKeys(survivors), { timeout: 60_000, interval: 500 }).toEqual(KEYS)
    })

    it('is named as the cause afterwards', async () => {
      const survivors = await crash((await placedCluster(kind, '22 34 43')).flat(), ({ host }) => host === '127.0.0.2')
      await expect.poll(() => servedKeys(survivors), { timeout: 25_000, interval: 500 }).toEqual([])
      for (const [finding] of await threeWays(survivors)) {
        expect([finding.severity, english(finding.summary)]).toEqual([
          'error',
          'All 2 nodes of host 127.0.0.2 are down.',
        ])
        expect(finding.symptoms.map(({ rule }) => rule)).toContain('cluster-down')
      }
    })

    it('is repaired by the fallback if the host had the majority and stays down', async () => {
      const nodes = (await placedCluster(kind, '23 24 32')).flat()
      const survivors = await crash(nodes, ({ host }) => host === '127.0.0.2')
      const [finding] = own(await diagnoseLive([survivors[0].address], QUICK))
      expect(finding.remedy.map(({ text }) => english(text)).join()).toMatch(
        /^Back up .*stop your .*promote nothing.*without a vote/,
      )
      await applyRemedy(finding, { fallback: true })
      await expect.poll(() => servedKeys(survivors), { timeout: 60_000, interval: 500 }).toEqual(KEYS)
    })

    it('spread demotes no primary that cannot save', async () => {
      const shards = await placedCluster(kind, '23 24 32')
      for (const [primary] of shards) {
        const settings = await Promise.all(['dir', 'dbfilename'].map((name) => primary.call('config', 'get', name)))
        const path = join(...settings.map(([, value]) => value))
        rmSync(path, { force: true })
        mkdirSync(path)
        await primary.call('config', 'set', 'save', '3600 1')
        await primary.call('bgsave')
        await expect.poll(() => primary.text('info'), { timeout: 20_000 }).toContain('rdb_last_bgsave_status:err')
      }
      expect((await run(`spread --yes ${shards[0][0].address}`)).problems.join()).toContain('save')
      expect(await layoutOf(shards.flat())).toEqual(['23', '24', '32'])
    })

    it('spread gives no shard a replica that has no room for it', async () => {
      const [large, ...others] = await placedCluster(kind, '22 33 44')
      await large[0].call('setrange', '{b}large', '30000000', 'x')
      await large[0].call('wait', '1', '20000')
      const setAtOthers = (...setting: string[]) =>
        Promise.all(others.flat().map((node) => node.call('config', 'set', ...setting)))
      const problems = async (options: string) => (await run(`spread ${options} ${large[0].address}`)).problems.join()
      await setAtOthers('maxmemory', '20mb')
      expect(await problems('--yes --allow-eviction')).toContain('too little to take over')
      await setAtOthers('maxmemory-policy', 'allkeys-lru')
      expect(await problems('--yes')).toContain('It would evict keys')
      expect(await problems('--dry-run --allow-eviction')).toBe('')
      await setAtOthers('maxmemory', '200mb')
      expect(await problems('--dry-run')).toContain(`would evict keys that ${large[0].address} keeps`)
      await setAtOthers('maxmemory-policy', 'noeviction')
      expect(await problems('--dry-run')).toMatch(/settings differ.*maxmemory/)
      await setAtOthers('maxmemory', '0')
      expect(await problems('--dry-run')).toBe('')
      expect(await layoutOf([large, ...others].flat())).toEqual(['22', '33', '44'])
    })

    it('spread promotes no replica that would then refuse writes', async () => {
      const shards = await placedCluster(kind, '23 24 32')
      for (const [, replica] of shards) await replica.call('config', 'set', 'min-replicas-to-write', '2')
      expect((await run(`spread --yes ${shards[0][0].address}`)).problems.join()).toContain('would refuse all writes')
      expect(await layoutOf(shards.flat())).toEqual(['23', '24', '32'])
    })

    it('spread places a host by a node that is down', async () => {
      const [[primary], [, , spare]] = await placedCluster(kind, '25 365 47')
      await spare.crash()
      const command = `spread --dry-run --machine one=${primary.address},${spare.address} ${primary.address}`
      await expect
        .poll(async () => (await run(command)).lines.join('\n'))
        .toContain('If host one fails, no replica can take over')
    })

    it('spread compares the nodes again after its question', async () => {
      const shards = await placedCluster(kind, '23 24 32')
      const confirm = async () => {
        for (const [, replica] of shards) await replica.call('config', 'set', 'maxclients', 77)
        return true
      }
      const { host, port } = shards[0][0]
      const request = { seed: { host, port }, journalFolder: temporaryFolder(), onEvent: () => undefined, confirm }
      await expect(makeChange({ kind: 'spread' }, request)).rejects.toThrow('maxclients')
      expect(await layoutOf(shards.flat())).toEqual(['23', '24', '32'])
    })

    it('spread is rolled back and resumed, and refuses an old plan', async () => {
      const nodes = (await placedCluster(kind, '22 22 43')).flat()
      const [{ address, host, port }] = nodes
      const request = { seed: { host, port }, journalFolder: temporaryFolder(), onEvent: () => undefined }
      const planPath = join(temporaryFolder(), 'plan.json')
      const machine = `--machine first=${host} --machine other=${nodes[3].address}`
      const interrupted = (step) => stopAfter(step, request, (stopping) => makeChange({ kind: 'spread' }, stopping))
      const { lines } = await run(`spread --dry-run --plan-out ${planPath} ${address}`)
      expect(lines.join('\n')).toMatch(/no synced replica[^]*This risk remains[^]*No plan removes all risks/)
      expect((await run(`spread --dry-run ${machine} ${address}`)).lines.join('\n')).not.toContain('risk remains')

      await rollBackOperation(await interrupted('failover'), request)
      expect(await layoutOf(nodes)).toEqual(['22', '22', '43'])
      await resumeOperation(await interrupted('replicate'), request)
      expect((await layoutOf(nodes)).sort()).toEqual(['22', '32', '42'])
      expect(await servedKeys(nodes)).toEqual(KEYS)
      expect((await run(`spread --yes --plan ${planPath} ${address}`)).problems).toEqual([
        expect.stringContaining('Roles have changed'),
      ])
    })
  })
