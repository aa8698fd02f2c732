import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ownMark } from '../../../src-main/shared/system/living-process.ts'
import { takeLockFile } from '../../../src-main/shared/system/lock-file.ts'
import { SANDBOX_MODES, type SandboxModeName } from '../../../src-main/sandbox/modes/modes.ts'
import { Sandbox } from '../../../src-main/sandbox/sandbox.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { ask } from './ask.ts'

let folder: string
let sandbox: Sandbox

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-kept-'))
})

afterEach(async () => {
  await sandbox.stop()
  rmSync(folder, { recursive: true, force: true })
})

/** Slot 3300, which the first primary of a cluster serves. */
const KEY = 'b'
/** Empty nodes take no keys until they are a cluster. */
const MODES = (Object.keys(SANDBOX_MODES) as SandboxModeName[]).filter((mode) => mode !== 'empty')

describe.each(['embedded', 'redis-server'] as const)('kept data of %s nodes', (engine) => {
  const isAbsent = engine === 'redis-server' && isMissing(engine, 'sandboxes of real servers')

  // A killed primary that came back empty would make its replicas empty, too.
  it.skipIf(isAbsent).each(MODES)(
    'are all there again when a primary was killed before the sandbox stopped: %s',
    { timeout: 90_000 },
    async (mode) => {
      sandbox = new Sandbox({ folder, name: 'lab', mode, engine, keep: true, port: await freePortRow(6) })
      const [primary] = (await sandbox.start()).nodes
      expect(await ask(primary!.port, 'SET', KEY, 'precious')).toBe('OK')
      await sandbox.kill(primary!.port)
      await sandbox.stop()
      sandbox = new Sandbox({ folder, name: 'lab' })
      await sandbox.start()
      await until('the key is back', async () => (await ask(primary!.port, 'GET', KEY)) === 'precious', 10_000)
    },
  )
})

it(
  'kept data of a sandbox that ends while the next one of its name starts are found',
  { timeout: 60_000 },
  async () => {
    sandbox = new Sandbox({ folder, name: 'lab', replicas: 0, keep: true, port: await freePortRow(3) })
    const [first] = (await sandbox.start()).nodes
    expect(await ask(first!.port, 'SET', KEY, 'precious')).toBe('OK')
    await sandbox.stop()
    const lock = join(folder, 'lab', 'lock.json')
    expect(takeLockFile(lock, ownMark())).toBeUndefined()
    sandbox = new Sandbox({ folder, name: 'lab' })
    const started = sandbox.start()
    rmSync(lock)
    await started
    expect(await ask(first!.port, 'GET', KEY)).toBe('precious')
  },
)

it.skipIf(isMissing('redis-server', 'sandboxes of real servers'))(
  'data of earlier versions, which are snapshots, are read as before',
  { timeout: 60_000 },
  async () => {
    sandbox = new Sandbox({
      folder,
      name: 'lab',
      engine: 'redis-server',
      replicas: 0,
      keep: true,
      port: await freePortRow(3),
    })
    const [first] = (await sandbox.start()).nodes
    expect(await ask(first!.port, 'SET', KEY, 'old')).toBe('OK')
    await sandbox.stop()
    // Such a folder has no append-only files, and its description does not speak of them.
    const description = join(folder, 'lab', 'sandbox.json')
    const { name, engine, masters, replicas, ports, keep } = JSON.parse(readFileSync(description, 'utf8')) as Record<
      string,
      unknown
    >
    writeFileSync(description, JSON.stringify({ name, engine, masters, replicas, ports, keep }))
    for (const port of ports as number[])
      rmSync(join(folder, 'lab', `node-${port}`, 'appendonlydir'), { recursive: true })
    sandbox = new Sandbox({ folder, name: 'lab' })
    await sandbox.start()
    expect(await ask(first!.port, 'GET', KEY)).toBe('old')
  },
)
