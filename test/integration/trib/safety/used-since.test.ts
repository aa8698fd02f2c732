import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { namesIn, operationIn, sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { fill, withServer } from './import-lab.ts'
import { expectSuccess, fillSlots, slotRun } from './move-lab.ts'

const NAMES = Array.from({ length: 100 }, (_, i) => `{b}${i}`)
/** That of the names. */
const SLOT = 3300
const library = (name: string): string =>
  `#!lua name=${name}\nredis.register_function('${name}', function() return 1 end)`

/** An add-node that has failed, because the node had a library of its own. */
async function failedAddNode() {
  const { cluster, source } = await threePrimaries('redis-7.4', 1)
  const spare = cluster.nodes[3]!
  await Promise.all([
    spare.call('function', 'load', library('own')),
    source.call('function', 'load', library('common')),
    fill(source, NAMES, 'value'),
  ])
  const operation = operationIn((await cluster.trib('add-node', cluster.address(3), cluster.address(0))).stderr)
  await spare.call('function', 'flush')
  return { cluster, source, spare, operation }
}

describe.skipIf(isKindMissing('redis-7.4', 'nodes that were put to another use'))(
  'an operation that was left standing',
  () => {
    it('does not merge the cluster with one that its node is in now', async () => {
      const { cluster, source, spare, operation } = await failedAddNode()
      expectSuccess(await cluster.trib('create', cluster.address(3), '--yes', '--wait'))
      await fill(spare, NAMES, 'other')
      const { code, stderr } = await cluster.trib('resume', operation)
      expect([code, stderr, await sizesOf(source, spare)]).toEqual([
        1,
        expect.stringContaining('different clusters'),
        [100, 100],
      ])
    })

    it('leaves its functions to a node that has joined since', async () => {
      const { cluster, spare, operation } = await failedAddNode()
      expectSuccess(await cluster.trib('add-node', cluster.address(3), cluster.address(0)))
      expectSuccess(await cluster.trib('rollback', operation))
      expect(await spare.text('function', 'list')).toContain('common')
    })

    it('does not take a node out that has got other slots', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4', 1)
      await fill(source, namesIn(1300, 2000), 'value')
      const growing = new ImportProcess(
        ['grow', cluster.address(0), cluster.address(3), '--yes', '--throttle', '100'],
        cluster.journalFolder,
      )
      await until('keys arrive', async () => (await sizesOf(cluster.nodes[3]!))[0]! > 0, 30_000)
      await growing.end('SIGINT')
      expectSuccess(await cluster.trib('fix', cluster.address(0), '--yes'))
      expectSuccess(
        await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[3]!, '--ranges', '5000', '--yes'),
      )
      const { code, stderr } = await cluster.trib('rollback', growing.operation!)
      expect([code, stderr]).toEqual([1, expect.stringContaining('stays in the cluster: 5000')])
      expectSuccess(await cluster.trib('check', cluster.address(0)))
    })

    it('takes no slot from the node that has got it since, as a repair or its saved plan', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4')
      const [importer, heir, path] = [cluster.nodes[1]!, cluster.nodes[2]!, join(cluster.journalFolder, 'plan.json')]
      await fill(source, NAMES, 'value')
      await importer.call('cluster', 'setslot', SLOT, 'importing', cluster.ids[0]!)
      await cluster.trib('fix', cluster.address(0), '--dry-run', '--plan-out', path)
      await importer.call('asking')
      await importer.call('set', NAMES[0]!, 'stray')
      const operation = operationIn((await cluster.trib('fix', cluster.address(0), '--yes')).stdout)
      expectSuccess(await cluster.trib('fix', cluster.address(0), '--yes', '--replace'))
      expectSuccess(
        await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[2]!, '--ranges', String(SLOT), '--yes'),
      )
      for (const command of [
        ['resume', operation],
        ['rollback', operation],
        ['fix', cluster.address(0), '--yes', '--plan', path],
      ]) {
        expect(await cluster.trib(...command)).toMatchObject({
          code: 1,
          stderr: expect.stringContaining('This repair is out of date') as string,
        })
      }
      expect(await heir.call('exists', ...NAMES)).toBe(NAMES.length)
    })

    it('hands no slot over that is half moved to a third node', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4')
      const third = cluster.nodes[2]!
      await fill(source, NAMES, 'value')
      await source.call('acl', 'setuser', 'default', '-cluster|setslot')
      const operation = operationIn(
        (
          await cluster.trib(
            'reshard',
            cluster.address(0),
            '--to',
            cluster.ids[1]!,
            '--ranges',
            String(SLOT),
            '--yes',
            '--pipeline',
            '10',
          )
        ).stderr,
      )
      await source.call('acl', 'setuser', 'default', '+cluster|setslot')
      await cluster.nodes[1]!.call('cluster', 'setslot', SLOT, 'stable')
      await third.call('cluster', 'setslot', SLOT, 'importing', cluster.ids[0]!)
      await source.call('cluster', 'setslot', SLOT, 'migrating', cluster.ids[2]!)
      await source.call('migrate', '127.0.0.1', third.port, '', 0, 5000, 'keys', ...NAMES.slice(0, 40))
      expect(await cluster.trib('resume', operation)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining(`${cluster.address(2)} is importing it`) as string,
      })
      expectSuccess(await cluster.trib('fix', cluster.address(0), '--yes'))
      expect(await third.call('exists', ...NAMES)).toBe(NAMES.length)
    })

    it.each([
      [false, 1000],
      [true, 900],
    ])('counts the keys of a slot at the third node that has got it (flushed: %s)', async (isFlushed, keyCount) => {
      const { cluster, source } = await threePrimaries('redis-7.4')
      const third = cluster.nodes[2]!
      await fillSlots(source, slotRun(0, 20), 50)
      const moving = new ImportProcess(
        ['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-19', '--yes', '--throttle', '100'],
        cluster.journalFolder,
      )
      await until('keys arrive', async () => (await sizesOf(cluster.nodes[1]!))[0]! > 0, 30_000)
      await moving.end('SIGINT')
      expectSuccess(await cluster.trib('fix', cluster.address(0), '--yes'))
      expectSuccess(
        await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[2]!, '--ranges', '0,19', '--yes'),
      )
      if (isFlushed) await third.call('flushall')
      const { stdout } = await cluster.trib('rollback', moving.operation!)
      expect(stdout).toContain(`Not fully verified: 1000 keys before and ${keyCount} after`)
      expect(await sizesOf(source, third)).toEqual([900, keyCount - 900])
    })

    it('does not delete the keys of a later import that names its source differently', async () => {
      const { cluster, server, live } = await withServer()
      await fill(server, NAMES, 'value')
      const first = live()
      await first.says('now follows')
      await first.end('SIGINT')
      expectSuccess(
        await cluster.trib(
          'import',
          cluster.address(0),
          '--from',
          `localhost:${server.port}`,
          '--copy',
          '--replace',
          '--yes',
        ),
      )
      const { code, stderr } = await cluster.trib('rollback', first.operation!)
      expect([code, stderr, await sizesOf(cluster.nodes[0]!)]).toEqual([
        1,
        expect.stringContaining('has overwritten keys since'),
        [100],
      ])
    })

    it('does not delete the keys of a later import', async () => {
      const { cluster, server, live } = await withServer()
      await fill(server, NAMES, 'value')
      const first = live()
      await first.says('now follows')
      await first.end('SIGINT')
      expect(await live('--replace', '--yes').end()).toBe(0)
      const { code, stderr } = await cluster.trib('rollback', first.operation!)
      expect([code, stderr, await sizesOf(cluster.nodes[0]!)]).toEqual([
        1,
        expect.stringContaining('has imported from the same server since'),
        [100],
      ])
    })

    it('as a plan, removes no node that has got slots, and names users that differ by now', async () => {
      const { cluster, source } = await threePrimaries('redis-7.4', 1)
      const [adding, removing] = ['adding', 'removing'].map((name) => join(cluster.journalFolder, name)) as [
        string,
        string,
      ]
      expectSuccess(
        await cluster.trib('add-node', cluster.address(3), cluster.address(0), '--dry-run', '--plan-out', adding),
      )
      await source.call('acl', 'setuser', 'app')
      expect((await cluster.trib('add-node', cluster.address(0), '--plan', adding, '--yes')).stdout).toContain(
        'ACL users differ',
      )
      expectSuccess(
        await cluster.trib('del-node', cluster.address(0), cluster.ids[3]!, '--dry-run', '--plan-out', removing),
      )
      expectSuccess(
        await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[3]!, '--ranges', '7', '--yes'),
      )
      expect([
        (await cluster.trib('del-node', cluster.address(0), '--plan', removing, '--yes')).code,
        await slotsAt(cluster.nodes[3]!),
      ]).toEqual([1, '7'])
    })
  },
)
