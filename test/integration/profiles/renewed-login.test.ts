import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { createServer } from 'node:tls'
import { Cluster, Redis } from 'ioredis'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { iamToken } from '../../../src-main/profiles/login/aws-iam.ts'
import { passwordOfCommand } from '../../../src-main/profiles/login/password-command.ts'
import { ProfileStore } from '../../../src-main/profiles/profile-store.ts'
import { makeCertificates } from '../../tools/support/certificates.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing, run, slotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { startProxy } from '../../tools/support/running-proxy.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { byTier, variants } from '../../tools/support/tier.ts'
import { TokenIssuer, USER } from './token-issuer.ts'

const JOB_S = byTier(15, 60)
/** A token is renewed after half of it, so a process that stalls for the other half loses its connections. */
const LIFETIME_MS = 12_000
const KEY_COUNT = 2000

let home: string
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'slotscope-login-'))
  // Registered first, so it runs after whatever a test has to stop.
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
})

function everythingIn(folder: string): string {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('token'))
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'))
    .join('\n')
}

describe.each(variants(['redis-server', 'redis-8.8', 'valkey-9'], 'redis-server'))(
  'tokens that expire, on %s',
  (kind) => {
    const lacks = isKindMissing(kind, 'tokens that expire')

    async function clusterWithKeys(): Promise<TestNode[]> {
      const nodes = await startNodes(kind, 3, ['--cluster-enabled', 'yes', '--save', ''])
      onTestFinished(() => stopNodes(nodes))
      await run('redis-cli', ['--cluster', 'create', ...nodes.map(({ port }) => `127.0.0.1:${port}`), '--cluster-yes'])
      await untilClusterOk(nodes)
      // All in slots of the first node.
      for (let i = 0; i < KEY_COUNT; i++) await nodes[0]!.call('set', `{${i % 2 ? 'b' : 'f'}}${i}`, i)
      for (const node of nodes) await node.call('config', 'set', 'requirepass', 'not-for-the-app')
      return nodes
    }

    async function issuerFor(nodes: readonly TestNode[], tellsExpiry: boolean): Promise<TokenIssuer> {
      const issuer = new TokenIssuer(nodes, join(home, 'token'), LIFETIME_MS, tellsExpiry)
      onTestFinished(() => issuer.stop())
      await issuer.start()
      return issuer
    }

    async function reshard(nodes: readonly TestNode[], access: readonly string[]) {
      const to = await nodes[1]!.text('cluster', 'myid')
      const pace = ['--throttle', String(Math.floor(KEY_COUNT / JOB_S)), '--pipeline', '10']
      const words = ['trib', 'reshard', '--to', to, '--ranges', '3168,3300', '--yes', ...pace, ...access]
      const result = await slotscope(words, { env: { SLOTSCOPE_HOME: home }, timeoutMs: 110_000 })
      expect(result, result.stdout + result.stderr).toMatchObject({ code: 0, stderr: '' })
      expect([await nodes[0]!.call('dbsize'), await nodes[1]!.call('dbsize')]).toEqual([0, KEY_COUNT])
      return result
    }

    async function countThrough(words: readonly string[], key: string): Promise<number> {
      const proxy = await startProxy(['--lend-login', ...words], { SLOTSCOPE_HOME: home })
      const seed = { host: '127.0.0.1', port: proxy.port }
      const client = words.includes('--single')
        ? new Redis({ ...seed, retryStrategy: null })
        : new Cluster([seed], { clusterRetryStrategy: null })
      let count = 0
      for (const endMs = Date.now() + JOB_S * 1000; Date.now() < endMs; await delay(5)) {
        const replies = await client.multi().incr(key).incr(key).exec()
        expect(replies).toEqual([
          [null, ++count],
          [null, ++count],
        ])
      }
      client.disconnect()
      await proxy.stop()
      return count
    }

    it.skipIf(lacks)('cost a reshard, a repeated command and the clients of both proxies nothing', async () => {
      const nodes = await clusterWithKeys()
      const issuer = await issuerFor(nodes, true)
      const natMap = []
      for (const node of nodes)
        natMap.push({
          announced: { host: '127.0.0.1', port: node.port },
          actual: { host: '127.0.0.1', port: await issuer.strictPort(node) },
        })
      new ProfileStore(join(home, 'connections.json')).save({
        name: 'shop',
        seeds: [natMap[0]!.announced],
        username: USER,
        passwordCommand: `cat '${join(home, 'token')}'`,
        environment: 'none',
        readOnly: false,
        trustsAnnounced: false,
        natMap,
      })
      const saved = ['--connection', 'shop']
      const repeats = JOB_S * 50
      const [moved, repeated, single, recorded] = await Promise.all([
        reshard(nodes, saved),
        slotscope(['cli', ...saved, '-r', String(repeats), '-i', '0.02', 'incr', '{a}cli'], {
          env: { SLOTSCOPE_HOME: home },
          timeoutMs: 110_000,
        }),
        countThrough([...saved, '--single'], '{a}single'),
        countThrough(saved, '{a}recorded'),
      ])
      expect(repeated.stdout.trim().split('\n').map(Number)).toEqual(Array.from({ length: repeats }, (_, i) => i + 1))
      expect(await nodes[2]!.call('mget', '{a}cli', '{a}single', '{a}recorded')).toEqual(
        [repeats, single, recorded].map(String),
      )
      expect(issuer.cutCount).toBe(0)
      expect(everythingIn(home)).toContain('MIGRATE')
      expect(everythingIn(home) + moved.stdout + repeated.stderr).not.toMatch(/secret[0-9a-f]{24}/)
    })

    it.skipIf(lacks)('cost a reshard nothing if they do not tell when they expire', async () => {
      const nodes = await clusterWithKeys()
      await issuerFor(nodes, false)
      const command = `echo >> '${join(home, 'token-runs')}'; cat '${join(home, 'token')}'`
      const { stdout } = await reshard(nodes, [
        `127.0.0.1:${nodes[0]!.port}`,
        '--user',
        USER,
        '--password-command',
        command,
      ])
      const runs = readFileSync(join(home, 'token-runs')).length
      expect(runs).toBeGreaterThan(1)
      expect(runs).toBeLessThan(4 + (JOB_S * 2000) / LIFETIME_MS)
      expect(everythingIn(home) + stdout).not.toMatch(/secret[0-9a-f]{24}|token-runs/)
    })
  },
)

