import { afterAll, beforeAll, expect, it } from 'vitest'
import { startNode, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { variants } from '../../tools/support/tier.ts'
import { describeAtomic, EMBEDDED, NODES, onceSaid, REAL, SLOTS } from './atomic-nodes.ts'
import { TAGS } from './slot-worker.ts'
import { CrashLab } from './crash/crash-lab.ts'
import { pointsOfTier, tryCrashPoints } from './crash/crash-points.ts'
import { rebalance, reshard as reshardSubject } from './crash/crash-subjects.ts'
import { CLUSTER_ARGUMENTS, TribCluster } from './trib-cluster.ts'

/** The commands of the reading beforehand are tried in crash.test.ts. */
const LAST_COMMANDS = 48
const POINTS = 3

for (const [victim, quick] of [
  ['source', EMBEDDED.valkey],
  ['target', EMBEDDED.redis],
] as const)
  describeAtomic(
    variants(NODES, quick, REAL.valkey, REAL.redis),
    `a migration by %s whose ${victim} is killed midway`,
    ({ kind, arguments: offer }) => {
      it('leaves every key in one place, and is gone on with when the node is back', async () => {
        // The target adds all keys in one turn. On a busy machine that takes seconds, and with a short timeout the others mark it as failed.
        const extra = [...offer, '--appendonly', 'yes', '--appendfsync', 'always', '--cluster-node-timeout', '30000']
        const cluster = await TribCluster.start(kind, { primaries: 3, extra })
        let back: TestNode | undefined
        try {
          // Enough that there is a midway: 40 MB.
          const ofSlots = TAGS.map((tag) => Array.from({ length: 5000 }, (_, i) => `{${tag}}:${i}`))
          for (const names of ofSlots)
            await cluster.nodes[0]!.call('mset', ...names.flatMap((key) => [key, key.repeat(200)]))
          const keys = ofSlots.flat()
          const lost = cluster.nodes[victim === 'source' ? 0 : 1]!
          const argv = [
            'reshard',
            '--from',
            cluster.ids[0]!,
            '--to',
            cluster.ids[1]!,
            '--slots',
            String(SLOTS),
            '--yes',
            cluster.address(2),
          ]
          const { code, stdout } = await onceSaid(
            argv,
            /snapshotting|accumulate|syncslots/,
            cluster.journalFolder,
            () => lost.process.child.kill('SIGKILL'),
          )
          expect(code, stdout).toBe(1)
          back = await startNode(kind, lost.port, [...CLUSTER_ARGUMENTS, ...extra], lost.folder)
          await untilClusterOk([...cluster.nodes])
          expect(await cluster.keyTotal()).toBe(keys.length)
          const operation = (await cluster.trib('resume')).stdout.match(/^reshard-\S+/m)?.[0]
          const resumed = await cluster.trib('resume', operation!)
          expect(resumed.code, resumed.stdout + resumed.stderr).toBe(0)
          expect(await cluster.keyTotal()).toBe(keys.length)
          expect(await cluster.nodes[1]!.text('dbsize')).toBe(String(keys.length))
          const checked = await cluster.trib('check', cluster.address(2))
          expect(checked.code, resumed.stdout + checked.stdout + checked.stderr).toBe(0)
        } finally {
          await back?.process.stop('SIGKILL')
          await cluster.stop()
        }
      }, 120_000)
    },
  )

describeAtomic(
  variants(NODES, REAL.valkey, REAL.redis),
  'killed after any single command, by %s',
  ({ name, kind, dialect, arguments: extra }) => {
    let lab: CrashLab

    beforeAll(async () => {
      lab = await CrashLab.start(kind, extra)
    }, 60_000)
    afterAll(() => lab.stop())

    it.each(variants([reshardSubject, rebalance], dialect === 'valkey' ? rebalance : reshardSubject))(
      '$name is finished by resume or taken back by rollback',
      async (subject) => {
        await tryCrashPoints(lab, subject, pointsOfTier({ count: POINTS }, -LAST_COMMANDS), `${subject.name}, ${name}`)
        expect(await lab.wrongKeys()).toEqual([])
      },
      3_600_000,
    )
  },
)
