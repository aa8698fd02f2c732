/* The files of a project that tests with Slotscope. They are text here, because they only run where it is installed. */

/** What every test file does, whatever its runner. Its turn goes into turns.jsonl. */
const CHECKS = `
const assert = require('node:assert/strict')
const { appendFileSync } = require('node:fs')
const { setTimeout: sleep } = require('node:timers/promises')
const { threadId } = require('node:worker_threads')
const { Cluster } = require('ioredis')

const LIBRARY = "#!lua name=mine\\nredis.register_function('one', function() return 1 end)"
const SCRIPT_SHA = 'e0e1f9fabfc9d4800c877a703b823ac0578ff8db'
const KEYS = ['a', 'b', 'c']

module.exports = ({ file, sandbox, first, last, test, withFakeTimers }) => {
  let redis, turn
  const primaries = () => sandbox.nodes.filter(({ role }) => role === 'primary').map(({ port }) => port)

  async function findsItCleanAndSoilsIt() {
    assert.deepEqual(sandbox.nodes.map(({ role, status }) => role + ' ' + status), [...Array(3).fill('primary running'), ...Array(3).fill('replica running')])
    assert.deepEqual(sandbox.faults, { links: [], fullDisks: [], clocks: [] })
    for (const key of KEYS) assert.equal(await redis.get(key), null)
    await assert.rejects(redis.evalsha(SCRIPT_SHA, 1, 'a'), /NOSCRIPT/)
    await assert.rejects(redis.fcall('one', 1, 'a'), /not found/)
    for (const key of KEYS) await redis.set(key, file)
    assert.equal(await redis.eval('return 1', 1, 'a'), 1)
    for (const node of redis.nodes('master')) await node.function('LOAD', LIBRARY)
    // Time for another file to get in the way.
    await sleep(100)
    for (const key of KEYS) assert.equal(await redis.get(key), file)
    assert.equal(await redis.evalsha(SCRIPT_SHA, 1, 'a'), 1)
    assert.equal(await redis.fcall('one', 1, 'a'), 1)
  }

  first(async () => {
    await sandbox.ready()
    turn = { suite: process.env.SUITE, worker: process.pid + '/' + threadId, port: sandbox.addresses[0].port, fromMs: Date.now() }
    redis = new Cluster(sandbox.addresses).on('error', () => {})
  })
  last(async () => {
    await sleep(200)
    await redis.set('a', 'from the last hook of ' + file)
    await redis.quit()
    appendFileSync('turns.jsonl', JSON.stringify({ ...turn, toMs: Date.now() }) + '\\n')
  })

  test('finds it clean', findsItCleanAndSoilsIt)
  test('finds it clean again', findsItCleanAndSoilsIt)
  test('breaks it', async () => {
    const [killed, paused, cut] = primaries()
    await withFakeTimers(() => sandbox.cut(cut))
    await sandbox.kill(killed)
    await sandbox.pause(paused)
    assert.deepEqual(sandbox.nodes.slice(0, 3).map(({ status }) => status), ['stopped', 'paused', 'running'])
    assert.equal(sandbox.faults.links.length, 10)
    await assert.rejects(sandbox.kill(1), { code: 'NOT_FOUND' })
  })
  test('finds it whole, with the same client', findsItCleanAndSoilsIt)
}
`

const FAKE = (timers: string): string =>
  `async (run) => { ${timers}.useFakeTimers(); try { await run() } finally { ${timers}.useRealTimers() } }`

/** For each runner: how a file begins, its suite, and a file whose test never ends. */
const RUNNERS = {
  vitest: {
    ending: 'mjs',
    head: "import { afterAll, beforeAll, beforeEach, test, vi } from 'vitest'\nimport { useSandbox } from 'slotscope/testing'\nimport checks from '../checks.cjs'\nimport { writeFileSync } from 'node:fs'",
    hooks: '{ beforeAll, beforeEach, afterAll }',
    parts: `first: beforeAll, last: afterAll, test, withFakeTimers: ${FAKE('vi')}`,
  },
  jest: {
    ending: 'js',
    head: "const { useSandbox } = require('slotscope/testing')\nconst checks = require('../checks.cjs')\nconst { writeFileSync } = require('node:fs')",
    hooks: '{ beforeAll, beforeEach, afterAll }',
    parts: `first: beforeAll, last: afterAll, test, withFakeTimers: ${FAKE('jest')}`,
  },
  node: {
    ending: 'mjs',
    head: "import { after, before, beforeEach, mock, test } from 'node:test'\nimport { useSandbox } from 'slotscope/testing'\nimport checks from '../checks.cjs'\nimport { writeFileSync } from 'node:fs'",
    hooks: '{ before, beforeEach, after }',
    parts:
      'first: before, last: after, test, withFakeTimers: async (run) => { mock.timers.enable(); try { await run() } finally { mock.timers.reset() } }',
  },
}

export const FILES_OF_A_SUITE = ['one', 'two', 'three']

