import { describe, expect, it } from 'vitest'
import type { Step } from '../../../../src-main/trib/plan/step.ts'
import { stepWords } from '../../../../src-main/trib/plan/step-words.ts'
import { planCoverage } from '../../../../src-main/trib/plan/fix/uncovered-slots.ts'
import { toldZh } from '../../../../src-renderer/i18n/told-zh.ts'

const RANGES = [[0, 4]] as const
/** One of each kind. A new kind does not compile until it is here. */
const STEPS: { readonly [K in Step['do']]: Extract<Step, { readonly do: K }> } = {
  'move-slots': { do: 'move-slots', sourceId: 'a', targetId: 'b', ranges: RANGES },
  'gather-keys': { do: 'gather-keys', slot: 3, sourceId: 'a', targetId: 'b' },
  'settle-key': { do: 'settle-key', key: '', database: 0, holderId: 'a', ownerId: 'b', keeps: 'owner' },
  'add-slots': { do: 'add-slots', nodeId: 'a', ranges: RANGES },
  'set-owner': { do: 'set-owner', nodeId: 'a', ranges: RANGES },
  'tell-owner': { do: 'tell-owner', nodeId: 'a', ownerId: 'b', ranges: [[1, 1]] },
  'open-slot': { do: 'open-slot', slot: 3, nodeId: 'a', state: 'migrating', peerId: 'b' },
  'close-slot': { do: 'close-slot', slot: 3, nodeId: 'a' },
  'set-epoch': { do: 'set-epoch', epochs: [] },
  'fresh-nodes': { do: 'fresh-nodes', nodeIds: ['a'] },
  meet: { do: 'meet', nodeIds: ['a', 'b'] },
  joined: { do: 'joined', nodeIds: ['a'] },
  agreed: { do: 'agreed', nodes: [], waitForOk: true },
  replicate: { do: 'replicate', nodeId: 'a', primaryId: 'b', previousId: null },
  forget: { do: 'forget', nodeId: 'a' },
  reset: { do: 'reset', nodeId: 'a' },
  shutdown: { do: 'shutdown', nodeId: 'a' },
  'copy-functions': { do: 'copy-functions', sourceId: 'a', targetId: 'b' },
  'node-timeout': { do: 'node-timeout', timeoutMs: 5, previous: [] },
  'import-keys': { do: 'import-keys', host: 'h', port: 1, db: 0, copy: false, replace: false },
  'import-live': { do: 'import-live', source: { host: 'h', port: 1, db: 0 }, replace: false, recordPath: '' },
  'restore-keys': { do: 'restore-keys', folder: '/b', replace: false, renewsTtl: false, isPartial: false, keyCount: 1 },
  restart: { do: 'restart', nodeId: 'a', runId: '' },
  failover: { do: 'failover', nodeId: 'a', mode: 'force', primaryId: 'b' },
}
const nameOf = (nodeId: string): string => `10.0.0.1:700${nodeId === 'a' ? 1 : 2}`

describe('changes of a cluster in Chinese', () => {
  it.each(Object.values(STEPS))('has words for each step: $do', (step) => {
    const words = stepWords(step, nameOf)
    expect(toldZh(words), words).toMatch(/[\u4e00-\u9fff]/)
    expect(toldZh(words).replaceAll('gossip', ''), words).not.toMatch(/[a-z]{3}/)
    for (const [name] of words.matchAll(/10\.0\.0\.1:700\d/g)) expect(toldZh(words)).toContain(name)
  })

  it('has words for why a slot is repaired, and for the risk', () => {
    const fact = (nodeId: string, keyCount: number) => ({ nodeId, name: nameOf(nodeId), owns: false, keyCount })
    const { none, single, several } = planCoverage(
      new Map([
        [1, [fact('a', 0), fact('b', 0)]],
        [2, [fact('a', 5), fact('b', 0)]],
        [3, [fact('a', 5), fact('b', 6)]],
      ]),
      new Map([
        ['a', 1],
        ['b', 2],
      ]),
    )
    expect([none, single, several].map(({ length }) => length)).toEqual([1, 1, 1])
    for (const { why, risk } of [...none, ...single, ...several])
      for (const text of [why, risk]) expect(toldZh(text), text).toMatch(/^[^a-z]*[\u4e00-\u9fff][^a-z]*$/)
  })

  it.each([
    'Please fix your cluster problems before resharding',
    'The slots cannot be moved as a whole: The nodes do not both offer atomic slot migration (Valkey 9, Redis 8.4).',
    'Node 10.0.0.1:7001 is not empty! Reshard data away and try again.       Or let --drain move its slots to the other masters first.',
    'Operation reshard-1 (process 7 on this machine) is changing this cluster. Wait for it to end, or stop it first.',
    'Node 10.0.0.1:7001 has no replica that could take over while it restarts. Give it one first.',
    'Stopped at a safe point: no slot is open.',
    'there is no such plan any more: plan again',
  ])('has words for a refusal: %s', (text) =>
    expect(toldZh(text).replaceAll(/Valkey|Redis|reshard-1/g, '')).toMatch(/^[^a-z]*$/),
  )

  it.each([
    'Replica 10.0.0.1:7001 cannot save to its disk. As a master it would refuse writes (MISCONF).       Its log has the cause.',
    'Clients have sent HPERSIST or HGETEX to 10.0.0.1:7001. A replica that was restarting or behind at the former expiry of such a field has lost it.',
    '10.0.0.1:7001 may lack fields of hashes that clients had made permanent.',
    'Clients send EVAL to 10.0.0.1:7001, which an atomic migration may drop.',
    'Clients sent EVAL to 10.0.0.1:7001 while its slots moved, and it may not pass that command on. Those writes may be lost.',
    'Clients have sent VADD to 10.0.0.1:7001. An atomic migration drops those that change an element, and CAS can crash it.',
    'Clients have sent VADD to 10.0.0.1:7001. Those that changed an element reach a replica only in a full sync, and are lost in a failover.',
    'Moving slots from 10.0.0.1:7001 to 10.0.0.1:7002 key by key, because they cannot be moved as a whole: clients send EVAL to 10.0.0.1:7001, which an atomic migration may drop',
    '10.0.0.1:7001 does not reach 10.0.0.1:7002 at 10.0.0.2:7002. A copy of one key may have gone to another server.       Set cluster-announce-ip.',
  ])('has words for what puts writes at risk: %s', (text) =>
    expect(toldZh(text).replace('cluster-announce-ip', '')).toMatch(/^[^a-z]*10\.0\.0\.1:7001[^a-z]*$/),
  )
})
