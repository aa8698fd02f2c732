import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Sandbox } from '../../../src-main/sandbox/sandbox.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { ask } from './ask.ts'

/** For a busy machine. */
const LONG_TIMEOUT_MS = 30_000
let folder: string
let sandbox: Sandbox

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-empty-'))
})

afterEach(async () => {
  await sandbox.stop()
  rmSync(folder, { recursive: true, force: true })
})

const standing = (): string[] =>
  sandbox.snapshot.nodes.map(({ membership, role }) => (membership === 'member' ? role : membership))

describe.each(['embedded', 'redis-server'] as const)('a sandbox of empty nodes (%s)', (engine) => {
  it.skipIf(engine !== 'embedded' && isMissing(engine, 'a sandbox of empty nodes'))(
    'keeps what is half built, and becomes a cluster like any other',
    { timeout: 180_000 },
    async () => {
      const port = await freePortRow(8)
      const start = () =>
        (sandbox = new Sandbox({ name: 'by-hand', mode: 'empty', engine, port, folder, keep: true })).start()
      const { nodes } = await start()
      expect(nodes).toHaveLength(6)
      for (const node of nodes)
        expect(await ask(node.port, 'CLUSTER', 'INFO')).toMatch(/slots_assigned:0\r.*known_nodes:1\r/s)

      await ask(port, 'CLUSTER', 'ADDSLOTSRANGE', '0', '8000')
      await sandbox.stop()
      expect(await start()).toMatchObject({ mode: 'empty', nodes })

      for (const other of [port + 1, port + 2]) await ask(port, 'CLUSTER', 'MEET', '127.0.0.1', String(other))
      await ask(port + 1, 'CLUSTER', 'ADDSLOTSRANGE', '8001', '16383')
      await until(
        'the third node knows the first',
        async () => (await ask(port + 2, 'CLUSTER', 'REPLICATE', nodes[0]!.nodeId)) === 'OK',
        LONG_TIMEOUT_MS,
      )
      await expect
        .poll(standing, { timeout: LONG_TIMEOUT_MS })
        .toEqual(['primary', 'primary', 'replica', 'waiting', 'waiting', 'waiting'])
      expect(sandbox.snapshot.mode).toBe('cluster')
      expect(await sandbox.addNodes()).toHaveLength(1)
      await until('it takes a key', async () => (await ask(port, 'SET', 'b', 'kept')) === 'OK', LONG_TIMEOUT_MS)

      await sandbox.stop()
      expect((await start()).mode).toBe('cluster')
      expect(standing()).toEqual(['primary', 'primary', 'replica'])
      expect(await ask(port, 'GET', 'b')).toBe('kept')
    },
  )
})
