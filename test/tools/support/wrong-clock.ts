import { onTestFinished, vi } from 'vitest'
import { freePorts } from './free-ports.ts'
import { startNode, type TestNode } from './redis-nodes.ts'
import type { ServerKind } from './server-kinds.ts'

export const FAKETIME = `/usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu/faketime/libfaketime.so.1`

export async function startWithClock(
  offset: string,
  kind: ServerKind = 'redis-8.8',
  args?: readonly string[],
): Promise<TestNode> {
  const [port] = await freePorts(1)
  for (const [name, value] of Object.entries({ LD_PRELOAD: FAKETIME, FAKETIME: offset, DONT_FAKE_MONOTONIC: '1' }))
    vi.stubEnv(name, value)
  const starting = startNode(kind, port!, args)
  vi.unstubAllEnvs()
  const node = await starting
  onTestFinished(() => node.stop())
  return node
}
