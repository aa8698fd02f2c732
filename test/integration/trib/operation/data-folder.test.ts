import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { tribCommand } from '../../../../src-main/cli/trib.ts'
import { DEFAULT_MOVE_SETTINGS } from '../../../../src-main/trib/mover/move-settings.ts'
import { journalPlace } from '../../../../src-main/trib/operation/data-folder.ts'
import { lockNodes } from '../../../../src-main/trib/operation/node-locks.ts'
import { startCluster } from '../../client/small-cluster.ts'
import { stopNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { type Captured, capture } from '../../../unit/trib/capture.ts'

describe('where journals live', () => {
  const home = '/home/u'
  const former = '/home/u/.local/share/slotscope/trib'
  it.each([
    ['linux', {}, former, undefined],
    ['linux', { XDG_DATA_HOME: '/data' }, '/data/slotscope/trib', undefined],
    ['linux', { SLOTSCOPE_HOME: '/mine' }, '/mine/trib', former],
    ['darwin', {}, '/home/u/Library/Application Support/Slotscope/trib', former],
    ['win32', { LOCALAPPDATA: '/local' }, '/local/Slotscope/trib', former],
  ] as const)('on %s with %j is %s', (platform, env, journalFolder, formerJournalFolder) => {
    expect(journalPlace(env, { platform, home, exists: () => false })).toEqual({ journalFolder, formerJournalFolder })
  })
})

/** What a release that did not heed SLOTSCOPE_HOME left behind. */
describe('an operation begun by an earlier release', () => {
  let nodes: TestNode[] = []
  let root: string
  const oldFolder = (): string => join(root, 'old', 'slotscope', 'trib')
  const trib = (...argv: string[]): Promise<Captured> =>
    capture(tribCommand, argv, { env: { XDG_DATA_HOME: join(root, 'old'), SLOTSCOPE_HOME: join(root, 'new') } })
  const seed = (): string => `127.0.0.1:${nodes[0]!.port}`

  const leaveJournal = async (operationId: string): Promise<void> => {
    const [from, to] = await Promise.all(nodes.map((node) => node.text('cluster', 'myid')))
    const planFile = join(root, `${operationId}.json`)
    expect(
      (await trib('reshard', '--from', from!, '--to', to!, '--slots', '2', '--plan-out', planFile, '--dry-run', seed()))
        .exitCode,
    ).toBe(0)
    const header = {
      record: 'operation',
      operationId,
      startedAt: '2025-03-01T10:00:00.000Z',
      pid: 1,
      plan: JSON.parse(readFileSync(planFile, 'utf8')),
      settings: DEFAULT_MOVE_SETTINGS,
    }
    writeFileSync(join(oldFolder(), `${operationId}.jsonl`), `${JSON.stringify(header)}\n{"record":"begin","step":0}\n`)
  }

  beforeAll(async () => {
    root = mkdtempSync(join(tmpdir(), 'slotscope-old-'))
    mkdirSync(oldFolder(), { recursive: true })
    nodes = await startCluster('slotscope', 3, 0)
  }, 60_000)
  afterAll(async () => {
    await stopNodes(nodes)
    rmSync(root, { recursive: true, force: true })
  })

  it('is listed, resumed and rolled back from where it lies; new ones go to the data folder', async () => {
    await leaveJournal('reshard-one')
    await leaveJournal('reshard-two')
    const listed = await trib('resume')
    expect(listed.stdout).toMatch(/reshard-one .*\n.*reshard-two /)
    const resumed = await trib('resume', 'reshard-one')
    expect(resumed.exitCode, resumed.stderr).toBe(0)
    expect(await nodes[1]!.text('cluster', 'nodes')).toMatch(/myself,master .* connected 0-1 5461/)
    const rolledBack = await trib('rollback', 'reshard-two')
    expect(rolledBack.exitCode, rolledBack.stderr).toBe(0)
    expect((await trib('resume')).stdout).toContain('No operation was interrupted')
    const to = await nodes[0]!.text('cluster', 'myid')
    expect(
      (
        await trib(
          'reshard',
          '--from',
          await nodes[1]!.text('cluster', 'myid'),
          '--to',
          to,
          '--slots',
          '2',
          '--yes',
          seed(),
        )
      ).exitCode,
    ).toBe(0)
    expect(readdirSync(join(root, 'new', 'trib')).filter((name) => name.endsWith('.jsonl'))).toHaveLength(1)
    expect(existsSync(join(oldFolder(), 'locks'))).toBe(false)
  }, 60_000)

  it('is another user’s where a newer release wrote it there', async () => {
    const { journalFolder } = journalPlace({ XDG_DATA_HOME: join(root, 'old') })
    writeFileSync(
      join(journalFolder, 'reshard-theirs.jsonl'),
      `${JSON.stringify({ record: 'operation', operationId: 'reshard-theirs', startedAt: '2026-01-01', pid: 1, plan: {}, settings: {}, isInPlace: true })}\n`,
    )
    expect((await trib('resume')).stdout).not.toContain('theirs')
    expect((await trib('resume', 'reshard-theirs')).stderr).toContain('There is no journal')
  })

  it('keeps others away while it runs', () => {
    const free = lockNodes(oldFolder(), ['a'], 'old')
    expect(() => lockNodes(join(root, 'new', 'trib'), ['a'], 'new', oldFolder())).toThrow('Operation old')
    free()
    lockNodes(join(root, 'new', 'trib'), ['a'], 'new', oldFolder())()
  })
})
