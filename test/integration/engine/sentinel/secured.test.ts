import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis, type RedisOptions } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Certificates, makeCertificates } from '../../../tools/support/certificates.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { isMissing, type Running, start } from '../../../tools/support/program.ts'
import { until } from '../../../tools/support/until.ts'
import { type RealSentinel, startSentinel } from './real-sentinel.ts'
import { GROUP_LINES } from './sentinel-group.ts'

const [SERVER_PASSWORD, SENTINEL_PASSWORD] = ['of-the-servers', 'of-the-sentinels']

describe.skipIf(isMissing('redis-server', 'sentinels with TLS') || isMissing('openssl', 'sentinels with TLS'))(
  'with TLS and passwords everywhere',
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'slotscope-secured-'))
    let certificates: Certificates
    let servers: Running[] = []
    let sentinels: RealSentinel[] = []
    let ports: number[]
    let clients: Redis[] = []

    beforeAll(async () => {
      certificates = makeCertificates()
      ports = await freePorts(5)
      const [primary, replica, ...watching] = ports as [number, number, ...number[]]
      const { caFile, certFile, keyFile, clientCertFile, clientKeyFile } = certificates
      const tls = { ca: readFileSync(caFile), cert: readFileSync(clientCertFile), key: readFileSync(clientKeyFile) }
      const settings = [
        'tls-replication yes',
        `tls-ca-cert-file ${caFile}`,
        `tls-cert-file ${certFile}`,
        `tls-key-file ${keyFile}`,
      ]
      servers = [primary, replica].map((port) => {
        const passwords = [
          '--requirepass',
          SERVER_PASSWORD,
          '--masterauth',
          SERVER_PASSWORD,
          ...(port === primary ? [] : ['--replicaof', `127.0.0.1 ${primary}`]),
        ]
        return start('redis-server', [
          '--port',
          '0',
          '--tls-port',
          String(port),
          '--bind',
          '127.0.0.1',
          '--dir',
          folder,
          '--save',
          '',
          ...settings.flatMap((line) => [`--${line.split(' ')[0]}`, line.split(' ')[1]!]),
          ...passwords,
        ])
      })
      const optionsOf = (password: string): RedisOptions => ({
        host: '127.0.0.1',
        tls,
        password,
        enableReadyCheck: false,
        maxRetriesPerRequest: null,
        retryStrategy: () => 50,
      })
      clients = [primary, replica].map((port) =>
        new Redis({ port, ...optionsOf(SERVER_PASSWORD) }).on('error', () => undefined),
      )
      const lines = [
        `sentinel monitor main 127.0.0.1 ${primary} 2`,
        ...GROUP_LINES,
        `sentinel auth-pass main ${SERVER_PASSWORD}`,
        `sentinel sentinel-pass ${SENTINEL_PASSWORD}`,
        `requirepass ${SENTINEL_PASSWORD}`,
        ...settings,
      ]
      const kinds = ['slotscope', 'redis-server', 'slotscope'] as const
      sentinels = await Promise.all(
        kinds.map((kind, at) =>
          startSentinel(
            kind,
            watching[at]!,
            ['port 0', `tls-port ${watching[at]}`, ...lines],
            optionsOf(SENTINEL_PASSWORD),
          ),
        ),
      )
    })
    afterAll(async () => {
      for (const client of clients) client.disconnect()
      await Promise.all([...sentinels.map((sentinel) => sentinel.remove()), ...servers.map((server) => server.stop())])
      certificates.remove()
      rmSync(folder, { recursive: true, force: true })
    })

    it('our sentinels and redis-sentinel find each other and fail over together', async () => {
      for (const sentinel of sentinels) {
        await until(
          `the sentinel on ${sentinel.port} sees everybody`,
          async () => {
            const seen = [...(await sentinel.instances('sentinels')), ...(await sentinel.instances('replicas'))]
            return seen.length === 3 && seen.every(({ flags }) => flags === 'sentinel' || flags === 'slave')
          },
          40_000,
        )
      }
      await servers[0]!.stop('SIGKILL')
      for (const sentinel of sentinels) {
        await until(
          `the sentinel on ${sentinel.port} has switched`,
          async () =>
            ((await sentinel.call('SENTINEL', 'get-master-addr-by-name', 'main')) as string[])[1] === String(ports[1]),
          60_000,
        )
      }
      expect(await clients[1]!.set('key', 'value')).toBe('OK')
    })

    it('nobody gets in without the password or a certificate', async () => {
      const { port } = sentinels[0]!
      const ask = async (options: RedisOptions): Promise<string> => {
        const client = new Redis({
          port,
          host: '127.0.0.1',
          lazyConnect: true,
          enableReadyCheck: false,
          retryStrategy: () => null,
          ...options,
        })
        let reason = ''
        client.on('error', (error) => (reason = error.message))
        const answer = await client.ping().catch((error: Error) => `${error.message} ${reason}`)
        client.disconnect()
        return answer
      }
      const { caFile, clientCertFile, clientKeyFile } = certificates
      const ca = readFileSync(caFile)
      expect(
        await ask({ tls: { ca, cert: readFileSync(clientCertFile), key: readFileSync(clientKeyFile) } }),
      ).toContain('NOAUTH')
      expect(await ask({ tls: { ca }, password: SENTINEL_PASSWORD })).not.toBe('PONG')
      expect(await ask({ password: SENTINEL_PASSWORD })).not.toBe('PONG')
    })
  },
)
