import { readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { readStoredLine, storedLine } from '../../../../src-main/trib/backup/stored-key.ts'
import type { RestoreKeysStep } from '../../../../src-main/trib/plan/step.ts'
import { performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { temporaryFolder } from '../command-line/paper-trib.ts'
import { PaperCluster } from './paper/paper-cluster.ts'

const KEY = `{${tagOfSlot(4)}}`
let cluster: PaperCluster
let keys: Map<string, string>
let step: RestoreKeysStep
beforeEach(() => {
  cluster = new PaperCluster(2)
  keys = cluster.nodes[1]!.keysIn()
  cluster.nodes[1]!.next(/^RESTORE /, () => keys.set(KEY, 'backed up') && 'OK', Infinity)
  step = {
    do: 'restore-keys',
    folder: temporaryFolder(),
    replace: true,
    renewsTtl: false,
    isPartial: false,
    keyCount: 5,
  }
  writeFileSync(join(step.folder, 'keys-a.jsonl'), `${storedLine({ key: KEY, dump: 'backed up', ttlMs: 0 })}\n`)
})

describe('the keys of a backup', () => {
  it('go to their owners, and stay when the operation is given up', async () => {
    const context = cluster.context()
    await performStep(step, context)
    await undoStep(step, context)
    expect(context.meter.progress()).toMatchObject({ keysDone: 1, keyCount: 5 })
    expect([keys.get(KEY), cluster.texts.at(-1)]).toEqual([
      'backed up',
      'warning: Clients may have changed the restored keys, so they stay.',
    ])
  })

  it('overwrite only what is saved, in a folder for each attempt', async () => {
    const parent = temporaryFolder()
    for (const value of ['first', 'second', 'third']) {
      keys.set(KEY, value)
      await performStep(step, cluster.context({ asideFolder: join(parent, 'op') }))
    }
    const saved = readdirSync(parent).map((name) => [
      name,
      readStoredLine(readFileSync(join(parent, name, 'keys-aside.jsonl'), 'utf8'))?.dump,
    ])
    expect(saved).toEqual([
      ['op', 'first'],
      ['op-2', 'second'],
      ['op-3', 'third'],
    ])
  })

  it('overwrite nothing if it cannot be saved', async () => {
    keys.set(KEY, 'newer')
    await expect(
      performStep(step, cluster.context({ asideFolder: join(step.folder, 'keys-a.jsonl', 'op') })),
    ).rejects.toThrow('ENOTDIR')
    expect(keys.get(KEY)).toBe('newer')
  })

  it('are not taken from a backup that has replaced the planned one', async () => {
    const planned = { ...step, writtenAtMs: 1_000_000 }
    await expect(performStep(planned, cluster.context())).rejects.toThrow('has changed since this restore was planned')
    expect(keys.size).toBe(0)
    utimesSync(join(step.folder, 'keys-a.jsonl'), 1000, 1000)
    await performStep(planned, cluster.context())
    expect(keys.get(KEY)).toBe('backed up')
  })

  it('are not written after the user has stopped it', async () => {
    await expect(performStep(step, cluster.context({ signal: AbortSignal.abort() }))).rejects.toMatchObject({
      code: 'CANCELLED',
    })
    expect(keys.size).toBe(0)
  })
})
