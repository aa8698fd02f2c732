import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { builtSlotscope, type Finished, isMissing, run } from '../../support/program.ts'
import { isKindMissing } from '../../support/server-kinds.ts'
import { TribCluster } from '../trib-cluster.ts'

const said = ({ stdout, stderr }: Finished): string => stdout + stderr

describe.skipIf(isKindMissing('redis-8.8', 'restoring over newer values'))('restore --replace in a shell', () => {
  let cluster: TribCluster
  let folder: string
  const value = (): Promise<string> => cluster.nodes[0]!.text('get', 'k')

  beforeAll(async () => {
    cluster = await TribCluster.start('redis-8.8', { primaries: 1 })
    folder = mkdtempSync(join(cluster.journalFolder, 'backup-'))
    await cluster.nodes[0]!.call('set', 'k', 'old')
    expect((await cluster.trib('backup', cluster.address(0), folder)).code).toBe(0)
  }, 60_000)
  afterAll(() => cluster.stop())
  beforeEach(() => cluster.nodes[0]!.call('set', 'k', 'newer'))

  it('needs no answer from a script, and saves what it overwrites', async () => {
    const restored = await cluster.trib('restore', cluster.address(0), folder, '--replace')
    expect([restored.code, await value()], said(restored)).toEqual([0, 'old'])
    const advice = /1 key overwritten\. To bring the former values back: slotscope trib (.+)/.exec(restored.stdout)
    expect(advice, said(restored)).not.toBeNull()
    expect((await cluster.trib(...advice![1]!.split(' '))).code).toBe(0)
    expect(await value()).toBe('newer')
  })

  it.skipIf(isMissing('script', 'a question at a terminal')).each([['no', 1, 'newer'], ['yes', 0, 'old']])('asks a person, who says %s', async (answer, code, left) => {
    const command = `"${process.execPath}" "${builtSlotscope()}" trib restore ${cluster.address(0)} "${folder}" --replace`
    const asked = await run('script', ['-qec', command, '/dev/null'], { input: `${answer}\n`, env: { XDG_DATA_HOME: cluster.journalFolder } })
    expect(asked.stdout).toContain("Overwrite 1 key? (type 'yes' to accept): ")
    expect([asked.code, await value()]).toEqual([code, left])
  })

  it('says in a dry run what it would overwrite', async () => {
    const dry = await cluster.trib('restore', cluster.address(0), folder, '--replace', '--dry-run')
    expect(dry.stdout).toContain('0 keys would be restored where there are none, and 1 would be overwritten.')
    expect(await value()).toBe('newer')
  })
})
