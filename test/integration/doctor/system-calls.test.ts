import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { english } from '../../../src-main/shared/message.ts'
import { applyRemedy, diagnoseText } from '../../tools/support/doctor.ts'
import { isGone, isMissing, start } from '../../tools/support/program.ts'
import { type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { at, describeKinds, logsOf, startCluster, untilInfo, untilLogsShow } from './incident-cluster.ts'
import { follow, foundAlsoInText, set, startTwo, untilGone, untilSynced } from './incident-servers.ts'

const lacksStrace = isMissing('strace', 'a slow disk and a refused fork')

/** Delays or fails system calls of one server, by the options of strace. @returns the end of that */
async function disturb(node: TestNode, ...options: string[]): Promise<() => Promise<unknown>> {
  const tracer = start('strace', ['-f', '-o', '/dev/null', ...options, '-p', String(node.process.pid)])
  onTestFinished(() => tracer.stop())
  await until('strace has attached', () => tracer.output().includes('attached'))
  return () => tracer.stop()
}

/** @returns the file to which it appends */
async function turnOnAof(node: TestNode): Promise<string> {
  await set(node, 'appendonly', 'yes')
  await until('it has an AOF', () => /AOF rewrite finished successfully/.test(node.process.output()))
  const files = readdirSync(node.folder, { recursive: true, encoding: 'utf8' })
  return join(
    node.folder,
    files.find((file) => file.endsWith('.aof'))!,
  )
}

describeKinds((kind) => {
  it.skipIf(lacksStrace)('finds the slow fsync for which a running primary was replaced', async () => {
    const { nodes } = await startCluster(kind)
    const [primary, , , replica] = nodes
    // The first write starts an fsync, and the second waits for it, as on ext4.
    const delays = ['--inject=fdatasync:delay_enter=30s', '--inject=write:delay_enter=30s:when=2']
    const repairDisk = await disturb(primary, '-P', await turnOnAof(primary), ...delays)
    await sleep(1100)
    await primary.call('set', '{b}first', 1)
    await untilInfo(primary, 'aof_pending_bio_fsync:1')
    await primary.call('set', '{b}second', 1)
    await untilInfo(replica, 'role:master')
    await repairDisk()
    await untilInfo(primary, 'master_link_status:up')
    await untilClusterOk(nodes)

    const logs = logsOf(nodes)
    const live = await foundAlsoInText('stalled-primary', nodes, { logs })
    const logged = (await diagnoseText([], { logs })).find(({ rule }) => rule === 'stalled-primary')!
    for (const finding of [live, logged]) {
      expect(finding).toMatchObject({ rule: 'stalled-primary', severity: 'warning', nodes: [at(primary)] })
      expect(english(finding.cause)).toContain('fsync')
      expect(finding.remedy.map(({ text }) => english(text)).join()).toContain('a faster disk')
    }
  })

  it.skipIf(lacksStrace)('finds a fork that is refused, until it is allowed', async () => {
    const nodes = await startTwo(kind)
    const [primary, replica] = nodes
    // Valkey 9.0 crashes if the fork of a diskless sync fails.
    await set(primary, 'repl-diskless-sync', 'no')
    const allowOvercommit = await disturb(primary, '--inject=clone:error=ENOMEM')
    await follow(replica, primary)
    await untilLogsShow('fork-memory', [primary])
    const finding = await foundAlsoInText('fork-memory', nodes, { logs: logsOf(nodes) })
    expect(finding.remedy.map(({ text }) => english(text)).join()).toContain('vm.overcommit_memory=1')

    await allowOvercommit()
    await untilSynced(replica)
    await applyRemedy(finding)
    await untilGone('fork-memory', nodes, { logs: logsOf(nodes) })
  })

  // It waits for two minutes, so one kind has to do.
  it.runIf(IS_FULL && kind === 'redis-server')(
    'finds a save that hangs, until its child goes on',
    { timeout: 240_000 },
    async () => {
      const nodes = await startTwo(kind)
      const [primary, replica] = nodes
      await set(primary, 'rdb-key-save-delay', 200_000)
      await primary.call('bgsave')
      const pid = Number(await until('it forks', () => /started by pid (\d+)/.exec(primary.process.output())?.[1]))
      process.kill(pid, 'SIGSTOP')
      onTestFinished(() => void (isGone(pid) || process.kill(pid, 'SIGKILL')))
      await set(primary, 'rdb-key-save-delay', 0)
      await follow(replica, primary)
      await sleep(122_000)
      const finding = await foundAlsoInText('save-stalled', nodes)
      expect(finding).toMatchObject({ severity: 'error', symptoms: [{ rule: 'replica-link-down' }] })
      process.kill(pid, 'SIGCONT')
      await untilSynced(replica)
      await untilGone('save-stalled', nodes)
    },
  )
})
