import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parseReply, type ReplyTree, unordered } from '../commands/differential/reply-tree.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { Wire } from '../differential/wire.ts'
import { type RealSentinel, startSentinel } from './real-sentinel.ts'

/** Requests whose answers are the same to the last byte: errors, settings, and what doesn't depend on the moment. */
const SAME = [
  'GET x',
  'MULTI',
  'QUIT',
  'CONFIG GET port',
  'DEBUG SLEEP 0',
  'PUBLISH x y',
  'PUBLISH __sentinel__:hello nonsense',
  'ROLE',
  'PING',
  'PING x',
  'INFO none',
  'COMMAND COUNT',
  'ACL WHOAMI',
  'ACL SETUSER bob +get',
  'SHUTDOWN ABORT',
  'SENTINEL',
  'SENTINEL NONE',
  'SENTINEL MASTER',
  'SENTINEL MASTER none',
  'SENTINEL REPLICAS none',
  'SENTINEL SENTINELS none',
  'SENTINEL CKQUORUM main',
  'SENTINEL CKQUORUM lonely',
  'SENTINEL CKQUORUM none',
  'SENTINEL GET-MASTER-ADDR-BY-NAME main',
  'SENTINEL GET-MASTER-ADDR-BY-NAME none',
  'SENTINEL FAILOVER none',
  'SENTINEL FAILOVER lonely',
  'SENTINEL REMOVE none',
  'SENTINEL RESET none*',
  'SENTINEL PENDING-SCRIPTS',
  'SENTINEL MONITOR a 127.0.0.1 1 x',
  'SENTINEL MONITOR a 127.0.0.1 x 1',
  'SENTINEL MONITOR a 127.0.0.1 1 0',
  'SENTINEL MONITOR a nowhere 1 1',
  'SENTINEL MONITOR a 127.0.0.1 70000 1',
  'SENTINEL MONITOR main 127.0.0.1 1 1',
  'SENTINEL MONITOR b 127.0.0.1 1 1',
  'SENTINEL SET b quorum 3',
  'SENTINEL SET b quorum 0',
  'SENTINEL SET b quorum',
  'SENTINEL SET b none 1',
  'SENTINEL SET b quorum 2 none 1',
  'SENTINEL SET b failover-timeout -1',
  'SENTINEL SET b auth-pass secret auth-user me',
  'SENTINEL SET b rename-command CONFIG hidden',
  'SENTINEL SET b rename-command x',
  'SENTINEL SET b notification-script /bin/true',
  'SENTINEL SET b client-reconfig-script /bin/true',
  'SENTINEL SET b master-reboot-down-after-period 0',
  'SENTINEL SET none quorum 1',
  'SENTINEL REMOVE b',
  'SENTINEL CONFIG GET *',
  'SENTINEL CONFIG GET announce-*',
  'SENTINEL CONFIG GET none',
  'SENTINEL CONFIG SET none 1',
  'SENTINEL CONFIG SET announce-port x',
  'SENTINEL CONFIG SET resolve-hostnames maybe',
  'SENTINEL CONFIG',
  'SENTINEL CONFIG SET a',
  'SENTINEL DEBUG',
  'SENTINEL DEBUG info-period 5000',
  'SENTINEL DEBUG info-period 0',
  'SENTINEL DEBUG none 1',
  'SENTINEL DEBUG info-period',
  'SENTINEL SIMULATE-FAILURE none',
  'SENTINEL SIMULATE-FAILURE help',
  'SENTINEL FLUSHCONFIG',
  'SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *',
  'SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 x 0 *',
  'SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 x *',
]
/** Requests whose answers tell of a moment: the names in them are the same, and so is their order. */
const ALIKE = [
  'HELLO',
  'SENTINEL MASTERS',
  'SENTINEL MASTER main',
  'SENTINEL REPLICAS main',
  'SENTINEL SLAVES main',
  'SENTINEL SENTINELS main',
  'SENTINEL MYID',
  'SENTINEL INFO-CACHE lonely none',
]

