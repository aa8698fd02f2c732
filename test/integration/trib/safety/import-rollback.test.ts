import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { MovedKeys } from '../../../../src-main/trib/import/moved-keys.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import type { TribCluster } from '../trib-cluster.ts'
import { sizesOf } from './filled-cluster.ts'
import { fill, withServer } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

/** Enough that an import can be interrupted. */
const NAMES = Array.from({ length: 12_000 }, (_, i) => `{b}${i}`)
const FEW = NAMES.slice(0, 600)

/** The cluster's first node and the server have other values for the same keys. */
async function withRivalKeys(names = NAMES) {
  const lab = await withServer()
  const owner = lab.cluster.nodes[0]!
  await Promise.all([fill(owner, names, 'cluster'), fill(lab.server, names, 'source')])
  return { ...lab, owner }
}

async function valuesAt(node: TestNode, names = NAMES): Promise<unknown[]> {
  return [...new Set((await node.call('mget', ...names)) as unknown[])]
}

/** As a timeout leaves them: sent, with no word of their fate. */
function markUnheardOf(cluster: TribCluster, keys: readonly string[]): void {
  const folder = join(cluster.journalFolder, 'slotscope', 'trib')
  const moved = MovedKeys.open(
    join(
      folder,
      readdirSync(folder).find((name) => name.endsWith('.keys'))!,
    ),
  )
  moved.sent(keys)
  moved.close()
}

async function unfinished(cluster: TribCluster): Promise<string> {
  return /^import-\S+/m.exec((await cluster.trib('resume')).stdout)![0]
}

describe.skipIf(isKindMissing('redis-7.4', 'a resumed import'))(
  'a key that arrived although its MIGRATE timed out',
  () => {
    it('gets the expiry that a client has given it at the source since', async () => {
      const { cluster, server, from } = await withServer()
      const owner = cluster.nodes[0]!
      await server.call('set', 'b', 'value', 'ex', 600)
      await owner.call('acl', 'setuser', 'default', '-restore')
      const { stderr } = await cluster.trib(...from)
      await owner.call('acl', 'setuser', 'default', '+restore')
      markUnheardOf(cluster, ['b'])
      await owner.call('set', 'b', 'value', 'ex', 600)
      await server.call('expire', 'b', 86_400)
      expectSuccess(await cluster.trib('resume', /trib resume (\S+)/.exec(stderr)![1]!))
      expect([Number(await owner.call('ttl', 'b')) > 86_000, await sizesOf(server)]).toEqual([true, [0]])
    })
  },
)

describe.skipIf(isKindMissing('redis-7.4', 'the rollback of an import'))("the cluster's own values", () => {
  it('are all back after a live import with --replace was killed', async () => {
    const { cluster, server, owner, live } = await withRivalKeys()
    const running = live('--replace', '--yes')
    await running.says('overwritten are saved')
    await running.end('SIGKILL')
    expectSuccess(await cluster.trib('rollback', await unfinished(cluster), '--yes'))
    expect([await valuesAt(owner), await valuesAt(server)]).toEqual([['cluster'], ['source']])
  })

  it('are not expected to stay when an import with --replace is resumed', async () => {
    const { cluster, owner, from } = await withRivalKeys()
    await fill(owner, NAMES, 'cluster', 'ex', 9000)
    const running = new ImportProcess([...from, '--replace', '--yes'], cluster.journalFolder)
    await running.says('Migrating')
    await running.end('SIGINT')
    expectSuccess(await cluster.trib('resume', running.operation!, '--yes'))
    expect(await valuesAt(owner)).toEqual(['source'])
  })

  it('are overwritten by a resume if their MIGRATE had failed without an answer', async () => {
    const { cluster, owner, from } = await withRivalKeys(FEW)
    await owner.call('acl', 'setuser', 'default', '-restore-asking', '-restore')
    const operation = /trib resume (\S+)/.exec((await cluster.trib(...from, '--replace', '--yes')).stderr)![1]!
    await owner.call('acl', 'setuser', 'default', '+@all')
    markUnheardOf(cluster, FEW.slice(0, 3))
    expectSuccess(await cluster.trib('resume', operation))
    expect(await valuesAt(owner, FEW)).toEqual(['source'])
  })

  it('are not taken for imported ones when a rollback is repeated', async () => {
    const { cluster, server, owner, from } = await withRivalKeys()
    const running = new ImportProcess([...from, '--replace', '--yes'], cluster.journalFolder)
    await running.says('Migrating')
    await running.end('SIGINT')
    await owner.call('acl', 'setuser', 'default', '-restore', '-set')
    expect((await cluster.trib('rollback', running.operation!, '--yes')).stderr).toContain('NOPERM')
    await owner.call('acl', 'setuser', 'default', '+restore', '+set')
    // As if the first attempt had come this far.
    await fill(owner, NAMES, 'cluster', 'nx')
    expectSuccess(await cluster.trib('rollback', running.operation!, '--yes'))
    expect([await valuesAt(owner), await valuesAt(server)]).toEqual([['cluster'], ['source']])
  })

  it('are not overwritten by a user whose MIGRATE would report a failure for want of SELECT', async () => {
    const { cluster, server, owner, from } = await withRivalKeys(FEW)
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'default', '-select')
    const refusals = [
      await cluster.trib(...from, '--replace', '--yes'),
      await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '3300', '--yes'),
    ]
    for (const refused of refusals)
      expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('may not run SELECT') })
    expect([await valuesAt(owner, FEW), await sizesOf(server, cluster.nodes[1]!)]).toEqual([
      ['cluster'],
      [FEW.length, 0],
    ])
  })

  it('replace a copy that arrived although its key stayed, and are named where a client has written since', async () => {
    const { cluster, server, owner, from } = await withRivalKeys(FEW)
    await owner.call('acl', 'setuser', 'default', '-restore-asking', '-restore')
    const operation = /trib rollback (\S+)/.exec((await cluster.trib(...from, '--replace', '--yes')).stderr)![1]!
    await owner.call('acl', 'setuser', 'default', '+@all')
    await owner.call('mset', FEW[0]!, 'source', FEW[1]!, 'client')
    const { code, stdout } = await cluster.trib('rollback', operation, '--yes')
    expect([code, await owner.call('mget', FEW[0]!, FEW[1]!), await valuesAt(server, FEW)]).toEqual([
      0,
      ['cluster', 'client'],
      ['source'],
    ])
    expect(stdout).toMatch(/other values than before the import for 1 key.*restore --replace.*Not fully verified/s)
  })
})
