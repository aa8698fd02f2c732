import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import type { Finding } from '../../../src-main/doctor/finding.ts'
import { applyRemedy, diagnoseLive, diagnoseText } from '../../tools/support/doctor.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { startNode } from '../../tools/support/redis-nodes.ts'
import { expiresFields } from '../../tools/support/server-kinds.ts'
import { temporaryFolder } from '../../unit/trib/command-line/paper-trib.ts'
import { at, describeKinds, QUICKLY, untilInfo } from './incident-cluster.ts'
import { follow, found, foundAlsoInText, STANDALONE, untilSynced } from './incident-servers.ts'

const linesOf = ({ remedy }: Finding) => remedy.flatMap(({ shell }) => shell).join('\n')

describeKinds((kind) => {
  async function startIn(folder: string, ...args: string[]) {
    const node = await startNode(kind, (await freePorts(1))[0], [...STANDALONE, ...args], folder)
    onTestFinished(() => node.crash())
    return node
  }

  it.each(['dump.rdb', 'own.rdb'])('overwrites no append-only file of a neighbour with %s', async (name) => {
    const folder = temporaryFolder()
    const nodes = [await startIn(folder, '--appendonly', 'yes', '--dbfilename', name), await startIn(folder)]
    await follow(nodes[1], nodes[0])
    await untilSynced(nodes[1], 0)
    const findings = await diagnoseLive(nodes.map(at), QUICKLY)
    expect(findings.some(({ rule }) => rule === 'shared-files')).toBe(name === 'dump.rdb')
    const finding = await foundAlsoInText('settings-differ', nodes)
    expect(finding.remedy.map(({ text }) => text).join()).toContain(`Do not do that at ${at(nodes[1])}`)
    expect(linesOf(finding)).not.toContain('appendonly')
  })

  it('has an append-only file written again after its directory was removed', async () => {
    const folder = temporaryFolder()
    const args = ['--appendonly', 'yes', ...(kind === 'redis-6.2' ? [] : ['--enable-protected-configs', 'yes'])]
    const node = await startIn(folder, ...args)
    await node.call('set', 'before', 1)
    rmSync(folder, { recursive: true })
    const finding = await found('save-failed', [node])
    mkdirSync(folder)
    await node.call('config', 'set', 'dir', folder)
    await applyRemedy(finding)
    await untilInfo(node, 'aof_rewrite_in_progress:0')
    await node.call('set', 'after', 1)
    await node.crash()
    expect(await (await startIn(folder, ...args)).call('dbsize')).toBe(2)
  })

  it.runIf(expiresFields(kind)).each([false, true])(
    'foresees whether a start drops a field that was made permanent (remedy applied: %s)',
    async (isApplied) => {
      const folder = temporaryFolder()
      const node = await startIn(folder, '--appendonly', 'yes')
      await node.call('hset', 'h', 'f', 1, 'g', 1)
      await node.call(
        'eval',
        "redis.call('hpexpire', 'h', 500, 'FIELDS', 1, 'f') redis.call('hpersist', 'h', 'FIELDS', 1, 'f')",
        0,
      )
      const finding = (await diagnoseLive([at(node)], QUICKLY)).find(({ rule }) => rule === 'aof-drops-fields')
      if (finding && isApplied) await applyRemedy(finding)
      await untilInfo(node, 'aof_rewrite_in_progress:0')
      await node.crash()
      await delay(500)
      const restarted = await startIn(folder, '--appendonly', 'yes')
      expect(await restarted.call('hexists', 'h', 'f')).toBe(finding && !isApplied ? 0 : 1)
    },
  )

  it('foresees whether a start skips the writes of a script or SORT, and names a user with which it does not', async () => {
    const folder = temporaryFolder()
    const options = { ...QUICKLY, credentials: { username: 'admin', password: 'pw' } }
    const startWith = async (rules: string, appendonly = 'yes') => {
      const file = join(folder, 'users.acl')
      writeFileSync(file, `user default ${rules}\nuser admin on >pw ~* &* +@all\n`)
      const node = await startIn(folder, '--aclfile', file, '--appendonly', appendonly)
      const client = new Redis({ port: node.port, ...options.credentials, retryStrategy: () => null })
      onTestFinished(() => client.disconnect())
      return { ...node, call: client.call.bind(client) }
    }
    const severityIn = (findings: Finding[]) => findings.find(({ rule }) => rule === 'aof-skips-writes')?.severity

    const unsaved = await startWith('off -@all', 'no')
    await unsaved.call('set', 'a', 1)
    const advice = linesOf(await found('restarts-empty', [unsaved], options))
    const first = await startWith('off -@all')
    await first.call('eval', "redis.call('set', 'a', 1) redis.call('set', 'b', 1)", 0)
    await first.call('rpush', 'names', 'a')
    await first.call('sort', 'names', 'alpha', 'get', '*', 'store', 'sorted')
    const before = await diagnoseLive([at(first)], options)
    await first.crash()

    const second = await startWith('off -@all')
    const hasLost = (await second.call('dbsize')) < 4
    const fromLog = await diagnoseText([], { logs: { [at(second)]: second.process.output() } })
    expect([before, await diagnoseLive([at(second)], options), fromLog].map(severityIn)).toEqual(
      hasLost ? ['warning', 'error', 'error'] : [undefined, undefined, undefined],
    )
    expect(advice.includes('appendonly yes')).toBe(!hasLost)
    await second.crash()

    const cured = await startWith('off resetpass ~* &* +@all')
    expect([await cured.call('dbsize'), severityIn(await diagnoseLive([at(cured)], options))]).toEqual([4, undefined])
  })
})
