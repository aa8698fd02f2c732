import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { builtSlotscope, isMissing, run, slotscope } from '../../tools/support/program.ts'
import { IS_FULL } from '../../tools/support/tier.ts'

const ROOT = join(import.meta.dirname, '../../..')
const GUIDE = readFileSync(join(ROOT, 'docs/reference/any-language.md'), 'utf8')
const GO_PACKAGES = '/usr/share/gocode'
const SLOW = { timeout: 180_000 }

let folder: string
let env: Record<string, string>

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-runners-'))
  symlinkSync(builtSlotscope(), join(folder, 'slotscope'))
  env = { SLOTSCOPE_HOME: join(folder, 'home'), PATH: `${folder}:${dirname(process.execPath)}:${process.env.PATH}` }
})
afterEach(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))

/** Writes the guide's example that begins with this name. */
function example(name: string): string {
  writeFileSync(
    join(folder, name),
    GUIDE.split(/^```.*\n/m).find((block) => block.split('\n')[0].endsWith(` ${name}`)),
  )
  return join(folder, name)
}

it.skipIf(isMissing('/usr/lib/python3/dist-packages/pytest', 'the example for pytest'))(
  'the guide’s example passes with pytest',
  SLOW,
  async () => {
    const words = ['/usr/bin/python3', '-m', 'pytest', '-q', example('test_visits.py')]
    const { code, stdout } = await slotscope(['sandbox', 'run', '--node-timeout', '1000', '--', ...words], {
      env,
      timeoutMs: SLOW.timeout,
    })
    expect([code, stdout]).toEqual([0, expect.stringContaining('1 passed')])
  },
)

it.skipIf(!IS_FULL || isMissing(`${GO_PACKAGES}/src/github.com/mna/redisc`, 'the example for Go'))(
  'the guide’s example passes with go test',
  SLOW,
  async () => {
    const goEnv = { ...env, GO111MODULE: 'off', GOPATH: GO_PACKAGES, GOCACHE: join(folder, 'cache'), CGO_ENABLED: '0' }
    const words = ['go', 'test', '-count=1', example('visits_test.go')]
    const { code, stdout, stderr } = await slotscope(['sandbox', 'run', '--', ...words], {
      env: goEnv,
      timeoutMs: SLOW.timeout,
    })
    expect([code, stdout + stderr]).toEqual([0, expect.stringMatching(/^ok/)])
  },
)

it('useSandbox() works in several files of mocha, whatever its timeout', SLOW, async () => {
  mkdirSync(join(folder, 'node_modules'))
  for (const [name, path] of [
    ['slotscope', ROOT],
    ['ioredis', join(ROOT, 'node_modules/ioredis')],
  ])
    symlinkSync(path, join(folder, 'node_modules', name))
  const files = ['a.cjs', 'b.cjs'].map((name) => join(folder, name))
  const text = `describe('visits', () => {
    const sandbox = require('slotscope/testing').useSandbox({ before, beforeEach, after })
    for (const name of ['first', 'second'])
      it(name, async () => {
        const redis = new (require('ioredis').Cluster)(sandbox.addresses)
        require('node:assert').equal(await redis.incr('visits').finally(() => redis.disconnect()), 1)
      }).timeout(30000)
  })`
  for (const file of files) writeFileSync(file, text)
  const mocha = [join(ROOT, 'node_modules/mocha/bin/mocha.js'), '--timeout', '20', ...files]
  const { code, stdout } = await run(process.execPath, mocha, { env, timeoutMs: SLOW.timeout })
  expect([code, stdout]).toEqual([0, expect.stringContaining('4 passing')])
})
