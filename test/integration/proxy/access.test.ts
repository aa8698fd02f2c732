import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster, Redis, type RedisOptions } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { ProfileStore } from '../../../src-main/profiles/profile-store.ts'
import type { ProxyMode } from '../../../src-main/proxy/report/report-data.ts'
import { type Certificates, makeCertificates } from '../../tools/support/certificates.ts'
import { isMissing, slotscope } from '../../tools/support/program.ts'
import { type RunningProxy, startProxy } from '../../tools/support/running-proxy.ts'
import { SSHD, startSshServer } from '../../tools/support/ssh-server.ts'
import { startRelay } from '../../tools/support/tcp-relay.ts'
import { variants } from '../../tools/support/tier.ts'
import { startTlsCluster, type TlsCluster } from '../../tools/support/tls-cluster.ts'
import { MODES } from './proxy-lab.ts'

const USER = { username: 'admin', password: 'pässword' }
/** One key on each of three primaries. */
const KEYS = ['a', 'b', 'c']

const wordsFor = (mode: ProxyMode): string[] => (mode === 'single' ? ['--single'] : [])

describe.skipIf(
  isMissing('redis-server', 'a proxy with TLS and ACL') || isMissing('openssl', 'a proxy with TLS and ACL'),
)('a proxy before a cluster with TLS and ACL', () => {
  let inner: Certificates
  let outer: Certificates
  let cluster: TlsCluster

  beforeAll(async () => {
    ;[inner, outer] = [makeCertificates(), makeCertificates()]
    cluster = await startTlsCluster(inner, USER)
    for (const port of cluster.ports) {
      const node = new Redis({ port, host: '127.0.0.1', ...USER, tls: tlsOf(inner) })
      await node.acl('SETUSER', 'reader', 'on', '>secret', '~*', '+@read', '+@connection', '+cluster', '+info')
      node.disconnect()
    }
  })
  afterAll(async () => {
    await cluster?.stop()
    for (const each of [inner, outer]) each?.remove()
  })

  const tlsOf = ({ caFile, clientCertFile, clientKeyFile }: Certificates) => ({
    ca: readFileSync(caFile),
    cert: readFileSync(clientCertFile),
    key: readFileSync(clientKeyFile),
  })
  const toCluster = (): string[] => [
    '--tls',
    '--cacert',
    inner.caFile,
    '--cert',
    inner.clientCertFile,
    '--key',
    inner.clientKeyFile,
    '--user',
    USER.username,
    `127.0.0.1:${cluster.ports[0]}`,
  ]

  describe.each(MODES)('%s', (mode) => {
    async function proxyWith(args: readonly string[], env: Record<string, string> = {}): Promise<RunningProxy> {
      const proxy = await startProxy([...wordsFor(mode), ...args], { REDISCLI_AUTH: USER.password, ...env })
      onTestFinished(async () => void (await proxy.stop()))
      return proxy
    }

    function clientOf({ port }: RunningProxy, options: RedisOptions): Redis | Cluster {
      const client =
        mode === 'single'
          ? new Redis({ port, host: '127.0.0.1', ...options })
          : new Cluster([{ port, host: '127.0.0.1' }], { redisOptions: options, slotsRefreshTimeout: 10_000 })
      onTestFinished(() => client.disconnect())
      return client
    }

    /** What one PING on a bare connection comes to. */
    async function ping({ port }: RunningProxy, options: RedisOptions): Promise<string> {
      const client = new Redis({
        port,
        host: '127.0.0.1',
        ...options,
        lazyConnect: true,
        retryStrategy: null,
        enableReadyCheck: false,
      })
      const errors: unknown[] = []
      const reply = await client
        .on('error', (error) => errors.push(error))
        .ping()
        .catch((error: unknown) => errors[0] ?? error)
      client.disconnect()
      return String(reply)
    }

    async function expectAllKeys(client: Redis | Cluster, value: string): Promise<void> {
      for (const key of KEYS) await client.set(key, value)
      expect(await Promise.all(KEYS.map((key) => client.get(key)))).toEqual([value, value, value])
    }

    it('leaves logins to the cluster, whose ACL holds, also once a connection is busy', async () => {
      const proxy = await proxyWith(toCluster())
      const [admin, reader] = [clientOf(proxy, USER), clientOf(proxy, { username: 'reader', password: 'secret' })]
      await expectAllKeys(admin, 'own')
      for (let count = 0; count < 500; count++) await Promise.all([admin.get('a'), reader.get('a')])
      await expect(reader.set('a', 'never')).rejects.toThrow(/NOPERM/)
      expect(await reader.get('a')).toBe('own')
      expect(await ping(proxy, {})).toMatch(/NOAUTH/)
      expect(await ping(proxy, { username: 'admin', password: 'wrong' })).toMatch(/WRONGPASS/)
    })

    it('lends its login only for its own password, and speaks TLS of its own', async () => {
      const proxy = await proxyWith(
        [
          ...toCluster(),
          '--listen-user',
          'app',
          '--listen-cert',
          outer.certFile,
          '--listen-key',
          outer.keyFile,
          '--listen-cacert',
          outer.caFile,
        ],
        { SLOTSCOPE_PROXY_PASSWORD: '口令' },
      )
      const tls = tlsOf(outer)
      await expectAllKeys(clientOf(proxy, { username: 'app', password: '口令', tls }), 'lent')
      expect(await ping(proxy, { tls })).toMatch(/NOAUTH/)
      expect(await ping(proxy, { ...USER, tls })).toMatch(/WRONGPASS/)
      expect(await ping(proxy, { username: 'app', password: '口令', tls: { ca: tls.ca } })).not.toBe('PONG')
      expect(await ping(proxy, { username: 'app', password: '口令' })).not.toBe('PONG')
    })

    it.skipIf(isMissing(SSHD, 'a proxy through an SSH tunnel'))(
      'goes through the tunnel and the address map of a saved connection, and keeps it read-only',
      async () => {
        const home = mkdtempSync(join(tmpdir(), 'slotscope-proxy-'))
        const [ssh, ...relays] = await Promise.all([startSshServer(), ...cluster.ports.map((port) => startRelay(port))])
        onTestFinished(async () => {
          await Promise.all([ssh.stop(), ...relays.map((relay) => relay.close())])
          rmSync(home, { recursive: true })
        })
        const at = (port: number) => ({ host: '127.0.0.1', port })
        const profile = {
          name: 'far',
          seeds: [at(relays[0]!.port)],
          username: USER.username,
          environment: 'none',
          readOnly: false,
          trustsAnnounced: false,
          tls: { caFile: inner.caFile, certFile: inner.clientCertFile, keyFile: inner.clientKeyFile },
          tunnel: { ...at(ssh.port), username: ssh.username, keyFile: ssh.keyFile, hostKey: ssh.hostKey },
          natMap: cluster.ports.map((port, index) => ({ announced: at(port), actual: at(relays[index]!.port) })),
        } as const
        new ProfileStore(join(home, 'connections.json')).addAll([
          profile,
          { ...profile, name: 'guarded', readOnly: true },
        ])
        const proxy = await proxyWith(['--connection', 'far', '--lend-login'], { SLOTSCOPE_HOME: home })
        await expectAllKeys(clientOf(proxy, {}), 'far')

        const guarded = clientOf(
          await proxyWith(['--connection', 'guarded', '--lend-login'], { SLOTSCOPE_HOME: home }),
          {},
        )
        await expect(guarded.set('a', 'never')).rejects.toThrow(/read-only/)
        await expect(guarded.multi().get('a').set('a', 'never').exec()).rejects.toThrow(/EXECABORT/)
        expect(await guarded.get('a')).toBe('far')

        // Without the forwards nothing is reached, so that was the way.
        await Promise.all(relays.map((relay) => relay.close()))
        expect(
          (
            await slotscope(['proxy', '--port', '0', '--connection', 'far'], {
              env: { SLOTSCOPE_HOME: home, REDISCLI_AUTH: USER.password },
            })
          ).code,
        ).toBe(1)
      },
    )
  })

  describe.each(variants(MODES, 'single'))('%s, at its start', (mode) => {
    it.each([
      [['--bind', '0.0.0.0', '--lend-login'], 1, 'anybody could reach the cluster'],
      [['--bind', '0.0.0.0', '--listen-pass', ''], 1, 'anybody could reach the cluster'],
      [['--listen-cert', 'x'], 2, 'needs both'],
      [['--connection', 'x'], 2, 'not by both'],
      [['--pass', 'wrong'], 1, 'did not accept the user name or password'],
    ])('refuses %j', async (args, exitCode, words) => {
      const { code, stderr } = await slotscope(['proxy', '--port', '0', ...wordsFor(mode), ...toCluster(), ...args], {
        env: { REDISCLI_AUTH: USER.password },
      })
      expect([code, stderr]).toEqual([exitCode, expect.stringContaining(words)])
    })
  })
})
