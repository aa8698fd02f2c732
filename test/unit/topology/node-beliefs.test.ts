import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import type { Belief } from '../../../src-main/topology/node-views-data.ts'
import { NodeViews } from '../../../src-main/topology/node-views.ts'
import { clusterNodesText, memberId } from '../client/cluster-nodes-sample.ts'

const at = (member: number) => ({ host: '127.0.0.1', port: 7000 + member })
const ids = (count: number): string[] => Array.from({ length: count }, (_, member) => memberId(member))
function take(views: NodeViews, viewer: number, text: string, atMs = 1000): void {
  views.take(memberId(viewer), parseClusterNodes(text), at(viewer), atMs)
}
/** What node 0 believes of node `member` of six, after a change of its text. */
function beliefOf(member: number, change: (text: string) => string = (text) => text): Belief {
  const views = new NodeViews()
  take(views, 0, change(clusterNodesText(6, 0)))
  const { beliefs, groups } = views.picture(ids(6), 1)
  return beliefs[groups[0]!.beliefs[member]!]!
}

describe('what a node believes of another', () => {
  it('is its role, health, link, epoch, address and slots', () => {
    expect(beliefOf(1)).toEqual({
      role: 'primary',
      primaryId: undefined,
      health: 'ok',
      linkState: 'connected',
      configEpoch: '2',
      address: '127.0.0.1:7001',
      slotRanges: [[5461, 10_922]],
      slotCount: 5462,
    })
    expect(beliefOf(4)).toEqual({
      role: 'replica',
      primaryId: memberId(1),
      health: 'ok',
      linkState: 'connected',
      configEpoch: '2',
      address: '127.0.0.1:7004',
      slotRanges: [],
      slotCount: 0,
    })
  })

  it.each([
    ['fail', 'fail'],
    ['fail?', 'pfail'],
    ['noaddr', 'noaddr'],
    ['handshake', 'handshake'],
    ['nofailover', 'ok'],
    ['fail,noaddr', 'fail'],
  ])('has its health from the flag %s', (flag, health) => {
    expect(beliefOf(1, (text) => text.replace('17001 master', `17001 master,${flag}`)).health).toBe(health)
  })

  it.each([
    ['7001@17001', ':0@0', 1, ''],
    ['7000@17000', ':0@0', 0, '127.0.0.1:7000'],
    ['7000@17000', ':9@17000', 0, '127.0.0.1:9'],
    ['7000@17000', 'x\x1b[2J:9@1', 0, 'x\\u{1b}[2J:9'],
  ])(
    'has an address that steers no screen, and its own where it knows none (%s %s)',
    (known, told, member, address) => {
      expect(beliefOf(member, (text) => text.replace(`127.0.0.1:${known}`, told)).address).toBe(address)
    },
  )

  it('has itself connected, whatever it says', () => {
    expect(beliefOf(0, (text) => text.replace('1 connected', '1 disconnected')).linkState).toBe('connected')
  })
})

describe('the views of several nodes', () => {
  it.each<[string, string, string]>([
    ['role', '7005@17005 slave', '7005@17005 master'],
    ['epoch', ' 2 connected 5461', ' 3 connected 5461'],
    ['address', '127.0.0.1:7005', '127.0.0.2:7005'],
    ['slots', '5461-10922', '5461-10921'],
    ['primary', `slave ${memberId(1)}`, `slave ${memberId(2)}`],
  ])('differ by %s', (_, told, otherwise) => {
    const views = new NodeViews()
    take(views, 0, clusterNodesText(6, 0))
    take(views, 1, clusterNodesText(6, 1).replace(told, otherwise))
    expect([views.disputed(ids(6)).length, views.picture(ids(6), 1).groups.length]).toEqual([1, 2])
  })

  it('are in groups with the time of the oldest, the largest first, and 48 at most', () => {
    const views = new NodeViews()
    const viewers = 52
    for (let viewer = 0; viewer < viewers; viewer++)
      take(
        views,
        viewer,
        clusterNodesText(viewers, viewer).replace(' 1 connected', ` ${viewer < 2 ? 900 : 900 + viewer} connected`),
        2000 - viewer,
      )
    const { groups, hiddenGroupCount, takenAtMs, silent } = views.picture(ids(viewers), 77)
    expect([groups.length, hiddenGroupCount, takenAtMs, silent]).toEqual([48, 3, 77, []])
    expect(groups.slice(0, 2).map(({ viewerIds, oldestAtMs }) => [viewerIds, oldestAtMs])).toEqual([
      [[memberId(0), memberId(1)], 1999],
      [[memberId(2)], 1998],
    ])
  })

  it('show every node of up to 64, and of more those in dispute alone, 100 at most', () => {
    const shown = (count: number, disputed: number): number[] => {
      const views = new NodeViews()
      take(views, 0, clusterNodesText(count, 0))
      take(
        views,
        1,
        clusterNodesText(count, 1)
          .split('\n')
          .map((line, member) => (member < disputed ? line.replace('master', 'master,fail') : line))
          .join('\n'),
      )
      const { subjects, disputedCount } = views.picture(ids(count), 1)
      return [subjects.length, disputedCount]
    }
    expect([shown(64, 1), shown(65, 1), shown(400, 150)]).toEqual([
      [64, 1],
      [1, 1],
      [100, 150],
    ])
  })

  it('have none of a node that is silent, with the reason, until it is heard again', () => {
    const views = new NodeViews()
    take(views, 0, clusterNodesText(2, 0), 5)
    views.silence(memberId(0), 'gone\x07')
    expect([views.readAtMs(memberId(0)), views.picture(ids(2), 1).silent]).toEqual([
      0,
      [
        { nodeId: memberId(0), reason: 'gone\\u{7}' },
        { nodeId: memberId(1), reason: undefined },
      ],
    ])
    take(views, 0, clusterNodesText(2, 0), 6)
    views.silence(memberId(1), 'gone')
    views.keepOnly(new Set([memberId(0)]))
    expect([views.readAtMs(memberId(0)), views.picture(ids(2), 1).silent]).toEqual([
      6,
      [{ nodeId: memberId(1), reason: undefined }],
    ])
  })

  it('are all read anew once the nodes of long ago outnumber those of now, and are right again', () => {
    const views = new NodeViews()
    take(views, 0, clusterNodesText(2, 0), 5)
    const ofOthers = (first: string): string => clusterNodesText(2, 1).replaceAll(/\b0{36}/g, first.padStart(36, 'f'))
    for (let round = 0; round < 130; round++)
      views.take(memberId(1), parseClusterNodes(ofOthers(String(round))), at(1), 6)
    expect(views.readAtMs(memberId(0))).toBe(5)
    for (let round = 130; round < 140; round++)
      views.take(memberId(1), parseClusterNodes(ofOthers(String(round))), at(1), 6)
    expect(views.readAtMs(memberId(0))).toBe(0)
    for (const viewer of [0, 1]) take(views, viewer, clusterNodesText(2, viewer), 7)
    const { groups, beliefs } = views.picture(ids(2), 8)
    expect(
      groups.map(({ viewerIds, beliefs: believed }) => [viewerIds, believed.map((belief) => beliefs[belief]!.address)]),
    ).toEqual([[ids(2), ['127.0.0.1:7000', '127.0.0.1:7001']]])
  })
})
