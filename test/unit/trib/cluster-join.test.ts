import { beforeEach, describe, expect, it } from 'vitest'
import { type JoinWait, waitUntilAgreed, waitUntilMet, waitUntilOk } from '../../../src-main/trib/join/cluster-join.ts'
import { useStillTime } from '../../tools/support/still-time.ts'
import { PaperCluster } from './steps/paper/paper-cluster.ts'

beforeEach(() => useStillTime({ ageMs: 1_000_000 }))

/** Waits for all nodes in the roles they have now, 10 s at most. */
async function waitFor(
  cluster: PaperCluster,
  until: (wait: JoinWait) => Promise<void>,
  own: Partial<JoinWait> = {},
): Promise<void> {
  const { nodes, onEvent } = cluster.context()
  const joining = await Promise.all(
    cluster.nodes.map(async ({ nodeId, primaryId }) => ({ node: await nodes.get(nodeId), nodeId, primaryId })),
  )
  await until({ nodes: joining, onEvent, signal: undefined, timeoutMs: 10_000, ...own })
}

const tooLate = (lack: string) => ({
  code: 'JOIN_TIMEOUT',
  lines: ['[ERR] The cluster did not join within 10 s.', `      ${lack}`],
})
const handshakeAt = (port: number): string =>
  `\n${'9'.repeat(40)} 127.0.0.1:${port}@${port + 10000} handshake - 0 0 0 connected`

/** CLUSTER NODES of the first node from now on, as `change` leaves it. */
function change(cluster: PaperCluster, how: (text: string) => string): void {
  const [first, second, third] = cluster.nodes.map(
    ({ nodeId, port }, i) =>
      `${nodeId} 127.0.0.1:${port}@${port + 10000} ${i === 0 ? 'myself,' : ''}master - 0 0 ${i + 1} connected ${3 * i}-${3 * i + 2}`,
  )
  cluster.nodes[0]!.next(/CLUSTER NODES/, how([first, second, third].join('\n')), Number.POSITIVE_INFINITY)
}

describe('nodes have met', () => {
  it('when each knows each, though another is still shaking hands', async () => {
    const cluster = new PaperCluster(3)
    change(cluster, (text) => text + handshakeAt(7999))
    await waitFor(cluster, waitUntilMet)
    expect(cluster.texts).toEqual([])
  })

  it.each<[string, string, (text: string) => string]>([
    [
      'does not know all',
      '127.0.0.1:7001 has not met 127.0.0.1:7002, 127.0.0.1:7003 yet. Is its bus port 17002 open to the other nodes?',
      (text) => text.split('\n')[0]!,
    ],
    [
      'has lost another',
      '127.0.0.1:7001 has not met 127.0.0.1:7003 yet. Is its bus port 17003 open to the other nodes?',
      (text) => text.replace('3 connected', '3 disconnected'),
    ],
    [
      'knows another by a passing id',
      '127.0.0.1:7001 has not met 127.0.0.1:7003 yet. Is its bus port 17003 open to the other nodes?',
      (text) => text.replace('master - 0 0 3', 'handshake - 0 0 3'),
    ],
    ['greets another again', '127.0.0.1:7001 is still in a handshake.', (text) => text + handshakeAt(7002)],
  ])('not while one %s', async (_, lack, how) => {
    const cluster = new PaperCluster(3)
    change(cluster, how)
    await expect(waitFor(cluster, waitUntilMet)).rejects.toMatchObject(tooLate(lack))
  })
})

describe('nodes agree', () => {
  it('when each sees the same slots and roles', async () => {
    const cluster = new PaperCluster(3)
    cluster.nodes[2]!.slots.clear()
    cluster.nodes[2]!.primaryId = cluster.nodes[0]!.nodeId
    await expect(waitFor(cluster, waitUntilAgreed)).resolves.toBeUndefined()
  })

  it.each<[string, string, (text: string) => string]>([
    [
      'sees other slots',
      '127.0.0.1:7002 and 127.0.0.1:7001 do not agree on the slots yet.',
      (text) => text.replace('6-8', '6-7'),
    ],
    [
      'sees another role',
      '127.0.0.1:7001 does not know the role of 127.0.0.1:7003 yet.',
      (text) => text.replace('master - 0 0 3', `slave ${'a'.repeat(40)} 0 0 3`),
    ],
    ['is shaking hands', '127.0.0.1:7001 is still in a handshake.', (text) => text + handshakeAt(7999)],
  ])('not while one %s', async (_, lack, how) => {
    const cluster = new PaperCluster(3)
    change(cluster, how)
    await expect(waitFor(cluster, waitUntilAgreed)).rejects.toMatchObject(tooLate(lack))
  })
})

describe('waiting', () => {
  it('says every three seconds what for, and gives its caller a turn', async () => {
    const cluster = new PaperCluster(2)
    const [, second] = cluster.nodes
    second!.state = 'fail'
    let turns = 0
    const whileWaiting = async (): Promise<void> => {
      if (++turns === 3) second!.state = 'ok'
    }
    await waitFor(cluster, waitUntilOk, { whileWaiting })
    expect(cluster.events).toEqual(
      [3020, 6040, 9060].map((elapsedMs) => ({
        kind: 'waiting',
        text: '127.0.0.1:7002 says cluster_state:fail.',
        elapsedMs,
      })),
    )
  })

  it('ends with what is lacking, or when it is cancelled', async () => {
    const cluster = new PaperCluster(2)
    for (const node of cluster.nodes) node.next(/CLUSTER INFO/, '', Number.POSITIVE_INFINITY)
    await expect(waitFor(cluster, waitUntilOk)).rejects.toMatchObject(
      tooLate('127.0.0.1:7001 says cluster_state:unknown.'),
    )
    await expect(waitFor(cluster, waitUntilOk, { signal: AbortSignal.abort() })).rejects.toMatchObject({
      code: 'CANCELLED',
      lines: ['*** Cancelled. The nodes keep what was done so far.'],
    })
  })
})