/** Names and kinds of a reply, without its values. */
function outline({ kind, children }: ReplyTree): string {
  if (kind === '%') return `{${children.flatMap(({ text }, at) => (at % 2 === 0 ? [text] : [])).join(' ')}}`
  return children.length === 0 ? kind : `${kind}(${children.map(outline).join(' ')})`
}

describe.skipIf(isKindMissing('redis-8', 'answers of a sentinel'))('a sentinel answers as redis-sentinel does', () => {
  let nodes: TestNode[] = []
  let sentinels: RealSentinel[] = []
  beforeAll(async () => {
    const [primary, replica, ours, real] = (await freePorts(4)) as [number, number, number, number]
    nodes = [
      await startNode('redis-8', primary, []),
      await startNode('redis-8', replica, ['--replicaof', `127.0.0.1 ${primary}`]),
    ]
    const lines = [
      `sentinel monitor main 127.0.0.1 ${primary} 2`,
      'sentinel monitor lonely 127.0.0.1 1 3',
      'sentinel down-after-milliseconds lonely 600000',
    ]
    sentinels = await Promise.all([startSentinel('slotscope', ours, lines), startSentinel('redis-8', real, lines)])
    await until(
      'both know each other and the replica',
      async () => {
        const seen = await Promise.all(
          sentinels.flatMap((each) => [each.instances('sentinels'), each.instances('replicas')]),
        )
        return seen.every((list) => list.length === 1 && list[0]!['master-link-status'] !== 'err')
      },
      30_000,
    )
  })
  afterAll(() => Promise.all([...sentinels.map((each) => each.remove()), ...nodes.map((node) => node.stop())]))

  async function both(requests: readonly string[], protocol: 2 | 3): Promise<[ReplyTree[], ReplyTree[]]> {
    const wires = await Promise.all(sentinels.map(({ port }) => Wire.open(port, protocol)))
    const replies = await Promise.all(wires.map((wire) => wire.exchange(requests.map((request) => request.split(' ')))))
    for (const wire of wires) wire.close()
    return replies.map((list) => list.map(parseReply)) as [ReplyTree[], ReplyTree[]]
  }

  for (const protocol of [2, 3] as const) {
    it(`word for word where nothing depends on the moment, over RESP${protocol}`, async () => {
      const [ours, real] = await both(SAME, protocol)
      const told = (replies: readonly ReplyTree[]): string[] =>
        replies.map((reply, at) => `${SAME[at]}: ${SAME[at] === 'ROLE' ? unordered(reply) : JSON.stringify(reply)}`)
      expect(told(ours)).toEqual(told(real))
    })
  }

  it('with the same fields in the same order', async () => {
    const [ours, real] = await both(ALIKE, 3)
    const told = (replies: readonly ReplyTree[]): string[] =>
      replies.map((reply, at) => `${ALIKE[at]}: ${outline(reply)}`)
    expect(told(ours)).toEqual(told(real))
  })

  it('to INFO with the same sections, and the same fields of its own', async () => {
    const texts = await Promise.all(sentinels.map(({ redis }) => redis.info()))
    const [ours, real] = texts.map((text) => [...text.matchAll(/^# .*$/gm)].map(String))
    expect(ours).toEqual(real)
    // The order of primaries is that of a hash table.
    const own = texts.map((text) =>
      text
        .slice(text.indexOf('# Sentinel'))
        .replace(/^master\d+/gm, 'master')
        .split('\r\n')
        .sort(),
    )
    expect(own[0]).toEqual(own[1])
  })

  it('to COMMAND with the same commands, flags and rights', async () => {
    const names = ((await sentinels[1]!.call('COMMAND', 'LIST')) as string[]).sort()
    expect(((await sentinels[0]!.call('COMMAND', 'LIST')) as string[]).sort()).toEqual(names)
    const [ours, real] = await both(
      names.map((name) => `COMMAND INFO ${name}`),
      2,
    )
    const told = (replies: readonly ReplyTree[]): string[] =>
      replies.map((reply) => JSON.stringify(reply.children[0]?.children.slice(0, 9)))
    expect(told(ours)).toEqual(told(real))
  })
})
