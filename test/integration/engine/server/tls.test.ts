import { createPrivateKey } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type ConnectionOptions, connect as connectSecurely } from 'node:tls'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startNode } from '../../../../src-main/engine/node.ts'
import { makeCertificates } from '../../../../src-main/sandbox/access/certificates.ts'
import { askAt } from '../../../tools/support/ask-securely.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { until } from '../../../tools/support/until.ts'

const [ours, strangers] = [makeCertificates(Date.now()), makeCertificates(Date.now())]
const tls = { ca: ours.ca, ...ours.client }
const FILES = {
  'ca.crt': ours.ca,
  'node.crt': ours.node.cert,
  'node.key': ours.node.key,
  'authorities/one': ours.ca,
  'other.crt': strangers.node.cert,
  'other.key': strangers.node.key,
  'locked.key': createPrivateKey(ours.node.key).export({
    type: 'pkcs8',
    format: 'pem',
    cipher: 'aes-128-cbc',
    passphrase: 'sesame',
  }),
}

async function start(settings: Record<string, string | number> = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'slotscope-tls-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  mkdirSync(join(dir, 'authorities/inner'), { recursive: true })
  for (const [name, content] of Object.entries(FILES)) writeFileSync(join(dir, name), content)
  const [port = 0, plainPort = 0] = await freePorts(2)
  const all = {
    dir,
    port: plainPort,
    save: '',
    'repl-diskless-sync-delay': 0,
    'tls-port': port,
    'tls-cert-file': 'node.crt',
    'tls-key-file': 'node.key',
    'tls-ca-cert-file': 'ca.crt',
    ...settings,
  }
  const log: string[] = []
  const node = await startNode({
    argv: Object.entries(all).flatMap(([name, value]) => [`--${name}`, String(value)]),
    log: (_, line) => log.push(line),
  })
  onTestFinished(() => node.kill())
  return { node, dir, port, tls, plain: { port: plainPort }, log }
}

/** The version and cipher that a client gets, or "refused". */
async function handshake(port: number, options: ConnectionOptions = {}): Promise<string> {
  const socket = connectSecurely({ host: '127.0.0.1', port, ...tls, ...options })
  return once(socket, 'secureConnect')
    .then(
      () => `${socket.getProtocol()} ${socket.getCipher().name}`,
      () => 'refused',
    )
    .finally(() => socket.destroy())
}

