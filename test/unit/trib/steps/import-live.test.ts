import { existsSync, readdirSync, readlinkSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import type { StepContext } from '../../../../src-main/trib/operation/operation-context.ts'
import type { ImportLiveStep } from '../../../../src-main/trib/plan/step.ts'
import { performStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { temporaryFolder } from '../command-line/paper-trib.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'

const LEAST = 'min-replicas-to-write'
const KEY = `{${tagOfSlot(4)}}`
const AGAIN = { touched: [[0, 0]] } as const
let cluster: PaperCluster
let source: PaperNode
let step: ImportLiveStep
beforeEach(() => {
  useStillTime({ ageMs: 60_000 })
  cluster = new PaperCluster(2)
  source = cluster.lone
  source.keysIn().set(KEY, 'x')
  source.config.set(LEAST, '0').set('min-replicas-max-lag', '0')
  source.next(/^CLIENT (TRACKING|PAUSE|UNPAUSE)/, 'OK', Infinity)
  step = {
    do: 'import-live',
    source: { host: source.host, port: source.port, db: 0 },
    replace: false,
    recordPath: join(temporaryFolder(), 'copies'),
  }
})

const perform = (own: Partial<StepContext> = {}): Promise<void> =>
  performStep(step, cluster.context({ askSwitchOver: async () => true, operationId: 'import-1', ...own }))
const undo = (): Promise<void> => undoStep(step, cluster.context())

describe('a live import that has switched over', () => {
  it('says where applications go now, and leaves no connection open', async () => {
    await perform()
    expect(cluster.texts.join('\n')).toMatch(
      /note: The cluster has all of 127\.0\.0\.1:7000: 1 key\. Writes had to wait.*refuse writes.*addresses: 127\.0\.0\.1:7001, 127\.0\.0\.1:7002\n.*rollback import-1\n/s,
    )
    expect([cluster.touched, source.openConnections]).toEqual([[0], 0])
  })

  it.each([
    [true, 'refuse writes'],
    [false, 'still takes writes'],
  ])('copies nothing more when it is resumed (settings can be changed: %s)', async (canLock, words) => {
    if (!canLock) source.next(/^CONFIG/, new Error("ERR unknown command 'CONFIG'"), Infinity)
    await perform()
    source.isDown = true
    cluster.events.length = 0
    await perform(AGAIN)
    expect(cluster.texts.slice(0, 2)).toEqual([
      `note: The cluster ${canLock ? 'has' : 'was given'} all of 127.0.0.1:7000: 1 key.`,
      expect.stringContaining(words),
    ])
  })

  it.skipIf(process.platform !== 'linux')('gives the file of its record back, also when it is taken back', async () => {
    const links = (): string[] =>
      readdirSync('/proc/self/fd')
        .map((fd) => `/proc/self/fd/${fd}`)
        .filter(existsSync)
    const isOpen = (): boolean => links().some((link) => readlinkSync(link).startsWith(step.recordPath))
    await perform()
    expect(isOpen()).toBe(false)
    await undo()
    expect(isOpen()).toBe(false)
  })

  it('cannot be started again from its saved plan', async () => {
    await perform()
    await expect(perform()).rejects.toMatchObject({
      code: 'BAD_PLAN',
      message: expect.stringContaining('was started before'),
    })
  })

  it('is taken back only once the old server takes writes again, also after its next restart', async () => {
    await perform()
    source.isDown = true
    await expect(undo()).rejects.toMatchObject({
      code: 'UNREACHABLE',
      lines: [
        expect.stringContaining('still refuse writes'),
        expect.stringContaining('- 127.0.0.1:7000: '),
        '      Start them or remove the cause, and try again.',
      ],
    })
    expect(cluster.nodes[1]!.allKeys).toEqual([KEY])
    source.isDown = false
    const rewritten: unknown[] = []
    source.next(/^CONFIG REWRITE$/, () => rewritten.push(source.config.get(LEAST)))
    await undo()
    expect([rewritten, cluster.nodes[1]!.allKeys, existsSync(step.recordPath), source.openConnections]).toEqual([
      ['0'],
      [],
      false,
      0,
    ])
    expect(cluster.texts).toContain('ok: 127.0.0.1:7000 has its old settings again.')
  })

  it('does not set the old settings twice, which would undo what somebody has set since', async () => {
    await perform()
    cluster.nodes[1]!.isDown = true
    await expect(undo()).rejects.toThrow()
    cluster.nodes[1]!.isDown = false
    source.config.set(LEAST, '1')
    await undo()
    expect(source.config.get(LEAST)).toBe('1')
  })
})
