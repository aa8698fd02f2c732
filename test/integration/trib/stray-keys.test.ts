import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { type Finished, run } from '../../tools/support/program.ts'
import { cliProgram, isKindMissing, KIND_NAMES, REAL_KINDS } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { runTrib } from './built-trib.ts'
import { TribCluster } from './trib-cluster.ts'

const KEY = 'stray'

/** A key at a node that does not serve its slot: check finds it, and fix lets its user decide where values differ. */
describe.each(variants(REAL_KINDS, 'redis-8'))('stray keys: %s', (kind) => {
  describe.skipIf(isKindMissing(kind, 'stray keys on real servers'))(KIND_NAMES[kind], () => {
    let cluster: TribCluster
    let slot: number
    let owner: number
    let holder: number
    let dataHome: string

    beforeAll(async () => {
      // As servers are by default: with DEBUG an expiry counts as a part of the value.
      cluster = await TribCluster.start(kind, { primaries: 3, extra: ['--enable-debug-command', 'no'] })
      slot = Number(await cluster.nodes[0]!.text('cluster', 'keyslot', KEY))
      owner = [5461, 10923, 16384].findIndex((end) => end > slot)
      holder = (owner + 1) % 3
      dataHome = mkdtempSync(join(tmpdir(), 'slotscope-stray-'))
    }, 60_000)
    afterAll(async () => {
      await cluster.stop()
      rmSync(dataHome, { recursive: true, force: true })
    })
    beforeEach(async () => {
      for (const node of cluster.nodes) await node.call('flushall')
    })

    const trib = (args: string[], input?: string): Promise<Finished> =>
      runTrib([...args, cluster.address(0)], dataHome, input)

    async function putStray(value: string): Promise<void> {
      const node = cluster.nodes[holder]!
      await node.call('cluster', 'setslot', slot, 'importing', cluster.ids[owner]!)
      await node.callAsking('set', KEY, value)
      await node.call('cluster', 'setslot', slot, 'stable')
    }

    it("are found by check, which exits as the server's own tool does", async () => {
      const search = '--cluster-search-multiple-owners'
      expect((await trib(['check', search])).stdout).toContain('[OK] No multiple owners found.')
      await putStray('v')
      const checked = await trib(['check', search])
      expect(checked.stdout).toContain(`[WARNING] Slot ${slot} has 2 owners:`)
      expect(checked.stdout).toContain(`${cluster.address(holder)} does not serve it, but has 1 key(s) of it`)
      const own = await run(cliProgram(kind), ['--cluster', 'check', cluster.address(0), search])
      expect(own.stdout).toContain(`Slot ${slot} has 2 owners`)
      expect(checked.code).toBe(own.code)
      expect((await trib(['fix', '--yes'])).code).toBe(0)
      expect((await trib(['check', search])).code).toBe(0)
      expect(await cluster.nodes[owner]!.text('get', KEY)).toBe('v')
    }, 240_000)

    it('are not what has gone ahead with a slot on its way', async () => {
      await cluster.nodes[holder]!.call('cluster', 'setslot', slot, 'importing', cluster.ids[owner]!)
      await cluster.nodes[owner]!.call('cluster', 'setslot', slot, 'migrating', cluster.ids[holder]!)
      await cluster.nodes[holder]!.callAsking('set', KEY, 'v')
      const { stdout } = await trib(['check', '--search-multiple-owners'])
      expect(stdout).toContain(`[WARNING] The following slots are open: ${slot}`)
      expect(stdout).not.toContain('which no client finds there')
      await cluster.nodes[holder]!.callAsking('del', KEY)
      for (const index of [owner, holder]) await cluster.nodes[index]!.call('cluster', 'setslot', slot, 'stable')
    }, 60_000)

    it('stop a repair that may not ask, when they differ', async () => {
      await cluster.nodes[owner]!.call('set', KEY, 'served')
      await putStray('unseen')
      const fixed = await trib(['fix', '--yes'])
      expect(fixed.code).toBe(1)
      expect(fixed.stdout).toContain(`    - ${KEY}`)
      expect(await cluster.keyTotal()).toBe(2)
    }, 60_000)

    it.each([
      ['owner', 'served', 'unseen'],
      ['stray', 'unseen', 'served'],
    ])(
      "are shown with both values, and the %s's stays when its user says so",
      async (answer, stays, loses) => {
        await cluster.nodes[owner]!.call('set', KEY, 'served Россия\x1b[2J', 'px', 500_000)
        await putStray('unseen')
        const fixed = await trib(['fix'], `${answer}\n`)
        expect(fixed.code, fixed.stdout + fixed.stderr).toBe(0)
        expect(fixed.stdout).toContain(
          `owner: ${cluster.address(owner)}, which clients see: string, 23 bytes, 8 min to live: served Россия\\x1b[2J`,
        )
        expect(fixed.stdout).toContain(
          `stray: ${cluster.address(holder)}, which no client sees: string, 6 bytes, lives for ever: unseen`,
        )
        expect(await cluster.nodes[owner]!.text('get', KEY)).toContain(stays)
        expect(await cluster.keyTotal()).toBe(1)
        const aside = /The other value is kept in (\S+)/.exec(fixed.stdout)![1]!
        expect((await trib(['check', '--search-multiple-owners'])).code).toBe(0)
        const restored = await cluster.trib('restore', '--replace', cluster.address(0), aside)
        expect(restored.code, restored.stderr).toBe(0)
        expect(await cluster.nodes[owner]!.text('get', KEY)).toContain(loses)
      },
      60_000,
    )

    it('both stay when their user will not decide', async () => {
      await cluster.nodes[owner]!.call('set', KEY, 'served')
      await putStray('unseen')
      const fixed = await trib(['fix'], 'no\n')
      expect(fixed.code).toBe(1)
      expect(await cluster.keyTotal()).toBe(2)
    }, 60_000)

    it('do not take their expiry to the owner with the same value', async () => {
      await cluster.nodes[owner]!.call('set', KEY, 'same', 'px', 500_000)
      await putStray('same')
      const fixed = await trib(['fix', '--yes'])
      expect(fixed.code, fixed.stdout + fixed.stderr).toBe(0)
      expect(Number(await cluster.nodes[owner]!.text('pttl', KEY))).toBeGreaterThan(400_000)
      expect(await cluster.keyTotal()).toBe(1)
    }, 60_000)
  })
})

