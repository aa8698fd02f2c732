import { expect, it } from 'vitest'
import type { Step } from '../../../../src-main/trib/plan/step.ts'
import { stepWords } from '../../../../src-main/trib/plan/step-words.ts'

const ranges = [
  [0, 9],
  [12, 12],
] as const
const key = Buffer.from('忠誠').toString('base64')

it.each<[string, Step]>([
  ['move 11 slots from A to B', { do: 'move-slots', sourceId: 'a', targetId: 'b', ranges }],
  ['bring the keys of slot 5 from A to B', { do: 'gather-keys', slot: 5, sourceId: 'a', targetId: 'b' }],
  [
    'keep the value that A has of a key',
    { do: 'settle-key', key, database: 0, holderId: 'b', ownerId: 'a', keeps: 'owner' },
  ],
  [
    'keep the value that B has of a key',
    { do: 'settle-key', key, database: 0, holderId: 'b', ownerId: 'a', keeps: 'stray' },
  ],
  ['give 11 slots to A', { do: 'add-slots', nodeId: 'a', ranges }],
  ['give 1 slot to A', { do: 'add-slots', nodeId: 'a', ranges: [[7, 7]] }],
  ['make A the owner of 11 slots', { do: 'set-owner', nodeId: 'a', ranges }],
  ['tell A that B owns 11 slots', { do: 'tell-owner', nodeId: 'a', ownerId: 'b', ranges }],
  ['open slot 5 at A (migrating)', { do: 'open-slot', slot: 5, nodeId: 'a', state: 'migrating', peerId: 'b' }],
  ['close slot 5 at A', { do: 'close-slot', slot: 5, nodeId: 'a' }],
  [
    'give 2 nodes their first configEpoch',
    {
      do: 'set-epoch',
      epochs: [
        { nodeId: 'a', configEpoch: 1 },
        { nodeId: 'b', configEpoch: 2 },
      ],
    },
  ],
  ['check that 2 nodes are empty', { do: 'fresh-nodes', nodeIds: ['a', 'b'] }],
  ['introduce A, B', { do: 'meet', nodeIds: ['a', 'b'] }],
  ['introduce B, C', { do: 'meet', nodeIds: ['a', 'b', 'c'], newcomerIds: ['b', 'c'] }],
  ['wait until 2 nodes know each other', { do: 'joined', nodeIds: ['a', 'b'] }],
  ['wait until 1 nodes agree', { do: 'agreed', nodes: [{ nodeId: 'a', primaryId: null }], waitForOk: true }],
  ['make A a replica of B', { do: 'replicate', nodeId: 'a', primaryId: 'b', previousId: null }],
  ['make all nodes forget A', { do: 'forget', nodeId: 'a' }],
  ['reset A', { do: 'reset', nodeId: 'a' }],
  ['shut A down', { do: 'shutdown', nodeId: 'a' }],
  ['copy functions from A to B', { do: 'copy-functions', sourceId: 'a', targetId: 'b' }],
  [
    'set the node timeout of 1 nodes to 5000 ms',
    { do: 'node-timeout', timeoutMs: 5000, previous: [{ nodeId: 'a', timeoutMs: 15000 }] },
  ],
  ['import the keys of h:7000', { do: 'import-keys', host: 'h', port: 7000, db: 0, copy: true, replace: false }],
  ['fail over from B to A', { do: 'failover', nodeId: 'a', primaryId: 'b', mode: 'plain' }],
  ['restart A', { do: 'restart', nodeId: 'a', runId: 'x' }],
  ['fail over from B to A (takeover)', { do: 'failover', nodeId: 'a', primaryId: 'b', mode: 'takeover' }],
])('a step is told as: %s', (words, step) => {
  expect(stepWords(step, (nodeId) => nodeId.toUpperCase())).toBe(words)
})
