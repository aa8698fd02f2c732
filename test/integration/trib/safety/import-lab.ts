import { onTestFinished } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { threePrimaries } from './filled-cluster.ts'

export const numberIn = async (node: TestNode, field: string): Promise<number> =>
  Number(new RegExp(`^${field}:(\\d+)`, 'm').exec(await node.text('info', 'all'))![1])
export const fill = (
  node: TestNode,
  names: readonly string[],
  value: string,
  ...options: (string | number)[]
): Promise<unknown> => Promise.all(names.map((name) => node.call('set', name, value, ...options)))
export const noise = (sizeBytes: number): string =>
  Array.from({ length: sizeBytes / 8 }, (_, i) =>
    Math.imul(i + 1, 2_654_435_761)
      .toString(36)
      .padStart(8, 'x'),
  ).join('')

export async function leaveRoom(node: TestNode, roomBytes: number, policy = 'allkeys-lru'): Promise<void> {
  // A client's buffers shrink within seconds, and would then count as room.
  await until('buffers have shrunk', async () => (await numberIn(node, 'mem_clients_normal')) < 300_000, 20_000)
  await node.call(
    'config',
    'set',
    'maxmemory-policy',
    policy,
    'maxmemory',
    (await numberIn(node, 'used_memory')) + roomBytes,
  )
}

export async function withServer(spare = 0, extra: readonly string[] = []) {
  const { cluster } = await threePrimaries('redis-7.4', spare, extra)
  const server = await startNode('redis-7.4', (await freePorts(1))[0]!, ['--save', '', '--enable-debug-command', 'yes'])
  onTestFinished(() => server.stop())
  const from = ['import', cluster.address(0), '--from', `127.0.0.1:${server.port}`]
  return {
    cluster,
    server,
    from,
    live: (...options: string[]) => new ImportProcess([...from, '--live', ...options], cluster.journalFolder),
  }
}