describe('a password command', () => {
  it.each([
    ["printf ' two words \\r\\n'", ' two words '],
    ['sleep 1 >&2 & echo sesame', 'sesame'],
  ])('%s gives %j', async (command, password) => {
    expect(await passwordOfCommand(command)).toEqual({ password, expiresAtMs: undefined })
  })

  it.each([
    ['true', 'printed nothing'],
    ['echo a; echo b', 'printed several lines, where only the password is expected'],
    ['echo sesame; echo first >&2; echo "cannot use sesame" >&2; exit 3', 'ended with 3 (cannot use ***)'],
    ['head -c 100000 /dev/zero', 'printed more than 64 KB'],
    ['exec sleep 5', 'did not end within 0.5 s'],
  ])('%s fails', async (command, problem) => {
    const timeoutMs = problem.includes('within') ? 500 : undefined
    await expect(passwordOfCommand(command, timeoutMs)).rejects.toThrow(`the password command ${problem}`)
  })

  it('does not run for a connection that has not been accepted', async () => {
    const [port] = await freePorts(1)
    new ProfileStore(join(home, 'connections.json')).save({
      name: 'imported',
      seeds: [{ host: '127.0.0.1', port: port! }],
      passwordCommand: `touch '${join(home, 'ran')}'`,
      awaitsAcceptance: true,
      environment: 'none',
      readOnly: false,
      trustsAnnounced: false,
      natMap: [],
    })
    for (const words of [
      'cli ping',
      'trib check',
      'doctor',
      'slot a',
      'trace ping',
      `proxy --port ${port}`,
      `export compose --out ${home}/out`,
    ]) {
      const [name, ...rest] = words.split(' ')
      const { code, stderr } = await slotscope([name!, '--connection', 'imported', ...rest], {
        env: { SLOTSCOPE_HOME: home },
      })
      expect([words, code, stderr]).toEqual([words, 1, expect.stringContaining('Read and accept that first')])
    }
    expect(existsSync(join(home, 'ran'))).toBe(false)
  })
})

describe.skipIf(isMissing('openssl', 'a login with AWS IAM'))('a login with AWS IAM', () => {
  const keys = { accessKeyId: 'MADEUPKEYID', secretAccessKey: 'made-up' }
  const withoutKeys = () => ({
    HOME: home,
    AWS_EC2_METADATA_DISABLED: 'true',
    ...Object.fromEntries(
      Object.keys(process.env).flatMap((name) => (/^AWS_(?!EC2_METADATA_DISABLED)/.test(name) ? [[name, '']] : [])),
    ),
  })

  /** Hears what a real server would, which could not check the token. */
  async function listener(): Promise<{ words: string[]; heard: () => string }> {
    const certificates = makeCertificates()
    let heard = ''
    const server = createServer(
      { cert: readFileSync(certificates.certFile), key: readFileSync(certificates.keyFile) },
      (socket) =>
        socket
          .on('error', () => socket.destroy())
          .on('data', (chunk) => {
            heard += String(chunk)
            socket.write('+OK\r\n')
          }),
    )
    const [port] = await freePorts(1)
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
    onTestFinished(() => {
      server.close()
      certificates.remove()
    })
    return { words: ['-p', String(port), '--tls', '--cacert', certificates.caFile], heard: () => heard }
  }

  const iam = ['--user', USER, '--aws-iam', 'memorydb/eu-west-1/shop']

  it('sends a token that is signed with the keys of the environment', async () => {
    const { words, heard } = await listener()
    const env = { ...withoutKeys(), AWS_ACCESS_KEY_ID: keys.accessKeyId, AWS_SECRET_ACCESS_KEY: keys.secretAccessKey }
    expect(await slotscope(['cli', ...words, ...iam, 'ping'], { env })).toEqual({ code: 0, stdout: 'OK\n', stderr: '' })
    const signedAt = /X-Amz-Date=(\w+)/.exec(heard())![1]!.replace(/(....)(..)(..)T(..)(..)/, '$1-$2-$3T$4:$5:')
    const token = iamToken(
      { service: 'memorydb', region: 'eu-west-1', cacheName: 'shop' },
      USER,
      keys,
      Date.parse(signedAt),
    )
    expect(heard()).toContain(`AUTH\r\n$3\r\n${USER}\r\n$${token.length}\r\n${token}\r\n`)
  })

  it('sends nothing without keys, TLS or a user', async () => {
    const { words, heard } = await listener()
    const fail = async (...args: string[]) => {
      const { code, stderr } = await slotscope(['cli', ...args, 'ping'], { env: withoutKeys() })
      return `${code} ${stderr}`
    }
    expect(await fail(...words, ...iam)).toMatch(/^1 .*no AWS credentials were found/)
    expect(await fail(...words.slice(0, 2), ...iam)).toMatch(/^1 .*needs TLS/)
    expect(await fail(...words, ...iam.slice(2))).toMatch(/^1 .*needs a user name/)
    expect(heard()).toBe('')
  })
})
