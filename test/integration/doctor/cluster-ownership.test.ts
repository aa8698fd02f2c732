import { execSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { english } from '../../../src-main/shared/message.ts'
import { applyStep, diagnoseLive, diagnoseText } from '../../tools/support/doctor.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { run, slotscope } from '../../tools/support/program.ts'
import { startNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, serverProgram } from '../../tools/support/server-kinds.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { temporaryFolder } from '../../unit/trib/command-line/paper-trib.ts'
import {
  at,
  describeKinds,
  editNodesConf,
  expectCause,
  expectCured,
  idOf,
  KEY_COUNT,
  QUICKLY,
  startCluster,
  untilFlagged,
  untilInfo,
  untilLogsShow,
  viewOf,
} from './incident-cluster.ts'
import { found } from './incident-servers.ts'

describeKinds((kind) => {
  it.runIf(IS_FULL)(
    'finds a forgotten primary that missed its failover, and saves its writes before it steps down',
    async () => {
      const { nodes, restart } = await startCluster(kind)
      const [a, b, c, successor] = nodes
      const [id, [port]] = [await idOf(a), await freePorts(1)]
      await successor.call('config', 'set', 'masterauth', 'wrong')
      await a.call('client', 'kill', 'type', 'replica')
      await a.call('set', '{b}late', 'only-here')
      await a.call('save')
      await a.crash()
      await successor.call('cluster', 'failover', 'takeover')
      await untilFlagged([b, c], successor, 'master')
      await Promise.all([b, c, successor].map((node) => node.call('cluster', 'forget', id)))
      editNodesConf(a, (text) => text.replaceAll(/@\d+(?!.*myself)/g, `@${port}`))
      const stale = await restart(a)
      // Just after its start, a Valkey node needs no other vote to turn `fail?` into `fail`.
      await until('it misses the others', async () => (await stale.text('cluster', 'nodes')).split(',fail').length > 3)
      const finding = await expectCause('slot-conflict', nodes)
      expect(finding).toMatchObject({ nodes: [at(stale), at(successor)], value: 5461 })
      const [save, meet] = finding.remedy.filter(({ commands }) => commands).slice(-2)
      await applyStep(save)
      await until('it has saved', () => stale.process.output().includes('Background saving terminated with success'))
      expect(readFileSync(join(stale.folder, 'dump.rdb'), 'latin1')).toContain('only-here')
      await applyStep(meet)
      await untilInfo(stale, `master_port:${successor.port}\r\nmaster_link_status:up`)
      await expectCured('slot-conflict', nodes)
      expect(await successor.call('dbsize')).toBe(KEY_COUNT)
    },
  )

  it.runIf(IS_FULL)('tells two clusters from two that have merged', async () => {
    const [{ nodes: losers, restart }, { nodes: winners }] = await Promise.all(
      [1, 11].map((firstEpoch) => startCluster(kind, { replicaCount: 0, firstEpoch })),
    )
    const all = [...losers, ...winners]
    for (const diagnose of [diagnoseLive, diagnoseText])
      expect((await diagnose(all.map(at), QUICKLY)).filter(({ severity }) => severity === 'error')).toEqual([])
    const ids = await Promise.all(losers.map(idOf))
    const env = { SLOTSCOPE_HOME: temporaryFolder() }
    const trib = async (...args: string[]) =>
      expect(await slotscope(['trib', ...args], { env, timeoutMs: 60_000 })).toMatchObject({ code: 0 })
    const backup = temporaryFolder()
    await trib('backup', at(losers[0]), backup)
    await losers[0].call('cluster', 'meet', '127.0.0.1', winners[0].port)
    for (const node of losers) await untilInfo(node, 'master_link_status:up')
    for (const node of losers) await untilFlagged(all, node, 'slave')
    await untilLogsShow('merged-clusters', all)
    // Redis 6.2 does not count subcommands.
    if (kind !== 'redis-6.2')
      expect((await expectCause('merged-clusters', all)).nodes.toSorted()).toEqual(losers.map(at).toSorted())
    for (const node of losers) await node.crash()
    for (const nodeId of ids)
      await applyStep({ text: '', shell: [], plan: { kind: 'forget', nodeId }, seed: at(winners[0]) })
    await expectCured('merged-clusters', winners)
    expect(await winners[0].call('get', '{b}0')).toBe('11')

    for (const node of losers) {
      for (const file of ['nodes.conf', 'dump.rdb']) rmSync(join(node.folder, file), { force: true })
      await restart(node)
    }
    await trib('create', '--yes', '--wait', ...losers.map(at))
    await trib('restore', '--yes', at(losers[0]), backup)
    expect([await losers[0].call('get', '{b}0'), await losers[0].call('dbsize')]).toEqual(['1', KEY_COUNT])
    await expectCured('merged-clusters', losers)
    expect(await viewOf(winners[0])).toHaveLength(winners.length)
  })

  it('finds why a node rejects its nodes.conf, and keeps its id', async () => {
    const { nodes, args, restart } = await startCluster(kind)
    const [a, b, c, replica] = nodes
    const [id, idOfB] = [await idOf(replica), await idOf(b)]
    const lineOfB = new RegExp(`^${idOfB}.*`, 'm')
    // The releases of the other kinds tolerate them, or have none.
    const rejectsShardIds = kind === 'valkey-8'
    await replica.crash()
    editNodesConf(replica, (text) =>
      rejectsShardIds
        ? text.replace(/shard-id=\w+(?=.* myself)/, `shard-id=${'e'.repeat(40)}`)
        : text.replace(lineOfB, idOfB),
    )
    const { stdout } = await run(
      serverProgram(kind),
      ['--port', String(replica.port), '--bind', '127.0.0.1', '--dir', replica.folder, ...args],
      { timeoutMs: 20_000 },
    )
    const logs = { [at(replica)]: stdout }
    expect((await diagnoseText([], { logs }))[0]).toMatchObject({ rule: 'corrupt-nodes-conf', nodes: [at(replica)] })
    const repair = english((await expectCause('corrupt-nodes-conf', [a, b, c], logs)).remedy.at(-2).text)
    expect(repair).toMatch(rejectsShardIds ? /^Remove the shard ids/ : /^Replace the damaged line/)
    const [line] = lineOfB.exec(await a.text('cluster', 'nodes'))!
    if (rejectsShardIds) execSync(repair.slice(repair.indexOf('sed ')), { cwd: replica.folder })
    else editNodesConf(replica, (text) => text.replace(lineOfB, line))
    const back = await restart(replica)
    await untilInfo(back, 'master_link_status:up')
    expect([await idOf(back), await back.call('dbsize')]).toEqual([id, KEY_COUNT])
  })

  it('keeps the imported keys of a node whose own line is damaged, and finds a flag that was copied along', async () => {
    const { nodes, args, restart } = await startCluster(kind, { replicaCount: 0 })
    const [a, b, c] = nodes
    const [id, slot] = [await idOf(b), await a.call('cluster', 'keyslot', '{b}')]
    await b.call('cluster', 'setslot', slot, 'importing', await idOf(a))
    await a.call('cluster', 'setslot', slot, 'migrating', id)
    await a.call('migrate', '127.0.0.1', b.port, '{b}0', 0, 5000)
    await b.call('save')
    await b.crash()
    const own = new RegExp(`^${id}.*`, 'm')
    editNodesConf(b, (text) => text.replace(own, id))
    const { stdout } = await run(
      serverProgram(kind),
      ['--port', String(b.port), '--bind', '127.0.0.1', '--dir', b.folder, ...args],
      { timeoutMs: 20_000 },
    )
    const { remedy } = await found('corrupt-nodes-conf', [a, c], { logs: { [at(b)]: stdout } })
    const [marks] = /\[\d+-<-\w+\]/.exec(english(remedy.at(-2).text))
    const line = own.exec(await a.text('cluster', 'nodes'))[0].replace(/master\S*/, 'myself,master,fail')
    editNodesConf(b, (text) => text.replace(own, `${line} ${marks}`))
    const back = await restart(b)
    expect(await back.call('cluster', 'getkeysinslot', slot, 9)).toEqual(['{b}0'])
    expect((await found('flags-itself', [a])).nodes).toEqual([at(b)])
  })
})

// Valkey 8.1.1 still has the fault of Redis 7.2.3, which later releases of Redis 7.2 have fixed.
it.skipIf((['redis-server', 'valkey-8'] as const).some((kind) => isKindMissing(kind, 'a rolling upgrade')))(
  'restarts a node that has written differing shard ids during a rolling upgrade',
  async () => {
    const { nodes, args } = await startCluster('redis-server', { replicaCount: 2, timeoutMs: 4000 })
    const [a, b, c, other, { port, folder }] = nodes
    const [ids, id] = [await Promise.all([a, other].map(idOf)), await idOf(nodes[4])]
    const upgrade = async (i: number, whileDown = () => undefined) => {
      await nodes[i].crash()
      whileDown()
      nodes[i] = await startNode('valkey-8', nodes[i].port, args, nodes[i].folder)
    }
    const file = join(folder, 'nodes.conf')
    const before = readFileSync(file)
    await upgrade(3)
    // It depends on which of the two answers first, so the upgrade may have to be done again.
    await until(
      'the shard ids differ',
      async () => {
        await upgrade(4, () => writeFileSync(file, before))
        await untilInfo(nodes[4], 'master_link_status:up')
        await nodes[4].call('cluster', 'saveconfig')
        const text = readFileSync(file, 'utf8')
        return new Set(ids.map((each) => new RegExp(`^${each} .*shard-id=(\\w+)`, 'm').exec(text)[1])).size === 2
      },
      60_000,
    )
    await untilInfo(nodes[3], 'master_link_status:up')
    await nodes[4].crash()
    const { stdout } = await run(
      serverProgram('valkey-8'),
      ['--port', String(port), '--bind', '127.0.0.1', '--dir', folder, ...args],
      { timeoutMs: 20_000 },
    )
    const { remedy } = await expectCause('corrupt-nodes-conf', [a, b, c], { [at(nodes[4])]: stdout })
    const steps = remedy.map(({ text }) => english(text)).join('\n')
    expect(steps, stdout).toContain('sed -i')
    execSync(/sed -i.*/.exec(steps)[0], { cwd: folder })
    await upgrade(4)
    await untilInfo(nodes[4], 'master_link_status:up')
    await expectCured('corrupt-nodes-conf', nodes)
    expect([await idOf(nodes[4]), await nodes[4].call('dbsize')]).toEqual([id, KEY_COUNT])
  },
)
