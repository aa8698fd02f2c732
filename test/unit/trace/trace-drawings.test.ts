import { expect, it } from 'vitest'
import type { CommandTrace, Hop, HopReply } from '../../../src-main/client/router/hop-trace.ts'
import { traceMermaid } from '../../../src-main/trace/trace-mermaid.ts'

const at = (port: number) => ({ host: 'redis', port })
const hop = (port: number, reply: HopReply): Hop => ({
  node: at(port),
  nodeId: undefined,
  shard: undefined,
  reason: 'connected',
  asking: false,
  sentAtMs: 0,
  durationMs: 2,
  reply,
})
function drawn(hops: readonly Hop[], more: Partial<CommandTrace> = {}): string[] {
  return traceMermaid([
    {
      id: 1,
      startedAtMs: 0,
      command: 'PING',
      slot: undefined,
      keys: [],
      hops,
      outcome: hops.at(-1)!.reply.kind,
      durationMs: 3,
      slotTableChange: undefined,
      ...more,
    },
  ]).split('\n')
}

it('a node that does not answer has a broken line, and one that is asked twice is drawn once', () => {
  expect(
    drawn(
      [
        hop(1, { kind: 'moved', slot: 5, to: at(2) }),
        hop(2, { kind: 'unreachable', message: 'Connection refused' }),
        hop(1, { kind: 'reply', summary: 'PONG' }),
      ],
      { slotTableChange: { slot: 5, before: undefined, after: at(2) } },
    ),
  ).toEqual([
    'sequenceDiagram',
    '  participant C as client',
    '  participant N1 as redis:1',
    '  participant N2 as redis:2',
    '  C->>N1: PING',
    '  N1-->>C: MOVED 5 redis:2 (2.00 ms)',
    '  C->>N2: PING',
    '  N2--xC: Connection refused (2.00 ms)',
    '  C->>N1: PING',
    '  N1-->>C: PONG (2.00 ms)',
    '  Note over C: slot table: 5 is now redis:2, 3.00 ms',
  ])
})

it('texts are drawn up to 120 letters', () => {
  const line = (length: number): string =>
    drawn([hop(1, { kind: 'reply', summary: '' })], { command: 'x'.repeat(length) })[3]!
  expect([line(120), line(121)]).toEqual([`  C->>N1: ${'x'.repeat(120)}`, `  C->>N1: ${'x'.repeat(119)}…`])
})
