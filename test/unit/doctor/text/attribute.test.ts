import { describe, expect, it } from 'vitest'
import { findingsOf } from '../../../tools/support/snapshots.ts'
import { CLUSTER_INFO, idOf, info, LOG, nodes, PRIMARY_INFO, read, REPLICA_INFO, SENTINEL_CONF } from './samples.ts'

const each = (text: (node: number) => string): string => [1, 2, 3].map(text).join('')
const files = (make: (node: number) => Record<string, string>) => ({ ...make(1), ...make(2), ...make(3) })
const byCommand = (heading: (node: number) => string): string =>
  each((n) => `${heading(n)} cluster nodes\n${nodes(n)}`) + each((n) => `${heading(n)} info\n${info(n)}`)

describe('whose output it is', () => {
  it.each([
    ['order alone', each((n) => info(n) + CLUSTER_INFO + nodes(n))],
    [
      'order, under the same prompt',
      each((n) => `127.0.0.1:6379> cluster nodes\n${nodes(n)}127.0.0.1:6379> info\n${info(n)}`),
    ],
    [
      'order, behind a load balancer',
      each((n) => `redis.svc:6379> info\n${info(n)}redis.svc:6379> cluster nodes\n${nodes(n)}`),
    ],
    ['prompts', byCommand((n) => `10.0.0.${n}:6379>`)],
    ['options', byCommand((n) => `root@admin:~# redis-cli -a sesame -h 10.0.0.${n}`)],
    ['URLs', byCommand((n) => `$ valkey-cli -u redis://:sesame@10.0.0.${n}:6379/0`)],
    ['pods', byCommand((n) => `$ kubectl exec -it -n prod redis-${n} -c redis -- redis-cli`)],
    ['machines', byCommand((n) => `[root@db${n} ~]# redis-cli\n127.0.0.1:6379>`)],
    ['the hosts of containers', byCommand((n) => `[root@db${n} ~]# docker exec redis redis-cli`)],
    ['containers behind ssh', byCommand((n) => `$ ssh db docker exec redis-${n} redis-cli`)],
    ['namespaces', byCommand((n) => `$ kubectl -n ns${n} exec redis-0 -- redis-cli\n127.0.0.1:6379>`)],
    ['titles', byCommand((n) => `### Node ${n}`)],
    ['file names', files((n) => ({ [`info-${n}.txt`]: info(n), [`cluster-nodes-${n}.txt`]: nodes(n) }))],
    ['folders', files((n) => ({ [`redis-${n}/info.txt`]: info(n), [`redis-${n}/nodes.conf`]: nodes(n) }))],
    ['hosts in file names', files((n) => ({ [`10.0.0.${n}.txt`]: info(n), 'nodes.txt': nodes() }))],
  ])('is told by %s', async (_, given) => {
    const found = await read(given)
    expect(found.servers.map((server) => [server.address, server.info?.get('used_memory')])).toEqual(
      [1, 2, 3].map((n) => [`10.0.0.${n}:6379`, `${n}000`]),
    )
    expect(findingsOf(found).map(({ rule }) => rule)).toEqual([])
  })

  it.each(['', '127.0.0.1:6379> info\n'])(
    'stays open for an INFO after the views of several nodes (%j)',
    async (prompt) => {
      const { servers, said } = await read(nodes(1) + nodes(2) + prompt + info(1))
      expect(servers.map((server) => server.info !== undefined)).toEqual([false, false, true])
      expect(said).toContain('INFO of a server whose address is not given')
    },
  )

  it('is not taken from a sentence that mentions a node', async () => {
    expect((await read(`10.0.0.3:6379 is shown as failed:\n${nodes(0)}`)).addresses).toEqual(['paste'])
  })

  it('is the myself line rather than a title, a forwarded port or the name of a service', async () => {
    for (const heading of [
      '10.0.0.3:6379',
      '127.0.0.1:7777> cluster nodes',
      '$ redis-cli -h redis-cluster cluster nodes',
    ])
      expect((await read(`${heading}\n${nodes(1)}`)).addresses).toEqual(['10.0.0.1:6379'])
  })

  it('is the prompt if the node announces another address', async () => {
    expect((await read(`10.9.9.9:6379> cluster nodes\n${nodes(1)}`)).addresses).toEqual(['10.9.9.9:6379'])
  })

  it('follows from what a primary and its replica say of each other', async () => {
    const prompt = '127.0.0.1:6379> info replication\n'
    expect((await read(prompt + PRIMARY_INFO + prompt + REPLICA_INFO)).addresses).toEqual([
      '10.0.0.1:6379',
      '10.0.0.2:6379',
    ])
  })

  it('is never that of its own primary, although that has its port', async () => {
    const text = `127.0.0.1:7000> info replication\n${REPLICA_INFO.replaceAll('6379', '7000')}`
    expect((await read(text)).addresses).toEqual(['127.0.0.1:7000'])
  })

  it('is not that of a linked replica if it has no link', async () => {
    const given = { a: PRIMARY_INFO, b: REPLICA_INFO.replace('status:up', 'status:down') }
    expect((await read(given)).addresses).toEqual(['10.0.0.1:6379', 'b'])
  })

  it.each(['Replica of 10.0.0.1:6379:\n', '127.0.0.1:6379> info replication\n'])(
    'is not that of its primary after %j',
    async (heading) => {
      const text = `On 10.0.0.1:\n127.0.0.1:6379> info replication\n${PRIMARY_INFO}${heading}${REPLICA_INFO}`
      expect((await read(text)).addresses).toEqual(['10.0.0.1:6379', '10.0.0.2:6379'])
    },
  )

  it('is not sure enough for a ready command', async () => {
    const memory = 'used_memory:19684568\nmaxmemory:10485760\nmaxmemory_policy:allkeys-lru\n'
    const [{ remedy }] = findingsOf(await read({ a: PRIMARY_INFO, b: REPLICA_INFO + memory }))
    expect(remedy.flatMap(({ shell }) => shell)).toEqual([
      '# slotscope cli -h 10.0.0.2 -p 6379 CONFIG SET maxmemory 29mb',
    ])
  })

  it('follows from the ids by which sentinels know each other', async () => {
    const other = SENTINEL_CONF.replace(`22 26379 ${idOf(22)}`, `21 26379 ${idOf(21)}`).replace(idOf(21), idOf(22))
    expect((await read(SENTINEL_CONF + other)).addresses).toEqual(['10.0.0.21:26379', '10.0.0.22:26379'])
  })

  it('is told for logs by their file, folder or prompt', async () => {
    const { logs } = await read({
      '10.0.0.9_7000.log': LOG,
      'a/nodes.conf': nodes(1),
      'a/redis.log.1': LOG,
      paste: `$ kubectl exec b -- redis-cli cluster nodes\n${nodes(2)}$ kubectl logs b\n${LOG}$ kubectl logs c\n${LOG}`,
    })
    expect(logs.map(({ address }) => address)).toEqual(['10.0.0.9:7000', '10.0.0.1:6379', '10.0.0.2:6379', 'c'])
  })
})

