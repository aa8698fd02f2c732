import { describe, expect, it } from 'vitest'
import { replicationChanges } from '../../../../src-main/topology/replication/replication-changes.ts'
import type { PrimaryLink, ReplicationFacts } from '../../../../src-main/topology/replication/replication-data.ts'
import type { Topology, TopologyNode } from '../../../../src-main/topology/topology.ts'

const HISTORY = 'a'.repeat(40)
type Seen = Partial<Omit<ReplicationFacts, 'link'>> & { readonly link?: PrimaryLink['state']; readonly from?: string }

/** Servers by name, `p` being the primary. Those without a link are primaries. */
function topologyOf(servers: Readonly<Record<string, Seen>>): Topology {
  const nodes = Object.entries(servers).map(([nodeId, { link, from = 'p', ...facts }]): Partial<TopologyNode> => ({
    nodeId,
    primaryId: link && from,
    replication: {
      historyId: HISTORY,
      earlier: undefined,
      offset: 1000,
      backlog: { sizeBytes: 1000, heldBytes: 600, firstOffset: 401 },
      resyncs: { full: 0, partial: 0 },
      ...facts,
      link: link && {
        state: link,
        silentSeconds: undefined,
        downSeconds: undefined,
        copied: undefined,
        isReadOnly: true,
        next: undefined,
      },
    },
  }))
  return { nodes } as unknown as Topology
}

function changes(before: Readonly<Record<string, Seen>>, after: Readonly<Record<string, Seen>>): string[] {
  return replicationChanges(topologyOf(before), topologyOf(after), (nodeId) => ({
    nodeId,
    address: nodeId,
    shard: undefined,
  })).map((change) => {
    if (change.kind === 'resynced') return `${change.replica?.nodeId ?? 'one'} ${change.how} ${change.why ?? ''}`.trim()
    return change.kind === 'linked' || change.kind === 'unlinked' ? `${change.node.nodeId} ${change.kind}` : change.kind
  })
}

describe('what is told of replication', () => {
  const there: Seen = { link: 'connected' }

  it('is a link that breaks', () => {
    expect(changes({ p: {}, r: there }, { p: {}, r: { link: 'connect' } })).toEqual(['r unlinked'])
    expect(changes({ p: {}, r: there }, { p: {}, r: there })).toEqual([])
  })

  it('is a replica that comes back and got only what it missed, or everything', () => {
    const away: Seen = { link: 'connect', offset: 500 }
    expect(changes({ p: {}, r: away }, { p: { resyncs: { full: 0, partial: 1 } }, r: there })).toEqual([
      'r linked',
      'r partial backlog',
    ])
    const anew = {
      p: { backlog: { sizeBytes: 1000, heldBytes: 300, firstOffset: 701 } },
      r: { link: 'connected', backlog: { sizeBytes: 1000, heldBytes: 1, firstOffset: 1000 } },
    } as const
    expect(changes({ p: {}, r: away }, anew)).toEqual(['r linked', 'r full overrun'])
  })

  it('is a replica with a new primary', () => {
    expect(
      changes(
        { p: {}, q: there, r: there },
        {
          p: {},
          q: { backlog: undefined },
          r: { link: 'connected', from: 'q', backlog: { sizeBytes: 9, heldBytes: 0, firstOffset: 1001 } },
        },
      ),
    ).toEqual(['r full no-backlog'])
  })

  it('is not taken for another replica that is still away', () => {
    const away: Seen = { link: 'connect', offset: 500 }
    expect(
      changes({ p: {}, r: away, s: there }, { p: { resyncs: { full: 0, partial: 1 } }, r: away, s: there }),
    ).toEqual([])
  })

  it('names a replica that was away only between two looks if there is no other', () => {
    const after = { resyncs: { full: 1, partial: 1 } }
    expect(changes({ p: {}, r: there }, { p: after, r: there })).toEqual(['r full', 'r partial'])
    expect(changes({ p: {}, r: there, s: there }, { p: after, r: there, s: there })).toEqual([
      'one full',
      'one partial',
    ])
    expect(changes({ p: after, r: there }, { p: {}, r: there })).toEqual([])
  })
})

describe('a replica that is back', () => {
  const [away, there]: [Seen, Seen] = [{ link: 'connect', offset: 500 }, { link: 'connected' }]
  const from = (firstOffset: number): Seen => ({
    backlog: { sizeBytes: 1000, heldBytes: 1001 - firstOffset, firstOffset },
  })
  const nameOf = (nodeId: string) => ({ nodeId, address: nodeId, shard: undefined })

  it('is told with its primary and with what it missed', () => {
    expect(replicationChanges(topologyOf({ p: {}, r: away }), topologyOf({ p: {}, r: there }), nameOf)).toEqual([
      { kind: 'linked', node: nameOf('r'), primary: nameOf('p') },
      {
        kind: 'resynced',
        how: 'partial',
        why: 'backlog',
        missedBytes: 500,
        replica: nameOf('r'),
        primary: nameOf('p'),
      },
    ])
  })

  it.each<[string, Seen, Seen, string]>([
    ['the backlog has moved on since', from(701), {}, 'r partial backlog'],
    ['its own backlog still has its last byte', {}, from(500), 'r partial backlog'],
    ['it was copied anew for no reason that can be seen', {}, from(501), 'r full'],
    ['it has no backlog and the same history', {}, { backlog: undefined }, 'r partial backlog'],
    [
      'it has no backlog and another history',
      { historyId: 'b' },
      { backlog: undefined, historyId: 'b' },
      'r full history',
    ],
  ])('is told as it was when %s', (_, p, r, told) =>
    expect(changes({ p: {}, r: away }, { p, r: { ...there, ...r } })).toEqual(['r linked', told]),
  )

  it('may be new, or have a primary that is new or unknown', () => {
    expect(changes({ p: {} }, { p: { resyncs: { full: 1, partial: 0 } }, r: there })).toEqual([])
    expect(changes({ r: away }, { p: {}, r: there })).toEqual(['r linked', 'r partial backlog'])
    expect(changes({ r: away }, { r: there })).toEqual(['r linked'])
  })

  it('is told once when it comes from another primary', () => {
    expect(
      changes({ p: {}, r: { ...there, from: 'q' } }, { p: { resyncs: { full: 0, partial: 1 } }, r: there }),
    ).toEqual(['r partial backlog'])
  })

  it('is not told of while servers say nothing of their replication', () => {
    const full = topologyOf({ p: {}, r: there })
    const mute = { ...full, nodes: full.nodes.map((node) => ({ ...node, replication: undefined })) }
    expect([replicationChanges(full, mute, nameOf), replicationChanges(mute, full, nameOf)]).toEqual([[], []])
  })
})
