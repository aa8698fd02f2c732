import { describe, expect, it } from 'vitest'
import { crcStory } from '../../../src-main/lab/crc-story.ts'
import { explainCrossSlot, storyOf } from '../../../src-main/trace/hop-story.ts'
import type { CommandTrace, Hop, HopReply } from '../../../src-main/client/router/hop-trace.ts'
import { exportTraces } from '../../../src-main/trace/trace-export.ts'

const at = (port: number) => ({ host: 'redis', port })
function hop(port: number, reason: Hop['reason'], reply: HopReply, more: Partial<Hop> = {}): Hop {
  return {
    node: at(port),
    nodeId: undefined,
    shard: undefined,
    reason,
    asking: false,
    sentAtMs: 0,
    durationMs: 1.234,
    reply,
    ...more,
  }
}
function trace(hops: readonly Hop[], more: Partial<CommandTrace> = {}): CommandTrace {
  return {
    id: 1,
    startedAtMs: 0,
    command: 'GET a',
    slot: 5,
    keys: ['a'],
    hops,
    outcome: hops.at(-1)!.reply.kind,
    durationMs: 2.5,
    slotTableChange: undefined,
    ...more,
  }
}
const said: HopReply = { kind: 'reply', summary: '"1"' }

describe('the story of a command', () => {
  it('says of each node why it was asked, what it said, and what that means', () => {
    const hops = [
      hop(1, 'slot-table', { kind: 'moved', slot: 5, to: at(2) }, { shard: 'A' }),
      hop(2, 'moved', { kind: 'ask', slot: 5, to: at(3) }),
      hop(3, 'ask', { kind: 'tryagain', message: 'TRYAGAIN x' }, { asking: true }),
      hop(3, 'tryagain', { kind: 'clusterdown', message: 'CLUSTERDOWN\x1b' }),
      hop(4, 'random', { kind: 'unreachable', message: 'Connection refused' }),
      hop(5, 'connected', said),
    ]
    expect(
      storyOf(trace(hops, { slotTableChange: { slot: 5, before: undefined, after: at(2) }, tableReadAfterHop: 5 })),
    ).toEqual([
      'GET a  (slot 5)',
      '  1. asked A (redis:1) [by the slot table] -> MOVED 5 redis:2  1.23 ms',
      '     Slot 5 is served by redis:2. MOVED is permanent, so the slot table is updated.',
      '  2. asked redis:2 [MOVED named it] -> ASK 5 redis:3  1.23 ms',
      '     Slot 5 is moving to redis:3, and the key is not here. Only this command goes there, and the slot table stays as it was.',
      '  3. asked redis:3 [ASK named it] -> ASKING, then the command -> (error) TRYAGAIN x  1.23 ms',
      '     The slot is being moved, and not all keys of this command are here: some have moved, or do not exist.',
      '  4. asked redis:3 [trying again] -> (error) CLUSTERDOWN\\x1b  1.23 ms',
      '     The cluster cannot serve this slot now: a primary is down or slots have no owner.',
      '  5. asked redis:4 [any node] -> no answer: Connection refused  1.23 ms',
      '  6. asked redis:5 [connected to it] -> "1"  1.23 ms',
      '  slot table: read again from another node after hop 5',
      '  slot table: 5 was unknown, is redis:2',
      '  done in 2.50 ms, 6 hops',
    ])
  })

  it('is short where nothing happened on the way', () => {
    expect(storyOf(trace([hop(1, 'connected', said)], { slot: undefined }))).toEqual([
      'GET a',
      '  1. asked redis:1 [connected to it] -> "1"  1.23 ms',
      '  done in 2.50 ms, 1 hop',
    ])
    expect(
      storyOf(trace([hop(1, 'connected', said)], { slotTableChange: { slot: 5, before: at(1), after: at(2) } }))[2],
    ).toBe('  slot table: 5 was redis:1, is redis:2')
    expect(storyOf(trace([hop(1, 'connected', said)], { tableReadAfterHop: 1 }))[2]).toBe(
      '  slot table: read again from another node after hop 1',
    )
  })

  it('says that a redirect of one node among several was not followed', () => {
    for (const kind of ['moved', 'ask'] as const)
      expect(storyOf(trace([hop(1, 'broadcast', { kind, slot: 5, to: at(2) })]))[2]).toBe(
        '     Not followed: the command went to each node for its own answer.',
      )
    expect(storyOf(trace([hop(1, 'broadcast', said)]))).toEqual([
      'GET a  (slot 5)',
      '  1. asked redis:1 [one of several nodes] -> "1"  1.23 ms',
      '  done in 2.50 ms, 1 hop',
    ])
  })

  it.each([
    ['too-many-hops', '  gave up: too many redirects for one command'],
    [
      'redirect-loop',
      '  gave up: the nodes redirect the command to each other in a loop; they disagree about the slot',
    ],
    ['foreign-host', '  not followed: a node on this machine redirected to another machine'],
  ] as const)('says why it ended early (%s)', (stopped, line) => {
    expect(storyOf(trace([hop(1, 'connected', { kind: 'moved', slot: 5, to: at(2) })], { stopped })).at(-2)).toBe(line)
  })

  it('explains keys that cross slots, each with its slot', () => {
    const refused = hop(1, 'connected', { kind: 'crossslot', message: 'CROSSSLOT x' })
    expect(storyOf(trace([refused], { slot: undefined, keys: ['a', '"b"'] })).slice(1, -1)).toEqual([
      '  1. asked redis:1 [connected to it] -> (error) CROSSSLOT x  1.23 ms',
      '     a is in slot 15495',
      '     b is in slot 3300',
      '     All keys of one command must share one slot. Give them a common hash tag, for example {tag}:name: only the part in braces is hashed.',
    ])
    expect(storyOf(trace([refused], { keys: ['a'] }))).toHaveLength(3)
    const many = explainCrossSlot(Array.from({ length: 23 }, (_, i) => `k${i}`))
    expect([many.length, many[20]]).toEqual([22, '… and 3 more keys'])
    expect(explainCrossSlot(Array.from({ length: 20 }, () => 'a'))).toHaveLength(21)
  })
})

