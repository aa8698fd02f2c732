import { describe, expect, it } from 'vitest'
import type { SandboxNodeInfo } from '../../../../src-main/contract/model.ts'
import { nodeActions, replicasEach } from '../../../../src-renderer/features/sandbox/node-actions.ts'

const node = (change: Partial<SandboxNodeInfo> = {}): SandboxNodeInfo => ({
  nodeId: 'a',
  host: '127.0.0.1',
  port: 7000,
  role: 'primary',
  membership: 'member',
  status: 'running',
  reason: undefined,
  ...change,
})
const replica = node({ role: 'replica' })

describe('what can be done to a node of a sandbox', () => {
  it.each([
    [node(), ['restart', 'shutdown', 'kill', 'pause']],
    [node({ status: 'paused' }), ['resume', 'kill']],
    [node({ status: 'crashed' }), ['restart']],
    [node({ status: 'starting' }), []],
    [node({ membership: 'waiting' }), ['restart', 'shutdown', 'kill', 'pause', 'remove']],
    [node({ membership: 'left', status: 'stopped' }), ['restart', 'remove']],
  ] as const)('%o', (of, actions) => {
    expect(nodeActions({ status: 'ready' }, of)).toEqual(actions)
    expect(nodeActions({ status: 'stopping' }, of)).toEqual([])
  })
})

it.each([
  [[node(), node(), node()], 0],
  [[node(), node(), replica, replica, replica, replica], 2],
  [[node(), node(), node(), replica, replica], 1],
  [[node(), replica, node({ membership: 'waiting' })], 1],
  [[], 0],
])('a further primary gets as many replicas as the others have: %#', (nodes, count) =>
  expect(replicasEach(nodes)).toBe(count),
)
