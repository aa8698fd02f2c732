import { describe, expect, it, onTestFinished } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import type { Finished } from '../../../tools/support/program.ts'
import { type ServerKind, type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../trib-cluster.ts'
import { SlotLab, KEYS, TAG } from '../fix/slot-lab.ts'
import { leaveStrays, operationIn, sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { ROUNDS } from './rounds.ts'

const WHAT = 'keys that Redis hides'
const SEARCH = '--search-multiple-owners'

/** Three primaries, the first with the keys of one slot. */
async function startLab(kind: ServerKind): Promise<SlotLab> {
  const cluster = await TribCluster.start(kind, { primaries: 3 })
  onTestFinished(() => cluster.stop())
  const lab = new SlotLab(cluster, Number(await cluster.nodes[0]!.text('cluster', 'keyslot', TAG)), 0)
  await lab.fill()
  return lab
}

function trib({ cluster }: SlotLab, subcommand: string, ...args: string[]): Promise<Finished> {
  return cluster.trib(subcommand, cluster.address(0), ...args)
}

/** A client finds every key, no node has any other, and no slot is open. */
async function expectAllReachable(
  { cluster }: SlotLab,
  { code, stdout, stderr }: Finished,
  nodes = cluster.nodes,
): Promise<void> {
  await untilClusterOk(nodes)
  const client = cluster.client()
  onTestFinished(() => client.disconnect())
  const values = await Promise.all(Array.from({ length: KEYS }, (_, i) => client.get(`${TAG}:${i}`)))
  expect(values, stdout + stderr).toEqual(Array.from({ length: KEYS }, (_, i) => `value-${i}`))
  expect([code, await cluster.keyTotal()], stdout + stderr).toEqual([0, KEYS])
  for (const node of nodes) expect(await node.text('cluster', 'nodes')).not.toContain('[')
}

async function setSlotCalls(node: TestNode): Promise<string | undefined> {
  return /cluster\|setslot:calls=(\d+)/.exec(await node.text('info', 'commandstats'))?.[1]
}

describe.skipIf(isKindMissing('redis-8.8', WHAT) || isKindMissing('redis-8.6', WHAT))(
  'keys at a node that neither serves nor imports their slot',
  () => {
    it.each(ROUNDS)('are brought to their owner when only the source has the slot open (round %i)', async (round) => {
      const lab = await startLab(round % 2 === 1 ? 'redis-8.8' : 'redis-8.6')
      await lab.open()
      await lab.migrate(1 + ((round + 2) % KEYS))
      await lab.stable('a')
      await expectAllReachable(lab, await trib(lab, 'fix', '--yes'))
    })

    it('are not reported as gone when a repair stops at their different values', async () => {
      const { cluster, source, target } = await threePrimaries('redis-8.8')
      const names = ['{b}1', '{b}2', '{b}3']
      await Promise.all(names.map((name) => source.call('set', name, 'other')))
      await leaveStrays(target, cluster.ids[0]!, names)
      const { code, stdout, stderr } = await cluster.trib('fix', cluster.address(0), '--yes')
      expect([code, stdout + stderr, await sizesOf(source, target)]).toEqual([
        1,
        expect.not.stringContaining('Verification failed'),
        [3, 3],
      ])
    })

    it('are equal to their owner’s key if only an expiry differs, also where digests can be had', async () => {
      const { cluster, source, target } = await threePrimaries('redis-8.8', 0, ['--enable-debug-command', 'yes'])
      await source.call('set', '{b}1', 'only copy', 'ex', 300)
      await leaveStrays(target, cluster.ids[0]!, ['{b}1'])
      expect((await cluster.trib('fix', cluster.address(0), '--yes')).code).toBe(0)
      expect([await source.call('get', '{b}1'), await sizesOf(target)]).toEqual(['only copy', [0]])
    })

    it('decide who gets a slot that nobody serves, which a dry run does not pretend to know', async () => {
      const lab = await startLab('redis-8.6')
      await lab.open('b')
      await lab.migrate(KEYS, { to: 'b' })
      await lab.stable('o', 'b')
      await lab.nobodyServes()
      expect((await trib(lab, 'fix', '--dry-run')).stdout).toContain('Risk: Not known yet')
      await expectAllReachable(lab, await trib(lab, 'fix', '--yes'))
    })

    it('are reported by check and by a dry run, which open no slot, and fix clears the way for a drain', async () => {
      const lab = await startLab('redis-8.8')
      const { cluster } = lab
      const holder = cluster.nodes[1]!
      await lab.open()
      await lab.migrate(5)
      await lab.stable('o', 'a')
      for (const node of cluster.nodes)
        await node.call('acl', 'setuser', 'limited', 'on', '>secret', '~*', '&*', '+@all', '-multi', '-info')
      const limited = ['--user', 'limited', '-a', 'secret']
      const callsBefore = await setSlotCalls(holder)
      const looks = await Promise.all([
        trib(lab, 'check', SEARCH),
        trib(lab, 'check', SEARCH, ...limited),
        trib(lab, 'fix', SEARCH, '--dry-run'),
        trib(lab, 'fix', '--yes', ...limited),
      ])
      for (const { stdout, stderr } of looks) {
        expect(stdout + stderr).toContain(`Node ${cluster.address(1)} has 5 key(s) of slots that it does not serve`)
        expect(stdout).not.toContain('No multiple owners found')
      }
      expect([looks.map(({ code }) => code), await setSlotCalls(holder)]).toEqual([[1, 1, 0, 1], callsBefore])

      await expectAllReachable(lab, await trib(lab, 'fix', '--yes'))
      await expectAllReachable(lab, await trib(lab, 'del-node', cluster.ids[1]!, '--drain', '--yes'), [
        cluster.nodes[0]!,
        cluster.nodes[2]!,
      ])
    })

    it('follow their slot when their node has lost a dispute about it', async () => {
      const lab = await startLab('redis-8.8')
      await lab.freeze()
      await lab.open()
      await lab.migrate(5)
      await lab.stable('o', 'a')
      await lab.claim('a')
      const fixed = await trib(lab, 'fix', '--yes')
      await lab.thaw()
      await expectAllReachable(lab, fixed)
    })
  },
)

describe.skipIf(isKindMissing('redis-8.8', WHAT))('stray keys at the target of a move', () => {
  it.each(['resume', 'rollback'])('are not taken for copies by a %s', async (subcommand) => {
    const lab = await startLab('redis-8.8')
    const { cluster, slot } = lab
    const [source, target] = cluster.nodes as [TestNode, TestNode]
    await lab.open()
    await lab.migrate(5)
    await lab.stable('o', 'a')
    // The move ends between the two halves of opening the slot.
    await source.call('acl', 'setuser', 'default', '-cluster|setslot')
    const stopped = await trib(lab, 'reshard', '--to', cluster.ids[1]!, '--ranges', String(slot), '--yes')
    expect([stopped.code, await slotsAt(target)]).toEqual([1, expect.stringContaining(`[${slot}-<-`)])
    await source.call('acl', 'setuser', 'default', '+cluster|setslot')
    await expectAllReachable(lab, await cluster.trib(subcommand, operationIn(stopped.stderr)))
  })
})

describe.skipIf(isKindMissing('redis-8.8', WHAT) || isKindMissing('valkey-9.0', WHAT))(
  'keys of an atomic migration are no strays',
  () => {
    const COUNT = 600

    async function fill(node: TestNode, slot: number): Promise<void> {
      await node.call('mset', ...Array.from({ length: COUNT }, (_, i) => [`{${tagOfSlot(slot)}}${i}`, i]).flat())
    }

    it('while the source trims them, so that a drain to two receivers goes on', async () => {
      const lab = await startLab('redis-8.8')
      const { cluster } = lab
      for (const slot of [5461, 10_922]) await fill(cluster.nodes[1]!, slot)
      // It stays a primary, and so is still trimming when its turn comes to be forgotten.
      await lab.at('a', 'config', 'set', 'cluster-allow-replica-migration', 'no')
      await lab.at('a', 'debug', 'asm-trim-method', 'active', 1500)
      const { code, stdout, stderr } = await trib(lab, 'del-node', cluster.ids[1]!, '--drain', '--yes')
      expect([code, await cluster.keyTotal()], stdout + stderr).toEqual([0, KEYS + 2 * COUNT])
    })

    it.each(['redis-8.8', 'valkey-9.0'] as const)(
      'while they arrive at %s, and check names the migration',
      async (kind) => {
        const lab = await startLab(kind)
        const { cluster, slot } = lab
        if (kind === 'redis-8.8') {
          await lab.at('o', 'debug', 'asm-failpoint', 'migrate-main-channel', 'handoff-prep')
          await lab.at('a', 'cluster', 'migration', 'import', slot, slot)
        } else {
          await lab.at('o', 'debug', 'slotmigration', 'prevent-pause', 1)
          await lab.at('o', 'cluster', 'migrateslots', 'slotsrange', slot, slot, 'node', lab.id('a'))
        }
        const arrived = async (): Promise<number> =>
          Math.max(
            Number(/keys=(\d+)/.exec(String(await lab.at('a', 'info', 'keyspace')))?.[1] ?? 0),
            Number(await lab.at('a', 'cluster', 'countkeysinslot', slot)),
          )
        await until('the keys have arrived', async () => (await arrived()) === KEYS)
        const checked = await trib(lab, 'check', SEARCH)
        expect(checked.stdout.includes('cannot be counted')).toBe(kind === 'redis-8.8')
        expect([checked.code, checked.stdout]).toEqual([
          0,
          expect.stringContaining(
            `An atomic migration of slots ${slot} from ${cluster.address(0)} to ${cluster.address(1)} is under way`,
          ),
        ])
        const fixed = await trib(lab, 'fix', '--yes')
        expect([fixed.code, fixed.stdout]).toEqual([0, expect.not.stringContaining('Command:')])
        expect([await arrived(), await lab.at('o', 'dbsize')]).toEqual([KEYS, KEYS])
      },
    )
  },
)