function filesOf(runner: keyof typeof RUNNERS): [string, string][] {
  const { ending, head, hooks, parts } = RUNNERS[runner]
  const endless = `${head}
const sandbox = useSandbox(${hooks}, { engine: process.env.ENGINE, mode: 'replication' })
test('never ends', async () => {
  await sandbox.pause(sandbox.addresses[0].port)
  writeFileSync('waiting', '')
  await new Promise((resolve) => setTimeout(resolve, 600_000))
})`
  return [
    ...FILES_OF_A_SUITE.map((file): [string, string] => [
      `${runner}/${file}.test.${ending}`,
      `${head}\nconst sandbox = useSandbox(${hooks})\nchecks({ file: '${file}', sandbox, ${parts} })`,
    ]),
    [`endless-${runner}/endless.test.${ending}`, endless],
  ]
}

const SUBTESTS = `
import assert from 'node:assert/strict'
import { after, before, beforeEach, describe, test } from 'node:test'
import { Redis } from 'ioredis'
import { useSandbox } from 'slotscope/testing'

for (const name of ['one block', 'the next block']) describe(name, () => {
  const sandbox = useSandbox({ before, beforeEach, after }, { mode: 'replication' })
  let redis
  before(() => void (redis = new Redis(sandbox.addresses[0])))
  after(() => redis.quit())
  test('keeps its keys for its subtests', async (t) => {
    assert.equal(await redis.incr('n'), 1)
    await t.test('a subtest', async () => assert.equal(await redis.incr('n'), 2))
  })
  test('skips itself', async (t) => {
    assert.equal(await redis.incr('n'), 1)
    t.skip()
  })
  test('finds it clean', async () => assert.equal(await redis.incr('n'), 1))
})
`

/**
 * Starts as many sandboxes as its argument says, and prints what the process holds before and after.
 * Timers are counted by a hook, because Node doesn't list those that are unref'ed.
 */
const IN_A_ROW = `
import { createHook } from 'node:async_hooks'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { Cluster } from 'ioredis'
import { startSandbox } from 'slotscope'

const timers = new Map()
createHook({ init: (id, type) => void (type === 'Timeout' && timers.set(id, new Error().stack)), destroy: (id) => void timers.delete(id) }).enable()

async function held() {
  await sleep(100)
  await new Promise(setImmediate)
  await new Promise(setImmediate)
  return {
    timers: [...timers.values()],
    handles: process.report.getReport().libuv.filter(({ is_active }) => is_active).map(({ type }) => type).sort(),
    workers: process.report.getReport().workers.length,
    children: readFileSync('/proc/self/task/' + process.pid + '/children', 'utf8'),
    sockets: execFileSync('ss', ['-Hlntux'], { encoding: 'utf8' }),
    files: readdirSync(process.env.SLOTSCOPE_HOME, { recursive: true }),
    descriptors: readdirSync('/proc/self/fd').length,
  }
}

const ports = new Set()
let afterTwo
for (let round = 1; round <= Number(process.argv[2]); round++) {
  const cluster = await startSandbox({ engine: round === 1 || round === 10 ? 'redis-server' : 'embedded' })
  const redis = new Cluster(cluster.addresses)
  if ((await redis.incr('round')) !== 1) throw new Error('a new sandbox had a key')
  await redis.quit()
  const [one, other, third] = cluster.addresses.map(({ port }) => port)
  ports.add(one)
  if (round % 5 === 0) await Promise.all([cluster.kill(one), cluster.pause(other)])
  if (round % 7 === 1 && round > 1) await cluster.slow(third, { delayMs: 5000 })
  await cluster.stop()
  // Node opens some descriptors for good with its first thread and its first child.
  if (round === 2) afterTwo = await held()
}
console.log(JSON.stringify({ ports: [...ports], afterTwo, afterLast: await held() }))
`

const typed = (imports: string, hooks: string): string => `${imports}
import { Cluster } from 'ioredis'
import { SandboxRefusal, type TestSandbox, useSandbox } from 'slotscope/testing'
const sandbox: TestSandbox = useSandbox(${hooks}, { masters: 4, parallel: 2 })
new Cluster(sandbox.addresses)
sandbox.slow(sandbox.nodes[0]!.port, { delayMs: 1 }).catch((failure) => failure instanceof SandboxRefusal && failure.code)
// @ts-expect-error
useSandbox(${hooks}, { keep: true })
// @ts-expect-error
sandbox.kill('7000')
`

export const PROJECT_FILES: Readonly<Record<string, string>> = {
  'package.json': JSON.stringify({
    private: true,
    jest: { cacheDirectory: '<rootDir>/node_modules/.jest', testTimeout: 100_000 },
  }),
  'checks.cjs': CHECKS,
  ...Object.fromEntries([...filesOf('vitest'), ...filesOf('jest'), ...filesOf('node')]),
  'subtests.mjs': SUBTESTS,
  'in-a-row.mjs': IN_A_ROW,
  'teardown.cjs': "module.exports = require('slotscope/testing').stopSandboxes",
  'teardown.mjs': "export { stopSandboxes as teardown } from 'slotscope/testing'",
  'with-teardown.config.mjs': "export default { test: { globalSetup: './teardown.mjs' } }",
  'typed/vitest.mts': typed(
    "import { afterAll, beforeAll, beforeEach } from 'vitest'",
    '{ beforeAll, beforeEach, afterAll }',
  ),
  'typed/jest.cts': typed(
    "import { afterAll, beforeAll, beforeEach } from '@jest/globals'",
    '{ beforeAll, beforeEach, afterAll }',
  ),
  'typed/node.mts': typed("import { after, before, beforeEach } from 'node:test'", '{ before, beforeEach, after }'),
}
