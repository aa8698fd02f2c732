import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { type Message, english } from '../../../../src-main/shared/message.ts'
import { keyFilesIn } from '../../../../src-main/trib/backup/backup-folder.ts'
import { readKeyFile } from '../../../../src-main/trib/backup/key-files.ts'
import { backup } from '../../../../src-main/trib/subcommands/backup.ts'
import { listAllJournals } from '../../../../src-main/trib/api.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { namesIn, sizesOf, threePrimaries } from './filled-cluster.ts'
import { fill } from './import-lab.ts'
import { expectSuccess, openSlots } from './move-lab.ts'

const WHAT = 'backups and repairs beside open slots'
const NAMES = Array.from({ length: 200 }, (_, i) => `{a}${i}`)
const SLOT = keySlot('a')

async function savedIn(folder: string): Promise<Map<string, string[]>> {
  const saved = new Map<string, string[]>()
  for (const { name } of keyFilesIn(folder).filter(({ isFinished }) => isFinished)) {
    for await (const keys of readKeyFile(folder, name))
      for (const { key, dump } of keys) saved.set(key, [...(saved.get(key) ?? []), dump])
  }
  return saved
}

/** The last node has the keys of the slot. */
async function lab() {
  const { cluster, source: first } = await threePrimaries('redis-7.4')
  const [last, folder] = [cluster.nodes[2]!, join(cluster.journalFolder, 'backup')]
  await fill(last, NAMES, 'new')
  const backUpWhile = async (act: () => Promise<unknown>): Promise<unknown> => {
    await fill(
      cluster.nodes[1]!,
      Array.from({ length: 2000 }, (_, i) => `{c}${i}`),
      'value',
    )
    let acting: Promise<unknown> | undefined
    const onEvent = (event: { kind: string; text?: Message }): void =>
      void (acting ??= english(event.text ?? '').includes(`${cluster.address(1)} -> Saving`) ? act() : undefined)
    return backup({
      seed: { host: '127.0.0.1', port: first.port },
      folder,
      onEvent,
      throttle: { keysPerSecond: 1000 },
    }).finally(() => acting)
  }
  return { cluster, first, last, folder, backUpWhile }
}

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a backup', () => {
  it('has keys that move to a node which it has read already', async () => {
    const { cluster, first, last, folder, backUpWhile } = await lab()
    await backUpWhile(async () => {
      await first.call('cluster', 'setslot', SLOT, 'importing', cluster.ids[2]!)
      await last.call('cluster', 'setslot', SLOT, 'migrating', cluster.ids[0]!)
      await last.call('migrate', '127.0.0.1', first.port, '', 0, 5000, 'keys', ...NAMES.slice(50))
    })
    expect((await savedIn(folder)).size).toBe(2200)
  })

  it("has the owner's value of a key, and not an importing node's copy", async () => {
    const { cluster, first, folder } = await lab()
    await first.call('cluster', 'setslot', SLOT, 'importing', cluster.ids[2]!)
    for (const name of [NAMES[0]!, '{a}deleted']) await first.callAsking('set', name, 'old')
    const { stdout } = await cluster.trib('backup', cluster.address(0), folder)
    expect([(await savedIn(folder)).get(NAMES[0]!), stdout]).toEqual([
      [expect.stringContaining('new')],
      expect.stringContaining('No client can reach 1 of them'),
    ])
  })

  it('fails if a node is flushed meanwhile, and keeps the earlier one', async () => {
    const { cluster, last, folder, backUpWhile } = await lab()
    expectSuccess(await cluster.trib('backup', cluster.address(0), folder))
    await expect(backUpWhile(() => last.call('flushall'))).rejects.toMatchObject({ code: 'KEYS_MISSING' })
    expect([...(await savedIn(folder)).keys()].sort()).toEqual([...NAMES].sort())
  })
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('fix after a move was killed', () => {
  it('brings back no key that clients have deleted since it was copied', async () => {
    const { cluster, source, target } = await threePrimaries('redis-7.4')
    const names = namesIn(200, 2000)
    await fill(source, names, 'value')
    const moving = new ImportProcess(
      ['reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0-199', '--yes', '--throttle', '500'],
      cluster.journalFolder,
    )
    // A target gets copies only of slots that the journal has named for that.
    const journalFolder = join(cluster.journalFolder, 'slotscope', 'trib')
    await until(
      'the second chunk is being copied',
      () => (listAllJournals({ journalFolder }).at(-1)?.copies.get(0)?.ranges[0]?.[0] ?? 0) > 0,
    )
    await moving.end('SIGKILL')
    const [importing] = (await openSlots([target]))
      .filter((slot) => names.some((name) => keySlot(name) === slot))
      .slice(-1)
    const copied = names.find((name) => keySlot(name) === importing)!
    // As if the process had written this copy just before its end.
    await target.callAsking('set', copied, 'value')
    await source.call('del', copied)
    expectSuccess(await cluster.trib('fix', cluster.address(0), '--yes'))
    expect([(await sizesOf(source, target)).reduce((sum, size) => sum + size), await openSlots(cluster.nodes)]).toEqual(
      [1999, []],
    )
  })
})