describe('the TLS port', () => {
  it.each([
    ['yes', [true, false, false]],
    ['optional', [true, true, false]],
    ['no', [true, true, true]],
  ])('with tls-auth-clients %s lets in a good, no and a foreign certificate: %j', async (auth, expected) => {
    const { port } = await start({ 'tls-auth-clients': auth })
    expect(await askAt({ port }, 'PING')).toMatch(/^failed/)
    const answers = await Promise.all(
      [ours.client, {}, strangers.client].map((shown) => askAt({ port, tls: { ca: ours.ca, ...shown } }, 'PING')),
    )
    expect(answers.map((answer) => answer === 'PONG')).toEqual(expected)
  })

  it('takes a locked key, a folder of authorities, versions and ciphers', async () => {
    const server = await start({
      'tls-key-file': 'locked.key',
      'tls-key-file-pass': 'sesame',
      'tls-ca-cert-file': '',
      'tls-ca-cert-dir': 'authorities',
      'tls-ciphersuites': 'TLS_CHACHA20_POLY1305_SHA256',
      'slowlog-log-slower-than': 0,
    })
    expect(await handshake(server.port)).toBe('TLSv1.3 TLS_CHACHA20_POLY1305_SHA256')
    expect(await handshake(server.port, { maxVersion: 'TLSv1.2' })).toMatch(/^TLSv1.2/)
    expect(
      await askAt(
        server,
        'CONFIG',
        'SET',
        'tls-protocols',
        'TLSv1.2',
        'tls-ciphers',
        'ECDHE-ECDSA-AES256-GCM-SHA384',
        'tls-key-file-pass',
        'sesame',
      ),
    ).toBe('OK')
    expect(await handshake(server.port)).toBe('TLSv1.2 ECDHE-ECDSA-AES256-GCM-SHA384')
    expect(await handshake(server.port, { minVersion: 'TLSv1.3' })).toBe('refused')
    expect(await askAt(server, 'SLOWLOG', 'GET')).not.toContain('sesame')
  })

  it.each([
    [{ 'tls-cert-file': '' }, 'No tls-cert-file configured!'],
    [{ 'tls-ca-cert-file': '' }, 'Either tls-ca-cert-file or tls-ca-cert-dir'],
    [{ 'tls-ca-cert-file': 'node.key' }, 'no certificate found'],
    [{ 'tls-key-file': 'gone.key' }, 'tls-key-file gone.key: No such file'],
    [{ 'tls-key-file': 'other.key' }, 'key values mismatch'],
    [{ 'tls-key-file': 'locked.key' }, 'Failed to configure TLS'],
    [{ 'tls-protocols': 'SSLv3' }, 'Invalid tls-protocols'],
    [{ port: 0, 'cluster-enabled': 'yes' }, 'change tls-cluster'],
  ])('does not open with %j', async (settings, words) => {
    await expect(start(settings)).rejects.toThrow(words)
  })

  it('is opened, given a renewed certificate and closed by CONFIG SET, and stays as it was if that fails', async () => {
    const { port, plain, dir } = await start({ 'tls-port': 0 })
    expect(await askAt(plain, 'CONFIG', 'SET', 'tls-port', port)).toBe('OK')
    expect(await askAt(plain, 'CONFIG', 'SET', 'tls-key-file', 'other.key')).toContain(
      'Unable to update TLS configuration',
    )
    expect(await askAt(plain, 'CONFIG', 'SET', 'tls-port', plain.port)).toContain('Unable to listen on this port')
    expect(await askAt({ port, tls }, 'CONFIG', 'GET', 'tls-key-file')).toBe('tls-key-file node.key')
    writeFileSync(join(dir, 'node.crt'), strangers.node.cert)
    writeFileSync(join(dir, 'node.key'), strangers.node.key)
    expect(await askAt(plain, 'CONFIG', 'SET', 'tls-cert-file', 'node.crt')).toBe('OK')
    expect(await askAt({ port, tls: { ...tls, ca: strangers.ca } }, 'CONFIG', 'SET', 'tls-port', 0)).toBe('OK')
    expect(await handshake(port, { ca: strangers.ca })).toBe('refused')
  })

  it('closes with its node, although a client never ends its handshake', async () => {
    const server = await start()
    const closed = once(connect(server.port, '127.0.0.1').resume(), 'close')
    expect(await askAt(server, 'PING')).toBe('PONG')
    await Promise.all([server.node.stop(), closed])
  })
})

describe('TLS between nodes', () => {
  it('carries a snapshot and the stream, with the certificate that the replica has as a client', async () => {
    const primary = await start()
    await askAt(primary, 'SET', 'long', 'x'.repeat(2_000_000))
    const replica = await start({
      replicaof: `127.0.0.1 ${primary.port}`,
      'tls-replication': 'yes',
      'tls-cert-file': 'other.crt',
      'tls-key-file': 'other.key',
      'tls-client-cert-file': 'node.crt',
      'tls-client-key-file': 'node.key',
    })
    await until('it is online', async () =>
      (await askAt(primary, 'INFO', 'replication')).includes(`port=${replica.port},state=online`),
    )
    await askAt(primary, 'APPEND', 'long', 'y'.repeat(2_000_000))
    await until('all has arrived', async () => (await askAt(replica.plain, 'STRLEN', 'long')) === '4000000')
  })

  it('sends nothing to a server with a foreign certificate', async () => {
    const stranger = await start({ 'tls-cert-file': 'other.crt', 'tls-key-file': 'other.key' })
    const server = await start({ 'tls-replication': 'yes', 'tls-cluster': 'yes', masterauth: 'secret' })
    await askAt(server, 'SET', 'key', 'value')
    expect(await askAt(server, 'MIGRATE', '127.0.0.1', stranger.port, 'key', 0, 5000)).toMatch(/^IOERR/)
    await askAt(server, 'REPLICAOF', '127.0.0.1', stranger.port)
    await until('it gives up', () => server.log.some((line) => /SYNC.*certificate/.test(line)))
    expect(stranger.node.services.stats.netInputBytes).toBe(0)
  })

  it('lets nobody on the bus without a certificate, whatever clients need', async () => {
    const { port, log } = await start({
      'cluster-enabled': 'yes',
      'tls-cluster': 'yes',
      'tls-auth-clients': 'no',
      loglevel: 'verbose',
    })
    await askAt({ port: port + 10000, tls: { ca: ours.ca } }, 'PING')
    expect(log).toContainEqual(expect.stringMatching(/Error accepting cluster node connection.*certificate/))
  })
})
