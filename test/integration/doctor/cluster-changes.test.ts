import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { Finding } from '../../../src-main/doctor/finding.ts'
import { carryOutSaved } from '../../../src-main/trib/change/change.ts'
import { fix } from '../../../src-main/trib/subcommands/fix.ts'
import { applyRemedy, diagnoseLive } from '../../tools/support/doctor.ts'
import { run, slotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { cliProgram } from '../../tools/support/server-kinds.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { temporaryFolder } from '../../unit/trib/command-line/paper-trib.ts'
import {
  at,
  describeKinds,
  expectCause,
  expectCured,
  idOf,
  KEY_COUNT,
  QUICKLY,
  startCluster,
  untilInfo,
} from './incident-cluster.ts'

/** Diagnoses again and again until the work has ended. It begins once the seed has been sampled. */
async function diagnosesDuring(seed: TestNode, work: () => Promise<unknown>): Promise<Finding[]> {
  const findings: Finding[] = []
  let hasEnded = false
  const watch = async (sampleMs: number) => {
    while (!hasEnded) findings.push(...(await diagnoseLive([at(seed)], { sampleMs })))
  }
  await seed.call('config', 'resetstat')
  const begin = async () => {
    await until('the doctor watches', async () => /cmdstat_cluster/.test(await seed.text('info', 'commandstats')))
    await work()
  }
  await Promise.all([watch(700), watch(2000), begin().finally(() => (hasEnded = true))])
  return findings
}

function expectOnlyUnderWay(findings: readonly Finding[], rule: string): void {
  const isRepair = ({ remedy }: Finding) => remedy.some(({ plan }) => plan?.kind === 'fix')
  expect(
    findings
      .filter((each) => each.severity === 'error' || isRepair(each))
      .map((each) => `${each.rule} ${each.evidence.join()}`),
  ).toEqual([])
  expect(findings.find((each) => each.rule === rule)).toMatchObject({ severity: 'info', remedy: [] })
}

/** Writes are held back at a paused replica, also those of its primary. */
async function holdBack(replica: TestNode, primary: TestNode): Promise<void> {
  await replica.call('client', 'pause', 60_000, 'write')
  await primary.call('set', '{b}late', 1)
}

describeKinds((kind) => {
  it('says that a reshard is under way, and repairs only an abandoned one', async () => {
    const { nodes } = await startCluster(kind, { replicaCount: 0, timeoutMs: 5000 })
    const [a, b] = nodes
    const [from, to] = [await idOf(a), await idOf(b)]
    const reshard = (count: number) => [
      'reshard',
      at(a),
      '--cluster-from',
      from,
      '--cluster-to',
      to,
      '--cluster-slots',
      String(count),
      '--cluster-yes',
    ]
    // These are in slot 0, which moves first.
    for (let n = 0; n < 20; n++) await a.call('set', `{06S}${n}`, n)
    for (const tool of [
      () =>
        slotscope(['trib', ...reshard(5), '--throttle', '8'], { env: { SLOTSCOPE_HOME: a.folder }, timeoutMs: 60_000 }),
      () => run(cliProgram(kind), ['--cluster', ...reshard(60)], { timeoutMs: 60_000 }),
    ])
      expectOnlyUnderWay(
        await diagnosesDuring(a, async () => expect(await tool()).toMatchObject({ code: 0 })),
        'reshard-running',
      )

    await b.call('cluster', 'setslot', 3300, 'importing', from)
    await a.call('cluster', 'setslot', 3300, 'migrating', to)
    await a.call('migrate', '127.0.0.1', b.port, '{b}0', 0, 5000)
    expectOnlyUnderWay(await diagnoseLive([at(a)], QUICKLY), 'reshard-running')
    // Our connection no longer looks like a tool that rests between two keys.
    await a.call('ping')
    await applyRemedy(await expectCause('slots-open', nodes))
    await expectCured('slots-open', nodes)
    expect(await b.call('cluster', 'countkeysinslot', 3300)).toBe(KEY_COUNT)
  })

  it('repairs in one run, from the importer, a slot whose source has failed over', async () => {
    const [a, b, c, replica] = (await startCluster(kind)).nodes
    await b.call('cluster', 'setslot', 3300, 'importing', await idOf(a))
    await b.call('ping')
    await expect
      .poll(() => diagnoseLive([at(a)], QUICKLY))
      .toContainEqual(expect.objectContaining({ rule: 'slots-open', severity: 'error' }))
    await a.call('cluster', 'setslot', 3300, 'migrating', await idOf(b))
    for (let n = 1; n < KEY_COUNT; n++) await a.call('migrate', '127.0.0.1', b.port, `{b}${n}`, 0, 5000)
    await expect.poll(() => replica.call('dbsize')).toBe(1)
    await a.crash()
    await untilInfo(replica, 'role:master')
    for (const node of [c, replica]) await expect.poll(() => node.text('cluster', 'info')).toContain('cluster_state:ok')
    expect((await diagnoseLive([at(c)], QUICKLY))[0].rule).not.toBe('cluster-down')
    const { code, stdout } = await slotscope(['trib', 'fix', '--yes', at(b)], {
      env: { SLOTSCOPE_HOME: b.folder },
      timeoutMs: 90_000,
    })
    expect(code, stdout).toBe(0)
    const keys = Array.from({ length: KEY_COUNT }, (_, n) => `{b}${n}`)
    expect(await Promise.any([b, replica].map((node) => node.call('exists', ...keys)))).toBe(KEY_COUNT)
  })

  it('forces no failover to a replica that has restarted with old data or none', async () => {
    const { nodes, restart } = await startCluster(kind, { replicaCount: 2 })
    const [a, , , chosen, sibling] = nodes
    await sibling.call('config', 'set', 'cluster-replica-no-failover', 'yes')
    await sibling.call('cluster', 'replicate', await idOf(a))
    await chosen.call('save')
    await chosen.crash()
    await a.call('set', '{b}0', 'new')
    await sibling.call('readonly')
    await expect.poll(() => sibling.call('get', '{b}0')).toBe('new')
    await a.crash()
    const force = async () => {
      const back = await restart(chosen)
      const { stdout, stderr } = await slotscope(['trib', 'failover', '--takeover', '--only-if-down', at(back)], {
        env: { SLOTSCOPE_HOME: a.folder },
      })
      expect(await back.text('role')).toMatch(/^slave/)
      await back.crash()
      return stdout + stderr
    }
    expect(await force()).toContain(`${at(sibling)} may have writes`)
    rmSync(join(chosen.folder, 'dump.rdb'))
    expect(await force()).toContain("has none of its primary's keys")
  })

  it('refuses a saved failover whose replica has restarted empty since', async () => {
    const { nodes, restart } = await startCluster(kind)
    const [a, , , replica] = nodes
    const trib = (...args) =>
      slotscope(['trib', 'failover', ...args, at(replica)], { env: { SLOTSCOPE_HOME: a.folder } })
    const plan = join(a.folder, 'plan.json')
    await replica.call('config', 'set', 'cluster-replica-no-failover', 'yes')
    await a.crash()
    await expect
      .poll(async () => (await trib('--takeover', '--only-if-down', '--dry-run', '--plan-out', plan)).code)
      .toBe(0)
    await replica.crash()
    rmSync(join(replica.folder, 'dump.rdb'), { force: true })
    await restart(replica)
    const { stdout, stderr } = await trib('--yes', '--plan', plan)
    expect(stdout + stderr).toContain("has none of its primary's keys")
  })

  it.each([
    ['the chosen replica restarts', [4], 3, 'has restarted since'],
    ['a better replica returns', [4], 4, 'may have'],
    ['a replica returns for slots that it would cover', [3, 4], 4, 'may have'],
  ])('stops a planned fix if %s', async (_, lost, returning, refusal) => {
    const { nodes, restart } = await startCluster(kind, { replicaCount: 2 })
    const [a, b, , chosen, sibling] = nodes
    await sibling.call('cluster', 'replicate', await idOf(a))
    await chosen.call('save')
    await chosen.crash()
    await a.call('set', '{b}0', 'new')
    await sibling.call('readonly')
    await expect.poll(() => sibling.call('get', '{b}0')).toBe('new')
    await sibling.call('save')
    await Promise.all([sibling.crash(), a.crash()])
    const running = lost.includes(3) ? undefined : await restart(chosen)
    await expect.poll(async () => (await b.text('cluster', 'nodes')).match(/,fail /g)?.length).toBe(lost.length + 1)
    const seed = { host: '127.0.0.1', port: b.port }
    const request = { seed, journalFolder: temporaryFolder(), onEvent: () => undefined, withUnreachable: true }
    const plans = []
    await fix({ ...request, isDryRun: true, savePlan: (plan) => plans.push(plan) })
    if (returning === 3) await running.crash()
    await restart(nodes[returning])
    await expect(carryOutSaved(plans[0], request)).rejects.toThrow(refusal)
    expect(await b.text('cluster', 'nodes')).toMatch(/master,fail .* 0-\d+/)
  })

  it.runIf(IS_FULL)('gives an uncovered slot back to the primary that has its keys', async () => {
    const { nodes } = await startCluster(kind, { replicaCount: 0, timeoutMs: 5000 })
    await nodes[0].call('cluster', 'delslots', 3300)
    await applyRemedy(await expectCause('slots-uncovered', nodes))
    await expectCured('slots-uncovered', nodes)
    expect(await nodes[0].call('get', '{b}0')).toBe('1')
  })

  it.runIf(kind === 'valkey-9' || kind === 'redis-8.8')('says that an atomic migration is under way', async () => {
    const [a, b] = (await startCluster(kind, { replicaCount: 0, timeoutMs: 5000 })).nodes
    await a.call('config', 'set', 'rdb-key-save-delay', 200_000)
    const findings = await diagnosesDuring(a, async () => {
      if (kind === 'valkey-9') await a.call('cluster', 'migrateslots', 'slotsrange', 3000, 3400, 'node', await idOf(b))
      else await b.call('cluster', 'migration', 'import', 3000, 3400)
      await until('the keys have arrived', () => b.call('get', '{b}0'))
    })
    expectOnlyUnderWay(findings, 'reshard-running')
  })

  it('says that CLUSTER FAILOVER is under way', async () => {
    const [a, , , replica] = (await startCluster(kind, { timeoutMs: 4000 })).nodes
    const findings = await diagnosesDuring(replica, async () => {
      await replica.call('cluster', 'failover')
      await untilInfo(a, 'master_link_status:up')
    })
    expectOnlyUnderWay(findings, 'failover-running')
  })

  it.runIf(IS_FULL)('sees a primary that was paused for CLUSTER FAILOVER before it looked', async () => {
    const [a, b, , replica] = (await startCluster(kind, { timeoutMs: 15_000 })).nodes
    await holdBack(replica, a)
    await replica.call('cluster', 'failover')
    await until('it is paused', () => a.process.output().includes('Manual failover requested'))
    expectOnlyUnderWay(await diagnoseLive([at(b)]), 'failover-running')
  })

  it('says that FAILOVER is under way', async () => {
    const [primary, replica] = await startNodes(kind, 2, ['--save', '', '--repl-diskless-sync-delay', '0'])
    onTestFinished(() => stopNodes([primary, replica]))
    await replica.call('replicaof', '127.0.0.1', primary.port)
    await untilInfo(primary, 'state=online')
    await untilInfo(replica, 'master_link_status:up')
    await holdBack(replica, primary)
    for (let n = 0; n < 10; n++) await primary.call('set', 'later', n)
    await primary.call('failover')
    expectOnlyUnderWay(await diagnoseLive([at(primary)], QUICKLY), 'failover-running')
    // A longer look shows that the replica does not catch up.
    const firstRule = async () => (await diagnoseLive([at(primary)]))[0].rule
    await expect.poll(firstRule, { timeout: 15_000 }).toBe('writes-paused')
    await replica.call('client', 'unpause')
    await untilInfo(replica, 'role:master')
  })
})