describe('two samples of one server', () => {
  it('are ordered by their own times', async () => {
    const { servers } = await read({
      'after.txt': nodes(1, 9000) + info(1, 108),
      'before.txt': nodes(1, 1000) + info(1, 100),
    })
    expect(servers).toHaveLength(1)
    expect(servers[0]!.view![0]!.pongAtMs).toBe(9000)
    expect(servers[0]!.info!.get('uptime_in_seconds')).toBe('108')
    expect(servers[0]!.earlier!.elapsedMs).toBe(8000)
  })

  it('leave nothing of its former role, and give no rate for what was sampled once', async () => {
    const { first } = await read(
      `10.0.0.4:6379> info\n${info(4)}${REPLICA_INFO}10.0.0.4:6379> info replication\n${PRIMARY_INFO}`,
    )
    expect(['role', 'master_host', 'used_memory'].map((name) => first.info!.get(name))).toEqual([
      'master',
      undefined,
      '4000',
    ])
    expect(first.earlier!.elapsedMs).toBe(0)
  })

  it('prefer the reply to nodes.conf', async () => {
    const { servers } = await read({ 'a.txt': nodes(1), 'nodes.conf': nodes(1).replace(' master ', ' master,fail ') })
    expect(servers).toEqual((await read(nodes(1))).servers)
  })
})

it("a node's view from before it failed does not show that it works", async () => {
  const after = nodes(2, 1_700_000_060_000).replace(
    'master - 0 1700000060000 1 connected',
    'master,fail - 1700000031000 1700000030000 1 disconnected',
  )
  const found = await read(nodes(1) + nodes(3) + after)
  expect(found.addresses).toEqual(['10.0.0.2:6379'])
  expect(found.said).toContain('from before a failure')
})

it('says that views were taken at different times', async () => {
  expect((await read(nodes(1, 1000) + nodes(2, 601_000))).said).toMatch(/is 600 s older than another/)
})
