import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { junitXml } from '../../../src-main/drills/junit.ts'
import { english } from '../../../src-main/shared/message.ts'
import { tagOf } from '../../../src-main/trib/slot-tag.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing, run, slotscope } from '../../tools/support/program.ts'
import { installedProgram, isKindMissing, serverProgram } from '../../tools/support/server-kinds.ts'
import { IS_FULL } from '../../tools/support/tier.ts'

const APPLICATIONS = join(import.meta.dirname, '../../tools/fixtures/applications')
const KEY_SLOT = join(import.meta.dirname, '../../../src-main/shared/key-slot.ts')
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
      'title: "<A> & \\"B\\""\napplication: { connectionsPerSecond: 5, staleRedirects: 15 }\nsteps: [{ do: failover, node: A1 }]\n',
    )
    const script = `const { Redis } = require('ioredis')
      const ask = async (port) => {
        const client = new Redis({ port, lazyConnect: true })
        return client.incr('b').catch((error) => ask(Number(error.message.split(':').at(-1)))).finally(() => client.disconnect())
      }
      setInterval(() => ask(Number(new URL(process.env.REDIS_URL).port)), 200)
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
    [
      'has all its writes refused inside transactions',
      "setInterval(() => cluster.multi().get('b').incrby('b', 'x').exec().catch(() => undefined), 50)",
      'Stays up',
    ],
    [
      'only watches after its writer has died',
      "use('b', 'watch'); setTimeout(clearInterval, 500, use('b'))",
      'Stays up',
    ],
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
    ['hangs soon after it has recovered', 'setTimeout(clearInterval, 1000, timer)', '', 'Stays up'],
    ['gives a command up', '', 'setTimeout(() => client.disconnect(), 500)', 'Errors: at most 0'],
  ])('fails an application that %s', async (_, afterFault, afterSending, expected) => {
    const file = join(folder, 'stall.yaml')
    writeFileSync(
      file,
      'title: Stall\napplication: { recovery: 2s, errors: 0 }\nsteps: [{ do: pause, nodes: A }, { do: wait, for: 1s }, { do: resume, nodes: A }]\n',
    )
    const script = `const timer = setInterval(async () => {
        const [client, sentAtMs] = [new (require('ioredis').Redis)(process.env.REDIS_URL, { enableReadyCheck: false, disableClientInfo: true, protocol: 2 }), Date.now()]
        ${afterSending}
        await client.incr('b').catch(() => undefined)
        client.disconnect()
        if (Date.now() - sentAtMs > 800) { ${afterFault} }
      }, 50)`
    const { code, missed } = await drill(file, '--', process.execPath, '-e', script)
    expect([code, missed.map(({ text }) => english(text))]).toEqual([1, [expect.stringContaining(expected)]])
  })

  it.each([0, 1])('notices a client that never learns, never uses a key twice, and asks node %i', async (index) => {
    const file = join(folder, 'varied.yaml')
    writeFileSync(file, 'title: Varied\nsteps: [{ do: wait, for: 1s }, { do: failover, node: A1 }]\n')
    const script = `const clients = {}
      const ask = (port, key) => (clients[port] ??= new (require('ioredis').Redis)(port)).set(key, 1).catch((error) => ask(Number(error.message.split(':').at(-1)), key))
      const ports = process.env.SLOTSCOPE_NODES.split(',').map((node) => Number(node.split(':')[1]))
      const names = new Map()
      for (let at = 0; names.size < 5000; at++) {
        const slot = require(${JSON.stringify(KEY_SLOT)}).keySlot('k' + at)
        if (slot < 5000) names.set(slot, 'k' + at)
      }
      const keys = names.values()
      setInterval(() => ask(ports[${index}], keys.next().value), 50)`
    const { code, missed } = await drill(file, '--', process.execPath, '-e', script)
    expect([code, missed.map(({ text }) => english(text))]).toEqual([1, [expect.stringContaining('slot table')]])
  })

  it('names each node by one port, in the environment and in the slot table', async () => {
    const file = join(folder, 'ports.yaml')
    writeFileSync(file, 'title: Ports\nsteps: [{ do: wait, for: 1s }]\n')
    const script = `const cluster = new (require('ioredis').Cluster)([process.env.REDIS_URL])
      cluster.cluster('nodes').then((text) => {
        const named = process.env.SLOTSCOPE_NODES.split(',')
        if (!text.match(/127\\.0\\.0\\.1:\\d+/g).every((node) => named.includes(node))) process.exit(3)
        setInterval(() => cluster.incr('b'), 50)
      })`
    expect(await drill(file, '--', process.execPath, '-e', script)).toMatchObject({ code: 0 })
  })

  it.each([
    ['a quick worker', "'{b}'", 50, 1],
    ['a worker that writes in batches', "'{b}'", 700, 20],
    ['a slow worker that goes through the shards', "`{${'bca'[turn++ % 3]}}`", 400, 1],
  ])('fails an application in which %s dies while its heartbeat goes on', async (_, key, everyMs, count) => {
    const file = join(folder, 'worker.yaml')
    writeFileSync(
      file,
      'title: Worker\napplication: { recovery: 3s }\nsteps: [{ do: wait, for: 2s }, { do: pause, nodes: A }, { do: wait, for: 1s }, { do: resume, nodes: A }, { do: wait, for: 1s }]\n',
    )
    const script = `const cluster = new (require('ioredis').Cluster)([process.env.REDIS_URL])
      setInterval(() => ['a', 'c'].forEach((key) => cluster.set(key, 1)), 50)
      let turn = 0
      cluster.once('ready', () => {
        const worker = setInterval(() => Array.from({ length: ${count} }, () => cluster.rpush(${key}, 1)), ${everyMs})
        setInterval((sentAtMs = Date.now()) => cluster.set('b', 1).then(() => Date.now() - sentAtMs > 800 && clearInterval(worker)), 50)
      })`
    const { code, missed } = await drill(file, '--', process.execPath, '-e', script)
    expect([code, missed.map(({ result }) => english(result))]).toEqual([1, [expect.stringContaining('RPUSH')]])
  })

  it.each([
    [
      'stays with the old primary',
      "const pinned = new Redis(process.env.REDIS_URL); each(() => pinned.rpush('f', 1))",
      'RPUSH',
    ],
    [
      'has loaded only one of its scripts at the new primary',
      "each(() => cluster.good('b')); new Redis(process.env.REDIS_URL).script('load', 'return 2').then((sha) => each(() => cluster.evalsha(sha, 1, 'b')))",
      'EVALSHA 7f923f79',
    ],
    [
      'has a script that refuses some calls anyway, and is not loaded again',
      "const lua = `if redis.call('incr', KEYS[1]) % 5 == 0 then return redis.error_reply('LIMITED') end`; new Redis(process.env.REDIS_URL).script('load', lua).then((sha) => each(() => cluster.evalsha(sha, 1, 'f')))",
      'EVALSHA',
    ],
    [
      'has a script that had so far worked only at another shard',
      "let key = 'a'; new Redis(process.env.SLOTSCOPE_NODES.split(',')[2]).script('load', 'return 2').then((sha) => each(() => Promise.all(['a', key].map((one) => cluster.evalsha(sha, 1, one))))); each(() => cluster.incr('a')); cluster.once('ready', () => setTimeout(() => (key = 'b'), 1500))",
      'EVALSHA',
    ],
  ])('fails an application that %s', async (_, work, expected) => {
    const file = join(folder, 'part.yaml')
    writeFileSync(
      file,
      'title: Part\napplication: { recovery: 3s }\nsteps: [{ do: wait, for: 1s }, { do: failover, node: A1 }]\n',
    )
    const script = `const { Cluster, Redis } = require('ioredis')
      const cluster = new Cluster([process.env.REDIS_URL])
      cluster.defineCommand('good', { numberOfKeys: 1, lua: 'return 1' })
      const each = (send) => setInterval(() => send().catch(() => undefined), 50)
      each(() => cluster.incr('b'))
      ${work}`
    const { code, missed } = await drill(file, '--', process.execPath, '-e', script)
    expect([code, english(missed[0].result)]).toEqual([1, expect.stringContaining(expected)])
  })

  it.each([
    ['commands whose keys are in two slots', "new Redis(process.env.REDIS_URL).mget('a', 'b').catch(() => 0)", []],
    ['lines that are written to /dev/stderr', "fs.appendFileSync('/dev/stderr', 'BAD\\n')", ['--error-text', 'BAD']],
  ])('counts as errors %s', async (_, work, options) => {
    const file = join(folder, 'errors.yaml')
    writeFileSync(file, 'title: Errors\napplication: { errors: 0 }\nsteps: [{ do: wait, for: 1s }]\n')
    const script = `const { Cluster, Redis } = require('ioredis')
      const cluster = new Cluster([process.env.REDIS_URL])
      setInterval(() => cluster.incr('b'), 50)
      ${work}`
    const { code, missed } = await drill(file, ...options, '--', process.execPath, '-e', script)
    expect([code, missed.map(({ result }) => english(result))]).toEqual([1, [expect.stringMatching(/^1 /)]])
  })

  it('fails an application that loses some of its slots in a reshard', async () => {
    const file = join(folder, 'static.yaml')
    writeFileSync(
      file,
      'title: Static\napplication: { recovery: 3s }\nsteps: [{ do: reshard, from: A, to: B, slots: 2000 }, { do: finish-reshard }]\n',
    )
    const script = `const first = new (require('ioredis').Redis)(process.env.REDIS_URL)
      setInterval(() => ['{${tagOf(0)}}', '{${tagOf(5460)}}'].forEach((key) => first.incr(key).catch(() => undefined)), 50)`
    const { code, missed } = await drill(file, '--', process.execPath, '-e', script)
    expect([code, missed.map(({ result }) => english(result))]).toEqual([1, [expect.stringContaining('MOVED')]])
  })

  it.each([
    [
      'passes',
      'creates its group again and again',
      "setInterval(() => cluster.xgroup('CREATE', '{b}s', 'g', '$', 'MKSTREAM').catch(() => undefined), 50)",
      [],
    ],
    [
      'passes',
      'has a command refused from before the fault on',
      "cluster.decr('{b}n').then(() => cluster.set('{b}n', 'x')).then(() => setInterval(() => cluster.decr('{b}n').catch(() => undefined), 50))",
      [],
    ],
    [
      'fails',
      'loses its blocked worker',
      "const worker = new Redis(process.env.REDIS_URL, { retryStrategy: null }); worker.blpop('{b}q', 0).catch(() => undefined)",
      ['BLPOP'],
    ],
    [
      'fails',
      'loses its publisher',
      "const publisher = new Redis(process.env.REDIS_URL, { retryStrategy: null }); setInterval(() => publisher.publish('news', 1).catch(() => undefined), 50)",
      ['PUBLISH'],
    ],
  ])('%s an application that %s', async (_, __, work, expected) => {
    const file = join(folder, 'kill.yaml')
    writeFileSync(file, 'title: Kill\nsteps: [{ do: wait, for: 1500ms }, { do: kill, nodes: A }]\n')
    const script = `const { Cluster, Redis } = require('ioredis')
      const cluster = new Cluster(process.env.SLOTSCOPE_NODES.split(','))
      setInterval(() => cluster.incr('b').catch(() => undefined), 50)
      ${work}`
    const { missed } = await drill(file, '--', process.execPath, '-e', script)
    expect(missed.map(({ result }) => english(result))).toEqual(expected.map((text) => expect.stringContaining(text)))
  })

  it.each([
    [16, []],
    [0, ['Errors: at most 0']],
  ])('counts each ASK that a client with %i redirections does not follow', async (maxRedirections, expected) => {
    const file = join(folder, 'ask.yaml')
    writeFileSync(
      file,
      'title: Ask\ncluster: { keys: 1000 }\napplication: { errors: 0, staleRedirects: 100000, recovery: 3s }\nsteps: [{ do: reshard, from: A, to: B, slots: 50 }, { do: finish-reshard }]\n',
    )
    const tags = Array.from({ length: 100 }, (_, at) => tagOf(at < 50 ? at : 5510 - at))
    const script = `const cluster = new (require('ioredis').Cluster)([process.env.REDIS_URL], { maxRedirections: ${maxRedirections} })
      setInterval(() => ${JSON.stringify(tags)}.forEach((tag) => cluster.set('{' + tag + '}' + Math.random(), 1, 'PX', 100).catch(() => undefined)), 50)`
    const { missed } = await drill(file, '--', process.execPath, '-e', script)
    expect(missed.map(({ text }) => english(text)).filter((text) => text.startsWith('Errors'))).toEqual(expected)
  })

  it('goes on after a last cut until the application has met the failover', async () => {
    const file = join(folder, 'cut.yaml')
    writeFileSync(
      file,
      'title: Cut\ncluster: { nodeTimeout: 4s }\napplication: { recovery: 1s, errors: 0 }\nsteps: [{ do: cut, nodes: B1 }, { do: cut, nodes: A }, { do: heal, nodes: B1 }]\n',
    )
    const script = `const cluster = new (require('ioredis').Cluster)([process.env.REDIS_URL]); setInterval(() => cluster.incr('b').catch(() => undefined), 50)`
    const { code, missed } = await drill(file, '--', process.execPath, '-e', script)
    expect([code, missed.map(({ text }) => english(text))]).toEqual([1, expect.arrayContaining(['Errors: at most 0'])])
  })

  it('fails an application that first uses a shard when its fault is over', async () => {
    const file = join(folder, 'late.yaml')
    writeFileSync(
      file,
      'title: Late\napplication: { recovery: 2s }\nsteps: [{ do: pause, nodes: A }, { do: wait, for: 1s }, { do: resume, nodes: A }]\n',
    )
    const script = `const { Cluster, Redis } = require('ioredis')
      const [cluster, first] = [new Cluster([process.env.REDIS_URL]), new Redis(process.env.REDIS_URL)]
      let key = 'a'
      setInterval(() => {
        const sentAtMs = Date.now()
        first.ping().then(() => Date.now() - sentAtMs > 800 && (key = 'b'))
        for (const each of new Set(['a', key])) cluster.incr(each).catch(() => undefined)
      }, 50)`
    const { code, missed } = await drill(file, '--', process.execPath, '-e', script)
    expect([code, missed.map(({ text }) => english(text))]).toEqual([1, [expect.stringContaining('each shard')]])
  })

  it('fails an application that never meets the reshard', async () => {
    const file = join(folder, 'reshard.yaml')
    writeFileSync(file, 'title: Move\nsteps: [{ do: reshard, from: A, to: B, slots: 10 }, { do: finish-reshard }]\n')
    const script = `const cluster = new (require('ioredis').Cluster)([process.env.REDIS_URL]); setInterval(() => cluster.incr('a'), 50)`
    const { code, missed } = await drill(file, '--', process.execPath, '-e', script)
    expect([code, missed.map(({ text }) => english(text))]).toEqual([1, [expect.stringContaining('each shard')]])
  })

  it('leaves no earlier results when it refuses a drill, and writes none over the drill', async () => {
    const [file, link, junit] = ['bad.yaml', 'link.xml', 'old.xml'].map((name) => join(folder, name))
    writeFileSync(file, 'steps: 5')
    writeFileSync(junit, junitXml([]))
    symlinkSync(file, link)
    const codes = []
    for (const out of [junit, link])
      codes.push((await slotscope(['drill', 'run', file, '--junit', out], { env: { SLOTSCOPE_HOME: folder } })).code)
    const swapped = ['drill', 'run', junit, '--junit', file]
    codes.push((await slotscope(swapped, { env: { SLOTSCOPE_HOME: folder } })).code)
    expect([codes, readFileSync(junit, 'utf8'), readFileSync(file, 'utf8')]).toEqual([[1, 2, 1], '', 'steps: 5'])
  })

  it('refuses limits for an application when none is tested', async () => {
    const file = join(folder, 'alone.yaml')
    writeFileSync(file, 'title: Alone\napplication: { errors: 0 }\nsteps: [{ do: failover, node: A1 }]\n')
    const result = await slotscope(['drill', 'run', file], { env: { SLOTSCOPE_HOME: folder } })
    expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('none is tested') })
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
