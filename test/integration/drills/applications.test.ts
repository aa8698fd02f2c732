import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { english } from '../../../src-main/shared/message.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing, run, slotscope } from '../../tools/support/program.ts'
import { installedProgram, isKindMissing, serverProgram } from '../../tools/support/server-kinds.ts'
import { IS_FULL } from '../../tools/support/tier.ts'

const APPLICATIONS = join(import.meta.dirname, '../../tools/fixtures/applications')
const GO_PACKAGES = '/usr/share/gocode'
const PYTHON = installedProgram('python')
const LIMIT_MS = 150_000

describe.skipIf(isKindMissing('redis-8.8', 'drills against applications'))('a drill', { timeout: LIMIT_MS }, () => {
  let folder: string

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'slotscope-applications-'))
    symlinkSync(serverProgram('redis-8.8'), join(folder, 'redis-server'))
  })
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  async function drill(...args: string[]) {
    const env = { SLOTSCOPE_HOME: folder, PATH: `${folder}:${process.env.PATH}` }
    const junit = join(folder, 'result.xml')
    const { code, stdout, stderr } = await slotscope(['drill', 'run', '--json', '--junit', junit, ...args], {
      env,
      timeoutMs: LIMIT_MS,
    })
    const { application } = JSON.parse(stdout).report
    const missed = application.checks.filter(({ status }) => status === 'missed')
    return { code, stderr, application, missed, xml: readFileSync(junit, 'utf8') }
  }

  async function goProgram(): Promise<string[]> {
    const env = { GO111MODULE: 'off', GOPATH: GO_PACKAGES, GOCACHE: join(folder, 'cache'), CGO_ENABLED: '0' }
    const built = await run('go', ['build', '-o', join(folder, 'redisc'), join(APPLICATIONS, 'redisc.go')], {
      env,
      timeoutMs: LIMIT_MS,
    })
    expect(built).toMatchObject({ code: 0 })
    return [join(folder, 'redisc')]
  }

  const CLIENTS = [
    ['ioredis', () => [process.execPath, join(APPLICATIONS, 'ioredis.js')], 'maxRedirections'],
    [
      'node-redis',
      () => [process.execPath, join(APPLICATIONS, 'node-redis.js')],
      'topologyRefreshOnReconnectionAttemptStrategy',
    ],
    ['redis-py', () => [PYTHON, join(APPLICATIONS, 'redis-py.py')], 'Retry('],
    ['redisc', goProgram, ''],
  ]
  const hasAll =
    IS_FULL &&
    !isMissing(PYTHON, 'redis-py (test/tools/support/python-client.sh)') &&
    !isMissing(GO_PACKAGES, 'a client in Go')

  describe.each(hasAll ? ['embedded', 'redis-server'] : ['embedded'])('on %s', (engine) => {
    const cases = (hasAll ? CLIENTS : CLIENTS.slice(0, 1)).flatMap((client) =>
      ['good', 'bad'].map((how) => [how, ...client]),
    )

    it.each(cases)('judges a %s configuration of %s, and counts what it logs', async (how, _, commandOf, setting) => {
      const { code, stderr, application, missed, xml } = await drill(
        'lose-a-primary',
        '--engine',
        engine,
        '--error-text',
        'ERROR',
        '--',
        ...(await commandOf()),
        how,
      )
      expect([code, missed.length > 0, xml.includes('<failure')], JSON.stringify(missed)).toEqual(
        how === 'good' ? [0, false, false] : [1, true, true],
      )
      if (how === 'bad') expect(missed.map((check) => check.setting).join()).toContain(setting)
      const writes = [...stderr.matchAll(/^acknowledged (\w) (\d+)$/gm)]
      // A reply that was on its way when the application ended has not been logged.
      expect(application.counts.writesAcknowledged - writes.length).toBeOneOf([0, 1, 2, 3])
      expect(application.counts.errorLines).toBe(stderr.match(/^ERROR/gm)?.length ?? 0)
      const timesMs = writes.filter(([, key]) => key === 'b').map(([, , atMs]) => Number(atMs))
      const loggedStallMs = Math.max(...timesMs.slice(1).map((atMs, at) => atMs - timesMs[at]))
      const stallMs = parseInt(english(application.checks.find(({ text }) => english(text).includes('stall')).result))
      expect(Math.abs(stallMs - loggedStallMs) / loggedStallMs).toBeLessThan(0.2)
    })
  })

  it.each([
    ['before the faults', 'exit 3', 'ended with exit code 3 before the first fault'],
    ['during them', '"$0" "$1" good & sleep 4; exit 0', 'ended with exit code 0'],
  ])('fails an application that ends %s', async (_, script, reason) => {
    const { code, xml } = await drill(
      'lose-a-primary',
      '--',
      'sh',
      '-c',
      script,
      process.execPath,
      join(APPLICATIONS, 'ioredis.js'),
    )
    expect([code, xml]).toEqual([1, expect.stringMatching(/<(failure|error) message="[^"]*ended with exit code/)])
    expect(xml).toContain(reason.split(' before')[0])
  })

  it('takes its limits from the file, waits for the health URL, and notices a client that never learns and connects for each command', async () => {
    const [port] = await freePorts(1)
    const file = join(folder, 'drill.yaml')
    writeFileSync(
      file,
      'title: "<A> & \\"B\\""\napplication: { connectionsPerSecond: 5, staleRedirects: 2 }\nsteps: [{ do: failover, node: A1 }]\n',
    )
    const script = `const { Redis } = require('ioredis')
      const ask = async (port) => {
        const client = new Redis({ port, lazyConnect: true })
        return client.incr('b').catch((error) => ask(Number(error.message.split(':').at(-1)))).finally(() => client.disconnect())
      }
      setInterval(() => ask(Number(new URL(process.env.REDIS_URL).port)), 50)
      require('node:http').createServer((_, response) => response.end()).listen(${port}, '127.0.0.1')`
    const { code, application, missed, xml } = await drill(
      file,
      '--health',
      `http://127.0.0.1:${port}/`,
      '--',
      process.execPath,
      '-e',
      script,
    )
    expect([code, missed.map(({ text }) => english(text))]).toEqual([
      1,
      [expect.stringContaining('slot table'), expect.stringContaining('5 connections')],
    ])
    expect(application.checks.map(({ text }) => english(text))).toContain('Its health URL answers at the end')
    expect(xml).toContain('name="&#60;A&#62; &#38; &#34;B&#34; (embedded)"')
  })

  it.each([
    [
      'logs its error only when it is ended',
      "use('b'); process.on('SIGTERM', () => process.stdout.write('ERROR late', () => process.exit()))",
      'Errors: at most 0',
    ],
    ['only reads after its writer has died', "use('b', 'get'); setTimeout(clearInterval, 500, use('b'))", 'Stays up'],
    ['has all its writes refused', "use('b', 'get'); use('b', 'incrby', 'x')", 'Stays up'],
    ['uses only a shard that is not hit', "use('a')", 'each shard that a fault hits'],
  ])('fails an application that %s', async (_, work, expected) => {
    const file = join(folder, 'blip.yaml')
    writeFileSync(
      file,
      'title: Blip\napplication: { recovery: 2s }\nsteps: [{ do: pause, nodes: A }, { do: resume, nodes: A }]\n',
    )
    const script = `const cluster = new (require('ioredis').Cluster)([process.env.REDIS_URL])
      const use = (key, name = 'incr', ...args) => setInterval(() => cluster[name](key, ...args).catch(() => undefined), 50)
      ${work}`
    const { code, missed } = await drill(file, '--error-text', 'ERROR', '--', process.execPath, '-e', script)
    expect([code, missed.map(({ text }) => english(text))]).toEqual([1, [expect.stringContaining(expected)]])
  })

  it.each([
    [['--junit', './lose-a-primary'], 2, 'would overwrite'],
    [['--health', 'http://127.0.0.1:1/'], 2, 'need a command'],
    [['--health', 'file:///x', '--', 'true'], 1, 'begins with http'],
    [['--', 'no-such-program'], 1, 'cannot run no-such-program'],
  ])('refuses %j', async (args, code, reason) => {
    const result = await slotscope(['drill', 'run', 'lose-a-primary', ...args], { env: { SLOTSCOPE_HOME: folder } })
    expect(result).toMatchObject({ code, stderr: expect.stringContaining(reason) })
  })
})
