import { beforeEach, describe, expect, it } from 'vitest'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { mixedCluster, trib } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

const SEED = '127.0.0.1:7001'

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
let replica: PaperNode
beforeEach(() => {
  useStillTime()
  cluster = mixedCluster()
  ;[first, second, , replica] = cluster.nodes as [PaperNode, PaperNode, PaperNode, PaperNode]
})

describe('trib failover', () => {
  it.each([
    ['127.0.0.1:7004', 'FAILOVER'],
    [`${SEED} 127.0.0.1:7004`, 'FAILOVER'],
    [`--force ${SEED} 127.0.0.1:7004`, 'FAILOVER FORCE'],
    [`--takeover --force ${SEED} 127.0.0.1:7004`, 'FAILOVER TAKEOVER'],
  ])('makes a replica the primary: %s', async (words, command) => {
    const verdict = (
      command === 'FAILOVER' ? ['[OK] Verified'] : ['has not waited for its master', 'Not fully verified']
    ).map((text) => expect.stringContaining(text))
    expect(await trib(cluster, `failover ${words}`)).toMatchObject({
      exitCode: 0,
      lines: ['>>> Failing over to 127.0.0.1:7004', ...verdict, '[OK] Node 127.0.0.1:7004 is a master now.'],
      questions: [],
    })
    expect([replica.heard, replica.slots.size, first.primaryId]).toEqual([[command], 4, replica.nodeId])
  })

  it('is not said to be done when it was only planned', async () => {
    expect((await trib(cluster, 'failover --dry-run 127.0.0.1:7004')).lines).toEqual([
      '>>> Failing over to 127.0.0.1:7004',
      'Dry run: nothing was changed. 1 step(s) would be done: failover',
    ])
    expect(replica.heard).toEqual([])
  })

  it('needs a replica', async () => {
    expect(await trib(cluster, `failover ${SEED}`)).toMatchObject({
      exitCode: 1,
      problems: ['[ERR] Node 127.0.0.1:7001 is a master. Name one of its replicas.'],
    })
  })

  it('needs force where the primary is gone', async () => {
    first.isDown = true
    expect(await trib(cluster, 'failover 127.0.0.1:7004')).toMatchObject({
      exitCode: 1,
      problems: [
        '[ERR] The master of 127.0.0.1:7004 cannot be reached. --force fails over without it, and --takeover also without the other masters.',
      ],
    })
    expect((await trib(cluster, 'failover --force 127.0.0.1:7004')).exitCode).toBe(0)
    expect(replica.slots.size).toBe(4)
  })
})

describe('trib replicate', () => {
  it('gives a replica another primary', async () => {
    expect(await trib(cluster, `replicate ${SEED} ${replica.nodeId} ${second.nodeId}`)).toMatchObject({
      exitCode: 0,
      lines: [
        '>>> 127.0.0.1:7004 as replica of 127.0.0.1:7002',
        '[WARNING] This leaves 127.0.0.1:7001 without a running replica.',
        expect.stringContaining('refuses ACL LIST'),
      ],
    })
    expect(replica.primaryId).toBe(second.nodeId)
  })

  it.each([
    ['7002 7004', '[ERR] Node 127.0.0.1:7004 is a replica itself.'],
    ['7002 7002', '[ERR] A node cannot be its own replica.'],
    ['7002 7001', '[ERR] Node 127.0.0.1:7002 serves slots: reshard them away first.'],
  ])('refuses %s', async (ports, problem) => {
    const names = ports
      .split(' ')
      .map((port) => `127.0.0.1:${port}`)
      .join(' ')
    expect(await trib(cluster, `replicate ${SEED} ${names}`)).toMatchObject({
      exitCode: 1,
      lines: [],
      problems: [problem],
    })
    expect([replica.primaryId, second.heard]).toEqual([first.nodeId, []])
  })
})
