import { onTestFinished } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import type { ProxyMode } from '../../../src-main/proxy/report/report-data.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { type RunningProxy, startProxy } from '../../tools/support/running-proxy.ts'
import { RawClient } from './raw-client.ts'

export const MODES = ['single', 'recording'] as const

/** Ends with the test. */
export async function proxyFor(
  mode: ProxyMode,
  args: readonly string[],
  env: Record<string, string> = {},
): Promise<RunningProxy> {
  const proxy = await startProxy([...(mode === 'single' ? ['--single'] : []), ...args], env)
  onTestFinished(async () => void (await proxy.process.stop()))
  return proxy
}

/** Ends with the test. */
export function clientAt(port: number): RawClient {
  const client = new RawClient(port)
  onTestFinished(() => client.close())
  return client
}

/** Where a client that knows clusters would connect for this node. A single endpoint has one port for all. */
export function portFor({ port, process }: RunningProxy, node: TestNode): number {
  const ready = JSON.parse(process.output().split('\n')[0]!) as {
    nodePorts: { node: { port: number }; port: number }[]
  }
  return ready.nodePorts.find((each) => each.node.port === node.port)?.port ?? port
}

/** A pipeline that keeps the node of the key a busy for seconds, or until {@link hurry} is called with that node. */
export const SLOW_SCRIPTS = Array.from({ length: 600 }, () => [
  'EVAL',
  'if redis.call("EXISTS", KEYS[1]) == 0 then for n = 1, 2e6 do end end',
  '1',
  '{a}hurry',
])

export async function hurry(node: TestNode): Promise<void> {
  await node.call('set', '{a}hurry', 1)
}

/** The port that CLUSTER NODES names as the owner of a key's slot. */
export function ownerPortIn(table: string, key: string): number | undefined {
  const slot = keySlot(key)
  const owns = (line: string): boolean =>
    [...line.matchAll(/ (\d+)-(\d+)/g)].some(([, first, last]) => Number(first) <= slot && slot <= Number(last))
  const port = /:(\d+)@/.exec(table.split('\n').find(owns) ?? '')?.[1]
  return port === undefined ? undefined : Number(port)
}
