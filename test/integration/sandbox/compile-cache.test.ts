import { chownSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { builtSlotscope, run } from '../../tools/support/program.ts'

// The library is loaded before the cache is enabled, so what the folder gets is from the nodes' thread.
const PROGRAM = `import { enableCompileCache } from 'node:module'
import { startSandbox } from 'slotscope'
enableCompileCache(process.argv[1])
await using sandbox = await startSandbox()
console.log(sandbox.nodes.length)`

it('the nodes of a sandbox use the compile cache of their process', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-compiled-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const node = [process.execPath, '--input-type=module', '-e', PROGRAM, folder]
  expect(await run('env', ['-u', 'NODE_COMPILE_CACHE', ...node])).toMatchObject({ code: 0, stdout: '6\n' })
  const sizes = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
    (name) => statSync(join(folder, name)).size,
  )
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeGreaterThan(300_000)
})

it.skipIf(process.getuid?.() !== 0).each([
  { whose: 'its own', uid: 0, kept: ['slotscope'] },
  { whose: "another user's", uid: 65_534, kept: [] },
])('a command keeps $kept in $whose cache folder', async ({ uid, kept }) => {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-compiled-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  chownSync(folder, uid, uid)
  const settings = ['-u', 'NODE_COMPILE_CACHE', `XDG_CACHE_HOME=${folder}`]
  const { code } = await run('env', [...settings, process.execPath, builtSlotscope(), '--version'])
  expect([code, readdirSync(folder)]).toEqual([0, kept])
})
