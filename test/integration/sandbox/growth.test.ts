import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster } from 'ioredis'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { NodeAddress } from '../../../src-main/shared/address.ts'
import { type RunningSandbox, type SandboxNode, startSandbox } from '../../../src-main/library.ts'
import { makeChange, type WantedChange } from '../../../src-main/trib/api.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { ask } from './ask.ts'

const HOST = '127.0.0.1'
const KEYS = 300
/** For a busy machine. */
const LONG_TIMEOUT_MS = 30_000
let folder: string
let sandbox: RunningSandbox

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-growth-'))
})

afterEach(async () => {
  await sandbox.stop()
  rmSync(folder, { recursive: true, force: true })
})

const nodeAt = (port: number): SandboxNode | undefined => sandbox.nodes.find((node) => node.port === port)

async function change(wanted: WantedChange): Promise<void> {
  const seed: NodeAddress = sandbox.nodes.find(
    ({ membership, status }) => membership === 'member' && status === 'running',
  )!
  await makeChange(wanted, {
    seed,
    journalFolder: join(folder, 'journals'),
    onEvent: () => undefined,
    confirm: () => Promise.resolve(true),
  })
}

async function withClient<T>(act: (client: Cluster) => Promise<T>): Promise<T> {
  const client = new Cluster(
    sandbox.nodes.filter(({ status }) => status === 'running').map(({ host, port }) => ({ host, port })),
  )
  try {
    return await act(client)
  } finally {
    client.disconnect()
  }
}

const fill = (): Promise<unknown> =>
  withClient((client) => Promise.all(Array.from({ length: KEYS }, (_, i) => client.set(`key:${i}`, `value-${i}`))))
const lostKeys = (): Promise<(string | null)[]> =>
  withClient(async (client) =>
    (await Promise.all(Array.from({ length: KEYS }, (_, i) => client.get(`key:${i}`)))).filter(
      (value, i) => value !== `value-${i}`,
    ),
  )

describe.each(['embedded', 'redis-server'] as const)('a sandbox of %s nodes', (engine) => {
  const isAbsent = engine === 'redis-server' && isMissing(engine, 'sandboxes of real servers')

  it.skipIf(isAbsent)(
    'grows by nodes of its own, shrinks, fails over, and starts again whole',
    { timeout: 240_000 },
    async () => {
      const first = await freePortRow(6)
      sandbox = await startSandbox({
        folder,
        name: 'lab',
        engine,
        replicas: 0,
        keep: true,
        nodeTimeoutMs: 2000,
        port: first,
      })
      await fill()
      const added = await sandbox.addNodes(3)
      const [primary, ...replicas] = added.map(({ port }) => port) as [number, number, number]
      expect(added.every(({ host, port }) => host === HOST && port > first + 2)).toBe(true)
      expect(nodeAt(primary)).toMatchObject({
        membership: 'waiting',
        status: 'running',
        nodeId: await ask(primary, 'CLUSTER', 'MYID'),
      })
      expect(sandbox.addresses).toHaveLength(3)
      await change({ kind: 'grow', nodes: added, replicas: 2 })
      await until(
        'the list shows who joined',
        () => replicas.every((port) => nodeAt(port)?.role === 'replica') && sandbox.addresses.length === 6,
        LONG_TIMEOUT_MS,
      )
      await expect(sandbox.removeNode(primary)).rejects.toMatchObject({
        code: 'UNSUPPORTED',
        message: expect.stringContaining('is a member'),
      })

      await change({ kind: 'shrink', nodeIds: [`${HOST}:${first}`] })
      await until('a shard has left', () => nodeAt(first)?.membership === 'left', LONG_TIMEOUT_MS)
      await sandbox.removeNode(first)
      expect(existsSync(join(folder, 'lab', `node-${first}`))).toBe(false)
      // Its data is a copy of the primary's.
      const [successor, leaving] = replicas
      await change({ kind: 'del-node', nodeId: `${HOST}:${leaving}`, shutdown: true })
      await until(
        'a replica has ended',
        () => nodeAt(leaving)?.membership === 'left' && nodeAt(leaving)?.status === 'stopped',
        LONG_TIMEOUT_MS,
      )

      await sandbox.kill(primary)
      await until(
        'the other replica has taken over',
        () => nodeAt(successor)?.role === 'primary' && nodeAt(primary)?.role === 'replica',
        LONG_TIMEOUT_MS,
      )
      await startAgain()
      expect(sandbox.nodes.map(({ port }) => port)).toEqual([first + 1, first + 2, primary, successor])
      await until(
        'the roles are as they were',
        () => nodeAt(successor)?.role === 'primary' && nodeAt(primary)?.role === 'replica',
        LONG_TIMEOUT_MS,
      )
      expect(await lostKeys()).toEqual([])
    },
  )
})

async function startAgain(): Promise<void> {
  await sandbox.stop()
  sandbox = await startSandbox({ folder, name: 'lab' })
}
