import { onTestFinished } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { rangesHave } from '../../../src-main/shared/slots.ts'
import { allocateSlots } from '../../../src-main/shared/slots.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { startNode, type ServerKind, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { foundAsPlanned } from '../trib/found-cluster.ts'

export interface HostedNode extends TestNode {
  readonly host: string
  readonly address: string
}

export const KEYS = Array.from({ length: 60 }, (_, index) => `key:${index}`)

/** Only Linux has all of 127.0.0.0/8. */
export function cannotPlace(kind: ServerKind): boolean {
  return process.platform !== 'linux' || isKindMissing(kind, 'clusters on several hosts')
}

/**
 * A cluster with KEYS, each its own value. It ends with the test.
 * @param layout a word for each shard and a digit for each node, the primary first: 2 is the host 127.0.0.2
 */
export async function placedCluster(
  kind: ServerKind,
  layout: string,
  settings: Record<string, string | number> = {},
): Promise<HostedNode[][]> {
  const words = layout.split(' ')
  const ports = await freePorts(words.join('').length)
  const shards = await Promise.all(
    words.map((word) =>
      Promise.all([...word].map((digit) => startOn(`127.0.0.${digit}`, ports.shift()!, kind, settings))),
    ),
  )
  const ranges = allocateSlots(shards.length)
  await foundAsPlanned(shards.flat(), (founders) => {
    const founder = (node: TestNode) => founders.find((one) => one.node === node)!
    return {
      primaries: shards.map(([primary], index) => ({ node: founder(primary), range: ranges[index] })),
      replicas: shards.flatMap(([primary, ...replicas]) =>
        replicas.map((replica) => ({ replica: founder(replica), primary: founder(primary) })),
      ),
    }
  })
  for (const [index, [primary, ...replicas]] of shards.entries()) {
    const keys = KEYS.filter((key) => rangesHave([ranges[index]], keySlot(key)))
    await until('the keys are written', () => Promise.all(keys.map((key) => primary.call('set', key, key))))
    for (const replica of replicas)
      await until('the replica has them', async () => (await replica.call('dbsize')) === keys.length)
  }
  for (const node of shards.flat())
    await until(
      'all are known by their hosts',
      async () => !(await node.text('cluster', 'nodes')).includes(' 127.0.0.1:'),
    )
  return shards
}

async function startOn(host: string, port: number, kind: ServerKind, settings: object): Promise<HostedNode> {
  const all = {
    'cluster-enabled': 'yes',
    'cluster-node-timeout': 2000,
    'cluster-announce-ip': host,
    'replica-announce-ip': host,
    'repl-diskless-sync-delay': 0,
    save: '',
    ...settings,
  }
  const options = Object.entries(all).flatMap(([name, value]) => [
    `--${name}`,
    String(value).replace('<port>', String(port)).replace('<host>', host),
  ])
  const node = await startNode(kind, port, ['--bind', '127.0.0.1', host, ...options])
  onTestFinished(() => node.stop('SIGKILL'))
  return { ...node, host, address: `${host}:${port}` }
}

/** The keys that one of the nodes reads with the right value, and writes. */
export function servedKeys(nodes: readonly TestNode[]): Promise<string[]> {
  return keysWhere(
    nodes,
    async (node, key) => (await node.call('get', key)) === key && (await node.call('set', key, key)) === 'OK',
  )
}

/** The keys of which one of the nodes has a copy. */
export function heldKeys(nodes: readonly TestNode[]): Promise<string[]> {
  return keysWhere(nodes, async (node, key) => (await node.text('keys', key)) === key)
}

async function keysWhere(nodes: readonly TestNode[], holds: (node: TestNode, key: string) => Promise<boolean>) {
  const answers = await Promise.all(KEYS.map((key) => Promise.allSettled(nodes.map((node) => holds(node, key)))))
  return KEYS.filter((_, index) => answers[index].some((one) => one.status === 'fulfilled' && one.value))
}

/** kill -9. @returns the other nodes, once each has noticed */
export async function crash(nodes: readonly HostedNode[], isHit: (node: HostedNode) => boolean): Promise<HostedNode[]> {
  const [hit, survivors] = [nodes.filter(isHit), nodes.filter((node) => !isHit(node))]
  await Promise.all(hit.map((node) => node.crash()))
  for (const node of survivors)
    await until(`${node.address} has noticed`, async () => {
      const view = await node.text('cluster', 'nodes')
      return hit.every(({ port }) => new RegExp(`:${port}@\\S+ \\S*,fail\\b`).test(view))
    })
  return survivors
}
