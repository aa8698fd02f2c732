import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { run } from '../../tools/support/program.ts'

const PROGRAM = `import { startSandbox } from 'slotscope'
delete process.env.NODE_COMPILE_CACHE
await using sandbox = await startSandbox()
console.log(sandbox.nodes.length, process.env.NODE_COMPILE_CACHE)`
const STARTED = { code: 0, stdout: '6 undefined\n', stderr: '' }

let home: string
beforeEach(() => void (home = mkdtempSync(join(tmpdir(), 'slotscope-compiled-'))))
afterEach(() => rmSync(home, { recursive: true, force: true }))

const start = (env = {}) =>
  run(process.execPath, ['--input-type=module', '-e', PROGRAM], { env: { XDG_CACHE_HOME: home, ...env } })
const cached = () =>
  readdirSync(home, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))

it('keeps the compiled code of the nodes, and starts when that is damaged', async () => {
  expect(await start()).toMatchObject(STARTED)
  expect(cached()).not.toEqual([])
  for (const file of cached()) writeFileSync(file, 'damaged')
  expect(await start()).toMatchObject(STARTED)
})

it('keeps none if Node is told not to', async () => {
  expect(await start({ NODE_DISABLE_COMPILE_CACHE: '1' })).toMatchObject(STARTED)
  expect(cached()).toEqual([])
})

it('starts where the folder can’t be made', async () => {
  writeFileSync(join(home, 'slotscope'), '')
  expect(await start()).toMatchObject(STARTED)
})
