import { describe, expect, it, onTestFinished } from 'vitest'
import { makeCertificates } from '../../../tools/support/certificates.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { isMissing } from '../../../tools/support/program.ts'
import { type ServerKind, startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { fill } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const WHAT = 'sources of an import'
const NAMES = Array.from({ length: 100 }, (_, i) => `{b}${i}`)

async function startServer(kind: ServerKind, args: readonly string[] = []): Promise<TestNode> {
  const server = await startNode(kind, (await freePorts(1))[0]!, ['--save', '', ...args])
  onTestFinished(() => server.stop())
  return server
}

describe.skipIf(isKindMissing('redis-server', WHAT) || isMissing('openssl', WHAT))(
  'a source that is reached without TLS, for a cluster with TLS',
  () => {
    async function withSecureCluster() {
      const { cluster } = await threePrimaries('redis-server')
      const { caFile, certFile, keyFile, remove } = makeCertificates()
      onTestFinished(remove)
      const [tlsPort] = await freePorts(1)
      const tlsSettings = [
        '--tls-cluster',
        'yes',
        '--tls-auth-clients',
        'no',
        '--tls-ca-cert-file',
        caFile,
        '--tls-cert-file',
        certFile,
        '--tls-key-file',
        keyFile,
      ]
      const secure = await startServer('redis-server', [
        '--cluster-enabled',
        'yes',
        '--tls-port',
        String(tlsPort),
        ...tlsSettings,
      ])
      const overTls = [`127.0.0.1:${tlsPort}`, '--tls', '--cacert', caFile, '--yes']
      expectSuccess(await cluster.trib('create', ...overTls, '--wait'))
      const importFrom = (server: TestNode, ...options: string[]) =>
        cluster.trib('import', ...overTls, '--from', `127.0.0.1:${server.port}`, ...options)
      return { secure, tlsSettings, importFrom }
    }

    it('is not told to send keys unencrypted', async () => {
      const { secure, importFrom } = await withSecureCluster()
      const server = await startServer('redis-server')
      await fill(server, NAMES, 'value')
      expect(await importFrom(server)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('Use --live') as string,
      })
      expect(await server.text('info', 'commandstats')).not.toContain('cmdstat_migrate')
      expectSuccess(await importFrom(server, '--live'))
      expect(await sizesOf(secure)).toEqual([NAMES.length])
    })

    it('gets the password with a warning if it sends keys with TLS', async () => {
      const { secure, tlsSettings, importFrom } = await withSecureCluster()
      const server = await startServer('redis-server', tlsSettings)
      await fill(server, NAMES, 'value')
      await secure.call('config', 'set', 'requirepass', 'secret')
      const { code, stdout, stderr } = await importFrom(server, '-a', 'secret')
      expect([code, stdout + stderr, await sizesOf(secure)]).toEqual([
        0,
        expect.stringContaining("The cluster's password goes to"),
        [NAMES.length],
      ])
    })
  },
)

it.skipIf(isKindMissing('valkey-9', WHAT))(
  'a live import switches over while hashes go with their last field',
  async () => {
    const { cluster, source } = await threePrimaries('valkey-9')
    const server = await startServer('valkey-9')
    await fill(server, NAMES, 'value')
    let count = 0
    // The source refuses writes once it is switched over.
    const writing = setInterval(
      () =>
        void Promise.allSettled(
          [0, 1, 2, 3, 4].map((i) =>
            server.call('hsetex', `lease:${count++}`, 'px', 1000 + 250 * i, 'fields', 1, 'holder', 'me'),
          ),
        ),
      10,
    )
    onTestFinished(() => clearInterval(writing))
    await expect.poll(() => count, { timeout: 20_000 }).toBeGreaterThan(1200)
    expectSuccess(
      await cluster.trib('import', cluster.address(0), '--from', `127.0.0.1:${server.port}`, '--live', '--yes'),
    )
    expect(await source.call('exists', ...NAMES)).toBe(NAMES.length)
  },
)
