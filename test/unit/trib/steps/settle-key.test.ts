import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { performStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { PHRASES } from '../../../tools/support/people-data/people-values.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'

let folder: string
beforeEach(() => void (folder = join(mkdtempSync(join(tmpdir(), 'slotscope-settle-')), 'aside')))
afterEach(() => rmSync(join(folder, '..'), { recursive: true, force: true }))

/** A key that two nodes have; the first serves its slot. */
function doubled(name: string, keeps: 'owner' | 'stray', database = 0) {
  const key = Buffer.from(name).toString('latin1')
  const cluster = new PaperCluster(2)
  const [owner, holder] = cluster.nodes as [PaperNode, PaperNode]
  owner.slots.add(keySlot(key))
  holder.importing.set(keySlot(key), owner.nodeId)
  owner.keysIn(database).set(key, "the owner's")
  holder.keysIn(database).set(key, 'the stray one')
  const step = {
    do: 'settle-key',
    key: Buffer.from(name).toString('base64'),
    database,
    holderId: holder.nodeId,
    ownerId: owner.nodeId,
    keeps,
  } as const
  return { cluster, owner, holder, step, key }
}

/** What the folder holds, as text. */
const kept = (): string =>
  readdirSync(folder)
    .map((file) => readFileSync(join(folder, file), 'utf8'))
    .join('')
const base64 = (text: string): string => Buffer.from(text, 'latin1').toString('base64')

describe('a key with two values', () => {
  it.each(
    PHRASES.flatMap((name) => [
      { name, keeps: 'owner' as const },
      { name, keeps: 'stray' as const },
    ]),
  )('keeps the one its user has chosen, and the other is on disk: $keeps of $name', async ({ name, keeps }) => {
    const { cluster, owner, holder, step, key } = doubled(name, keeps)
    await performStep(step, cluster.context({ asideFolder: folder }))
    expect([...owner.keysIn()]).toEqual([[key, keeps === 'owner' ? "the owner's" : 'the stray one']])
    expect(holder.allKeys).toEqual([])
    expect(kept()).toContain(base64(keeps === 'owner' ? 'the stray one' : "the owner's"))
    expect(cluster.texts).toEqual([`note: *** The other value is kept in ${folder}`])
  })

  it.each(['owner', 'stray'] as const)('is settled in its own database: %s', async (keeps) => {
    const { cluster, owner, holder, step, key } = doubled('k', keeps, 3)
    for (const node of [owner, holder]) node.keysIn().set(key, `of ${node.name}`)
    await performStep(step, cluster.context({ asideFolder: folder }))
    expect([owner.keysIn(3).get(key), holder.keysIn(3).size]).toEqual([
      keeps === 'owner' ? "the owner's" : 'the stray one',
      0,
    ])
    expect([owner, holder].map((node) => node.keysIn().get(key))).toEqual(['of 127.0.0.1:7001', 'of 127.0.0.1:7002'])
  })

  it('is not said to be kept where it has expired meanwhile', async () => {
    const { cluster, owner, holder, step } = doubled('k', 'stray')
    owner.empty()
    await performStep(step, cluster.context({ asideFolder: folder }))
    expect([owner.keysIn().get('k'), holder.allKeys, cluster.texts]).toEqual(['the stray one', [], []])
  })

  it('stays double where the other value could not be kept', async () => {
    const { cluster, owner, holder, step } = doubled('k', 'stray')
    await expect(performStep(step, cluster.context())).rejects.toMatchObject({
      code: 'NOT_REPAIRED',
      lines: ['[ERR] There is no folder to keep the other value in.'],
    })
    expect([owner.keysIn().get('k'), holder.keysIn().get('k')]).toEqual(["the owner's", 'the stray one'])
  })

  it('stays double where its owner does not take the other value', async () => {
    const { cluster, owner, holder, step } = doubled('k', 'stray')
    holder.next(/MIGRATE/, new Error('ERR Target instance replied with error: OOM'))
    await expect(performStep(step, cluster.context({ asideFolder: folder }))).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7002 replied to MIGRATE: ERR Target instance replied with error: OOM'],
    })
    expect([owner.keysIn().get('k'), holder.keysIn().get('k'), existsSync(folder)]).toEqual([
      "the owner's",
      'the stray one',
      true,
    ])
  })
})
