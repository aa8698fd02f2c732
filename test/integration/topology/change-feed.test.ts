import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ChangeFeed, type Changes } from '../../../src-main/trib/import/live/change-feed.ts'
import { countSilentCalls } from '../../../src-main/trib/import/live/silent-changes.ts'
import { TribNode } from '../../../src-main/trib/trib-node.ts'
import { startNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

const KINDS = (['slotscope', ...REAL_KINDS] satisfies ServerKind[]).filter(
  (kind) => !isKindMissing(kind, 'what servers tell of changes'),
)

/** What a live import relies on. A new version that does otherwise is found by this. */
describe.each(KINDS)('changes at a server: %s', (kind) => {
  let server: TestNode
  let node: TribNode
  let feed: ChangeFeed

  beforeAll(async () => {
    ;[server] = (await startNodes(kind, 1, ['--save', ''])) as [TestNode]
    const address = { host: '127.0.0.1', port: server.port }
    node = await TribNode.connect(address, {})
    feed = await ChangeFeed.open(address, {})
  })
  afterAll(async () => {
    feed?.close()
    node?.close()
    await server?.stop()
  })

  /** What the server tells of these commands. */
  async function told(...lines: readonly string[]): Promise<Changes> {
    feed.take()
    for (const line of lines) expect(await node.send(line.split(' ')), line).not.toMatchObject({ type: 'error' })
    await feed.catchUp()
    return feed.take()
  }

  it.each([
    ['writes', ['SET a 1', 'HSET h f v', 'RPUSH l 1 2', 'ZADD z 1 m', 'PFADD p x'], 'a h l p z'],
    ['expiry times', ['EXPIRE a 100', 'PERSIST a'], 'a'],
    ['new names and moved items', ['RENAME a b', 'LMOVE l l2 LEFT RIGHT', 'COPY b c'], 'a b c l l2'],
    ['transactions', ['MULTI', 'SET in 1', 'DEL b', 'EXEC'], 'b in'],
    ['deletions', ['DEL c', 'UNLINK h'], 'c h'],
    ['an emptied list', ['LPOP l'], 'l'],
    ['other databases', ['SELECT 1', 'SET other 1', 'SELECT 0'], 'other'],
  ])(`${KIND_NAMES[kind]} names %s`, async (_, lines, keys) => {
    expect([...(await told(...lines)).keys].sort().join(' ')).toBe(keys)
  })

  it(`${KIND_NAMES[kind]} names what scripts write, and what expires by itself`, async () => {
    // The first script loads Lua, which may take longer than a short-lived key lasts.
    expect([...(await told("EVAL redis.call('SET',KEYS[1],1) 1 short")).keys]).toEqual(['short'])
    const toldBefore = feed.toldCount
    await node.send(['PEXPIRE', 'short', '500'])
    // Counted as told, because the feed keeps one entry for a key however often it was named.
    await until('the key is named twice', () => feed.toldCount === toldBefore + 2)
    expect([...feed.take().keys]).toEqual(['short'])
  })

  it(`${KIND_NAMES[kind]} says that a database was emptied`, async () => {
    expect(await told('SELECT 1', 'FLUSHDB', 'SELECT 0')).toMatchObject({ isFlushed: true, keys: new Set() })
  })

  it(`${KIND_NAMES[kind]} is silent about groups and swapped databases, but counts the calls`, async () => {
    await told('XADD x 1-1 f v')
    const before = await countSilentCalls(node)
    const changes = await told('XGROUP CREATE x g 0', 'XREADGROUP GROUP g me STREAMS x >', 'XACK x g 1-1', 'SWAPDB 0 1')
    expect([changes.keys.size, changes.isFlushed]).toEqual([0, false])
    const after = await countSilentCalls(node)
    expect(after?.swaps).not.toBe(before?.swaps)
    expect(after?.streams).not.toBe(before?.streams)
  })
})
