import { join } from 'node:path'
import { writeFileSync } from 'node:fs'
import { PassThrough } from 'node:stream'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { cliCommand } from '../../../../src-main/cli/cli.ts'
import { ClusterClient } from '../../../../src-main/client/router/cluster-client.ts'
import { ProfileStore } from '../../../../src-main/profiles/profile-store.ts'
import { type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing, type RealKind } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { type CliRun, ourCli } from '../cli-run.ts'
import { closeTerminals, terminal } from '../../../unit/terminal/open-terminal.ts'
import { KeyspaceServers, PASSWORDS } from '../../keys/keyspaces/keyspace-lab.ts'

const KIND = (process.env['SLOTSCOPE_KIND'] ?? 'valkey-9') as RealKind
const containing = (text: string): unknown => expect.stringContaining(text)

describe.skipIf(isKindMissing(KIND, 'commands that must not run without their context'))('slotscope cli', () => {
  let servers: KeyspaceServers
  let node: TestNode

  beforeAll(async () => {
    servers = new KeyspaceServers(KIND)
    node = await servers.server()
  })
  beforeEach(async () => {
    await node.call('flushall')
    await node.call('acl', 'setuser', 'app', 'reset', 'on', '>one', '~*', '+@all')
  })
  afterEach(closeTerminals)
  afterAll(() => servers.close())

  const cli = (args: readonly (string | number)[], input = ''): Promise<CliRun> =>
    ourCli(['--no-auth-warning', ...args.map(String)], { input, env: { SLOTSCOPE_HOME: servers.folder } })
  const linesOf = (script: string): string => `${script.replaceAll('; ', '\n')}\n`
  const keysOf = async (server: TestNode): Promise<string[]> =>
    [...(await server.text('info', 'keyspace')).matchAll(/^db\d+:keys=\d+/gm)].map(([counted]) => counted)
  const cut = (): Promise<unknown> => node.call('client', 'kill', 'type', 'normal')

  function save(name: string, port: number, readOnly = false): void {
    new ProfileStore(join(servers.folder, 'connections.json')).save({
      name,
      seeds: [{ host: '127.0.0.1', port }],
      environment: 'none',
      readOnly,
      trustsAnnounced: false,
      natMap: [],
    })
  }

  /** Cuts the connection when each line of `before` has got its reply of one line. */
  async function cutBetween(
    options: readonly string[],
    before: string,
    after: string,
    meanwhile?: () => Promise<unknown>,
  ): Promise<CliRun> {
    const printed = { stdout: '', stderr: '' }
    const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()]
    stdout.on('data', (chunk) => (printed.stdout += String(chunk)))
    stderr.on('data', (chunk) => (printed.stderr += String(chunk)))
    const running = cliCommand(['-p', String(node.port), '--csv', ...options], {
      stdin,
      stdout,
      stderr,
      env: {},
      isTty: false,
    })
    stdin.write(linesOf(before))
    await until('the first lines are answered', () => printed.stdout.split('\n').length > before.split('; ').length)
    await meanwhile?.()
    await cut()
    await node.call('ping')
    stdin.end(linesOf(after))
    return { code: await running, ...printed }
  }

  describe.each([[[]], [['-c']]])('with %j, when the connection is cut', (options) => {
    it.each([
      ['multi; set a 1', 'set b 1; 2 incr c; exec', 'its MULTI is not in effect'],
      ['multi; select 3', 'set b 1; exec; set c 1; select 0', 'its MULTI is not in effect'],
      ['multi', 'select 3; exec; set c 1; select 0', 'the SELECT in a transaction has not run'],
      ['multi; set a 1', 'exec', 'No command of this transaction has run'],
      ['multi', `${'set b 1; '.repeat(200)}exec`, 'its MULTI is not in effect'],
      ['watch a', 'get a; watch b; multi; set a 1; exec', 'the WATCH before it is not in effect'],
    ])('runs nothing of the transaction, but what follows it: %s', async (before, after, reason) => {
      expect(await cutBetween(options, before, `${after}; multi; set later 1; exec`)).toMatchObject({
        code: 1,
        stderr: containing(reason),
      })
      expect([await keysOf(node), await node.call('keys', '*')]).toEqual([['db0:keys=1'], ['later']])
    })

    it('does not miss a WATCH that has ended', async () => {
      expect(await cutBetween(options, 'watch a', 'unwatch; multi; set a 1; exec')).toMatchObject({
        code: 0,
        stderr: '',
      })
      expect(await node.call('get', 'a')).toBe('1')
    })

    it.each(['auth app one', 'hello 2 auth app one'])('keeps the database and the login of %s', async (login) => {
      expect(await cutBetween(options, `${login}; select 3`, 'set a 1; acl whoami')).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/"app"\n$/),
        stderr: '',
      })
      expect(await keysOf(node)).toEqual(['db3:keys=1'])
    })

    it('does not go on as the default user if the login is refused now', async () => {
      expect(
        await cutBetween(options, 'auth app one', 'set a 1', () =>
          node.call('acl', 'setuser', 'app', 'resetpass', '>two'),
        ),
      ).toMatchObject({ code: 1, stderr: containing('WRONGPASS') })
      expect(await keysOf(node)).toEqual([])
    })
  })

  it('keeps a lost transaction in the prompt until DISCARD', async () => {
    const opened = terminal({
      client: new ClusterClient({ seed: { host: '127.0.0.1', port: node.port }, mode: 'follow' }),
    })
    await opened.type('multi\r', /\(TX\)>$/)
    await cut()
    await until('the prompt shows the loss', () => opened.screen.text.endsWith('not connected>'))
    expect(await opened.type('set a 1\r')).toContain('Not sent, because its MULTI')
    await opened.type('discard\r')
    await opened.type('set b 1\r', /\d>$/)
    expect(await node.call('keys', '*')).toEqual(['b'])
  })

  it.each(['multi', 'watch'])('runs nothing of a transaction whose %s was refused', async (name) => {
    await node.call('acl', 'setuser', 'app', `-${name}`)
    expect(await cli(['-p', node.port], linesOf('auth app one; watch a; multi; set a 1; exec'))).toMatchObject({
      code: 1,
      stderr: containing('Not sent'),
    })
    expect(await keysOf(node)).toEqual([])
  })

  it('ends with 1 if the input ends before EXEC, or if a line got no answer', async () => {
    expect(await cli(['-p', node.port], linesOf('multi; set a 1'))).toMatchObject({
      code: 1,
      stderr: containing('in the middle of a transaction'),
    })
    expect(await cli(['-s', join(servers.folder, 'none')], 'set a 1\n')).toMatchObject({
      code: 1,
      stderr: containing('Could not connect'),
    })
  })

  it('ends with 1 for :all and trib without cluster mode', async () => {
    const runs = [await cli(['-p', node.port, ':all', 'set', 'k', 'v']), await cli(['-p', node.port], ':all set k v\n')]
    expect(runs).toMatchObject(Array(2).fill({ code: 1, stdout: '', stderr: containing('cluster support disabled') }))
    expect([(await cli(['-p', node.port], 'trib check\n')).code, await keysOf(node)]).toEqual([1, []])
  })

  it('ends with 1 for a write that a read-only connection did not send', async () => {
    save('guarded', node.port, true)
    const runs = [
      await cli(['--connection', 'guarded', 'set', 'a', 1]),
      await cli(['--connection', 'guarded'], 'set a 1\n'),
      await cli(['--connection', 'guarded', 'get', 'a']),
    ]
    expect(runs.map(({ code }) => code)).toEqual([1, 1, 0])
    writeFileSync(join(servers.folder, 'write.lua'), "return redis.call('set', KEYS[1], 1)")
    expect((await cli(['--connection', 'guarded', '--eval', join(servers.folder, 'write.lua'), 'a'])).code).toBe(1)
  })

  it.each(['nopass', '>one'])('never works as default for a user with %s whose password is not given', async (rule) => {
    await node.call('acl', 'setuser', 'reader', 'reset', 'on', rule, '~*', '+@read', '+@connection')
    for (const way of [
      ['-u', `redis://reader:@127.0.0.1:${node.port}`],
      ['-u', `redis://127.0.0.1:${node.port}?username=reader`],
      ['-p', node.port, '--user', 'reader'],
    ]) {
      for (const run of [
        await cli([...way, 'set', 'a', 1]),
        await cli([...way, '-c'], 'set a 1\n'),
        await cli([...way, '--pipe'], 'set a 1\r\n'),
      ])
        expect(run.stdout + run.stderr).toMatch(/NOPERM|WRONGPASS/)
    }
    expect(await keysOf(node)).toEqual([])
  })

  it("takes a saved connection without a group to the sentinels' only primary, and refuses to choose among several", async () => {
    const [cache, orders] = [await servers.locked(), await servers.locked()]
    save('one', await servers.sentinel({ cache }))
    save('two', await servers.sentinel({ cache, orders }))
    const logins = ['-a', PASSWORDS.servers, '--sentinel-pass', PASSWORDS.sentinels]
    expect(await cli(['--connection', 'one', ...logins, 'set', 'a', 1])).toEqual({
      code: 0,
      stdout: 'OK\n',
      stderr: '',
    })
    expect(await cli(['--connection', 'two', ...logins, 'set', 'b', 1])).toMatchObject({
      code: 1,
      stderr: containing('There are: ["cache","orders"]'),
    })
    expect(await cli(['--connection', 'two', '-a', PASSWORDS.sentinels, 'sentinel', 'masters'])).toMatchObject({
      code: 0,
      stdout: containing('orders'),
    })
    expect([await cache.call('keys', '*'), await orders.call('keys', '*')]).toEqual([['a'], []])
  })

  describe('beside a cluster', () => {
    /** The keys `b` and `a` are theirs. */
    let first: TestNode
    let second: TestNode

    beforeAll(async () => {
      first = await servers.server('--cluster-enabled', 'yes')
      second = await servers.server('--cluster-enabled', 'yes')
      await first.call('cluster', 'addslots', ...Array.from({ length: 8192 }, (_, slot) => slot))
      await second.call('cluster', 'addslots', ...Array.from({ length: 8192 }, (_, slot) => 8192 + slot))
      await first.call('cluster', 'meet', '127.0.0.1', second.port)
      await untilClusterOk([first, second])
    })
    beforeEach(async () => void (await Promise.all([first.call('flushall'), second.call('flushall')])))

    it('follows no later redirect between MULTI and EXEC', async () => {
      expect(await cli(['-c', '-p', first.port], linesOf('multi; set b 1; set a 1; set b 2; exec'))).toMatchObject({
        code: 1,
        stdout: containing('EXECABORT'),
        stderr: containing('a transaction stays on one node'),
      })
      expect([await keysOf(first), await keysOf(second)]).toEqual([[], []])
      expect(await cli(['-c', '-p', first.port], linesOf('watch a; multi; set a 1; exec'))).toMatchObject({
        code: 0,
        stderr: '',
      })
      expect(await second.call('get', 'a')).toBe('1')
    })

    it('sends no write after a redirect has kept a SELECT from running', async () => {
      expect(
        await cli(['-c', '-p', first.port], linesOf('multi; select 0; set a 1; exec; set {a}later 1')),
      ).toMatchObject({ code: 1, stderr: containing('the SELECT in a transaction has not run') })
      expect(await keysOf(second)).toEqual([])
    })

    it('begins a transaction again where its first command is sent on', async () => {
      expect(await cli(['-c', '-p', first.port], linesOf('multi; set a 1; incr a; exec'))).toEqual({
        code: 0,
        stdout: `OK\n-> Redirected to slot [15495] located at 127.0.0.1:${second.port}\nQUEUED\nQUEUED\nOK\n2\n`,
        stderr: '',
      })
      await cli(['-c', '-p', first.port], linesOf('multi; del a; discard'))
      expect(await cli(['-c', '-p', first.port], linesOf('watch b; multi; del a; exec'))).toMatchObject({ code: 1 })
      expect(await second.call('get', 'a')).toBe('2')
    })

    it('misses a WATCH that a redirect has left behind', async () => {
      expect(await cli(['-c', '-p', first.port], linesOf('watch b; get a; get b; multi; set b 1; exec'))).toMatchObject(
        { code: 1, stderr: containing('the WATCH before it') },
      )
      expect(await keysOf(first)).toEqual([])
    })

    it('gives trib the login that was typed, and heeds -e for several nodes', async () => {
      for (const each of [first, second]) await each.call('acl', 'setuser', 'app', 'on', '>one', '~*', '+@all')
      const { stdout } = await cli(['-p', first.port], linesOf('auth app one; trib call acl whoami'))
      expect(stdout.match(/\b(app|default)\b/g)).toEqual(['app', 'app'])
      const runs = await Promise.all(
        [
          [':all', 'nosuch'],
          ['-e', ':all', 'nosuch'],
          ['-e', ':all', 'ping'],
          ['-r', 2, ':all', 'ping'],
        ].map((words) => cli(['-p', first.port, ...words])),
      )
      expect(runs.map(({ code }) => code)).toEqual([0, 1, 0, 1])
    })

    it('ends with 1 if a read-only connection did not send a command to several nodes', async () => {
      save('watch', first.port, true)
      const runs = [
        await cli(['--connection', 'watch', ':masters', 'flushall']),
        await cli(['--connection', 'watch'], ':masters flushall\n'),
        await cli(['--connection', 'watch', ':masters', 'dbsize']),
      ]
      expect(runs.map(({ code }) => code)).toEqual([1, 1, 0])
    })

    it('takes no write from a replica without cluster mode to the cluster', async () => {
      const replica = await servers.replicaOf(first)
      save('copy', replica.port)
      for (const way of [
        ['-p', replica.port],
        ['-c', '-p', replica.port],
        ['--connection', 'copy'],
      ]) {
        expect(await cli(way, linesOf('set a 1; set b 1'))).toMatchObject({
          stdout: expect.stringMatching(/^(READONLY .*\n+){2}$/),
        })
      }
      expect([await keysOf(first), await keysOf(second)]).toEqual([[], []])
    })

    it('does not follow the MOVED of a script on a server without cluster mode', async () => {
      const script = `redis.call('incr', KEYS[1]) return {err = 'MOVED 15495 127.0.0.1:${second.port}'}`
      writeFileSync(join(servers.folder, 'moved.lua'), script)
      save('plain', node.port)
      await cli(['-p', node.port, '--eval', join(servers.folder, 'moved.lua'), 'a'])
      await cli(['--connection', 'plain', 'eval', script, 1, 'a'])
      expect([await node.call('get', 'a'), await keysOf(second)]).toEqual(['2', []])
    })
  })
})