describe('the story of a checksum', () => {
  it('has a line for each byte, and the slot', () => {
    expect(crcStory('{1}x')).toEqual([
      'only the part between the first { and the next } is hashed',
      '0x0000 with 1      0x31 -> 0x2672  0010011001110010',
      '0x2672, its lower 14 bits: slot 9842',
    ])
    expect(crcStory('a\x00').slice(0, 3)).toEqual([
      'no { in the key: all of it is hashed',
      '0x0000 with a      0x61 -> 0x7c87  0111110010000111',
      expect.stringMatching(/^0x7c87 with "\\x00" 0x00 -> 0x/),
    ])
  })

  it('says which braces are no hash tag', () => {
    expect([crcStory('{a')[0], crcStory('{}a')[0]]).toEqual([
      'a { without a } after it is no hash tag: all of the key is hashed',
      'nothing between the first { and the next }: no hash tag, all of the key is hashed',
    ])
  })

  it('stops after 128 bytes, and says how many there are more', () => {
    expect([
      crcStory('x'.repeat(130)).at(-2),
      crcStory('x'.repeat(130)).length,
      crcStory('x'.repeat(128)).length,
    ]).toEqual(['and 2 more bytes', 131, 130])
  })
})

describe('traces in a file', () => {
  const traces = [trace([hop(1, 'connected', said)]), trace([hop(2, 'connected', said)])]

  it('are JSON, a diagram, or their stories with a line between them', () => {
    expect(JSON.parse(exportTraces(traces, 'json'))).toEqual(JSON.parse(JSON.stringify({ traces })))
    expect(exportTraces(traces, 'mermaid')).toMatch(/^sequenceDiagram\n/)
    expect(exportTraces(traces, 'text')).toBe(`${storyOf(traces[0]!).join('\n')}\n\n${storyOf(traces[1]!).join('\n')}`)
  })
})