describe.skipIf(isKindMissing('valkey-9', 'stray keys on real servers'))(
  'stray keys at a primary with a replica',
  () => {
    let cluster: TribCluster
    beforeAll(async () => {
      cluster = await TribCluster.start('valkey-9', { primaries: 3, replicas: 1 })
    }, 60_000)
    afterAll(() => cluster.stop())

    it('are not lost by a failover: the server would delete them', async () => {
      const slot = Number(await cluster.nodes[0]!.text('cluster', 'keyslot', KEY))
      const owner = [5461, 10923, 16384].findIndex((end) => end > slot)
      const holder = cluster.nodes[(owner + 1) % 3]!
      await holder.call('cluster', 'setslot', slot, 'importing', cluster.ids[owner]!)
      await holder.callAsking('set', KEY, 'v')
      await holder.call('cluster', 'setslot', slot, 'stable')
      const replicaId = new RegExp(`^(\\w+) .* slave ${cluster.ids[(owner + 1) % 3]!}`, 'm').exec(
        await holder.text('cluster', 'nodes'),
      )![1]!
      const refused = await cluster.trib('failover', cluster.address(0), replicaId)
      expect(refused.code).toBe(1)
      expect(refused.stdout + refused.stderr).toContain(`1 key(s) of slot ${slot}, which its master does not serve`)
      expect((await cluster.trib('fix', '--yes', cluster.address(0))).code).toBe(0)
      expect((await cluster.trib('failover', cluster.address(0), replicaId)).code).toBe(0)
      expect(await cluster.nodes[owner]!.text('get', KEY)).toBe('v')
    }, 60_000)
  },
)
