import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { lockFile } from '../../../../src-main/engine/ports/socket-lock.ts'
import { start, tellSkipped } from '../../../tools/support/program.ts'
import { until } from '../../../tools/support/until.ts'

const MODULE = pathToFileURL(join(import.meta.dirname, '../../../../src-main/engine/ports/socket-lock.ts')).href
const mayHaveNetworks = spawnSync('unshare', ['--net', 'true']).status === 0
if (!mayHaveNetworks) tellSkipped('network namespaces', 'locks between containers')

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-lock-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** A program that locks the file and says whether it got it, then waits. */
function other(path: string, ...before: readonly string[]): ReturnType<typeof start> {
  const program = `import { lockFile } from '${MODULE}'
    console.log((await lockFile(${JSON.stringify(path)})) === undefined ? 'refused' : 'locked')
    setInterval(() => undefined, 1000)`
  const [command, ...args] = [...before, process.execPath, '--input-type=module', '-e', program]
  return start(command!, args)
}

describe('the lock of a file', () => {
  it('is held by one at a time, and given back once', async () => {
    const path = join(folder, 'nodes.conf')
    const unlock = await lockFile(path)
    expect(unlock).toBeDefined()
    expect(await lockFile(path)).toBeUndefined()
    expect(await lockFile(join(folder, 'other.conf'))).toBeDefined()
    unlock!()
    unlock!()
    expect(await lockFile(path)).toBeDefined()
  })

  it('goes with a process that was killed, and leaves nothing behind once it is given back', async () => {
    const path = join(folder, 'nodes.conf')
    const holder = other(path)
    await until('it is locked', () => holder.output().includes('locked'))
    expect(await lockFile(path)).toBeUndefined()
    await holder.stop('SIGKILL')
    const unlock = await lockFile(path)
    expect(unlock).toBeDefined()
    unlock!()
    await until('the folder is empty', () => readdirSync(folder).length === 0)
  })

  it('is taken by one of many that find it left behind', async () => {
    const path = join(folder, 'nodes.conf')
    const holder = other(path)
    await until('it is locked', () => holder.output().includes('locked'))
    await holder.stop('SIGKILL')
    const locks = await Promise.all(Array.from({ length: 20 }, () => lockFile(path)))
    expect(locks.filter((unlock) => unlock !== undefined)).toHaveLength(1)
  })

  it('has a place in folders with long names in any script', async () => {
    const deep = join(folder, 'données'.repeat(20), '数据'.repeat(20))
    mkdirSync(deep, { recursive: true })
    const path = Buffer.from(join(deep, 'nodes.conf')).latin1Slice()
    expect(await lockFile(path)).toBeDefined()
    expect(await lockFile(path)).toBeUndefined()
  })

  it.skipIf(!mayHaveNetworks)(
    'holds between containers that share a folder, each with a network of its own',
    async () => {
      const path = join(folder, 'nodes.conf')
      await lockFile(path)
      const stranger = other(path, 'unshare', '--net')
      await until('it has tried', () => stranger.output().length > 0)
      expect(stranger.output()).toContain('refused')
      await stranger.stop('SIGKILL')
    },
  )

  it.skipIf(!mayHaveNetworks)(
    'does not hold between containers that share a network, each with a folder of its own at the same place',
    async () => {
      const path = join(folder, 'data', 'nodes.conf')
      mkdirSync(join(folder, 'data'))
      await lockFile(path)
      const stranger = other(
        path,
        'unshare',
        '--mount',
        'sh',
        '-c',
        `mount -t tmpfs none '${join(folder, 'data')}' && exec "$@"`,
        'sh',
      )
      await until('it has tried', () => stranger.output().length > 0)
      expect(stranger.output()).toContain('locked')
      await stranger.stop('SIGKILL')
    },
  )
})
