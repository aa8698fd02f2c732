import { X509Certificate } from 'node:crypto'
import { duplexPair, type Duplex } from 'node:stream'
import { TLSSocket, type TLSSocketOptions } from 'node:tls'
import { describe, expect, it } from 'vitest'
import { secured } from '../../../../src-main/client/transport/tls-layer.ts'
import type { NodeStream } from '../../../../src-main/client/transport/node-stream.ts'
import type { TlsSettings } from '../../../../src-main/client/credentials.ts'
import { CERTIFICATE, CERTIFICATE_KEY } from './test-certificate.ts'

const NAMED = { host: 'redis.test', port: 6379 }
const BY_ADDRESS = { host: '224.0.0.7', port: 6379 }

function ends(serve: (stream: Duplex) => void): NodeStream {
  const [ours, theirs] = duplexPair()
  serve(theirs)
  return Object.assign(ours, { setNoDelay: () => ours, setKeepAlive: () => ours, setTimeout: () => ours })
}

/** A server that repeats what it hears; `asked` collects the names it was asked for. */
function tlsServer(options: TLSSocketOptions = {}, asked: string[] = []): NodeStream {
  return ends((stream) => {
    const server = new TLSSocket(stream, {
      isServer: true,
      cert: CERTIFICATE,
      key: CERTIFICATE_KEY,
      SNICallback: (name, done) => (asked.push(name), done(null)),
      ...options,
    })
    server.on('error', () => undefined).on('data', (data) => server.write(data))
  })
}
async function spoken(stream: NodeStream, settings: TlsSettings, address = NAMED): Promise<string> {
  const socket = await secured(stream, address, settings, 5000)
  socket.write('PING')
  const heard = await new Promise<string>((resolve, reject) =>
    socket.once('data', (data) => resolve(String(data))).once('error', reject),
  )
  socket.destroy()
  return heard
}

describe('TLS with a node', () => {
  it('is spoken where its certificate is trusted and for the host that was dialled', async () => {
    const asked: string[] = []
    expect(await spoken(tlsServer({}, asked), { ca: CERTIFICATE })).toBe('PING')
    expect(
      await spoken(tlsServer({}, asked), { ca: Buffer.from(new X509Certificate(CERTIFICATE).raw) }, BY_ADDRESS),
    ).toBe('PING')
    expect(asked).toEqual(['redis.test'])
  })

  it('is spoken for the server name that was given, whatever host was dialled', async () => {
    const asked: string[] = []
    expect(
      await spoken(tlsServer({}, asked), { ca: CERTIFICATE, servername: 'redis.test' }, { host: '224.0.0.9', port: 1 }),
    ).toBe('PING')
    await expect(spoken(tlsServer({}, asked), { ca: CERTIFICATE, servername: 'other.test' })).rejects.toMatchObject({
      reason: 'tls',
      detail: expect.stringContaining('other.test'),
    })
    expect(asked).toEqual(['redis.test', 'other.test'])
  })

  it('is refused where the certificate is not trusted, unless nobody wants to know', async () => {
    const untrusted = 'TLS: its certificate is self-signed and not trusted here; give it, or its CA, as the CA'
    await expect(spoken(tlsServer(), {})).rejects.toMatchObject({ reason: 'tls', address: NAMED, detail: untrusted })
    expect(await spoken(tlsServer(), { rejectUnauthorized: false })).toBe('PING')
  })

  it('is refused where the certificate is for another host', async () => {
    await expect(spoken(tlsServer(), { ca: CERTIFICATE }, { host: '224.0.0.9', port: 1 })).rejects.toMatchObject({
      reason: 'tls',
      detail: expect.stringMatching(/^TLS: .*224\.0\.0\.9/),
    })
  })

  it('carries our own certificate to a server that asks for one', async () => {
    const wanting = { requestCert: true, rejectUnauthorized: true, ca: CERTIFICATE }
    const own = { ca: CERTIFICATE, cert: CERTIFICATE, key: CERTIFICATE_KEY }
    expect(await spoken(tlsServer(wanting), own)).toBe('PING')
    expect(await spoken(tlsServer(wanting), { ...own, cert: Buffer.from(new X509Certificate(CERTIFICATE).raw) })).toBe(
      'PING',
    )
  })

  it.each([
    [
      'a certificate that is none',
      { ca: CERTIFICATE, cert: 'x', key: CERTIFICATE_KEY },
      'TLS: the certificate file contains no certificate',
    ],
    ['a CA that is none', { ca: Buffer.from('x') }, 'TLS: the certificate file contains no certificate'],
  ])('is not tried with %s, and the way to the node is closed', async (_, settings, detail) => {
    const stream = tlsServer()
    await expect(spoken(stream, settings)).rejects.toMatchObject({ reason: 'tls', detail })
    expect(stream.destroyed).toBe(true)
  })

  it('is no matter for a server that speaks plainly, or hangs up', async () => {
    const plain = ends((stream) => stream.once('data', () => stream.write('-ERR Protocol error\r\n')))
    await expect(spoken(plain, { ca: CERTIFICATE })).rejects.toMatchObject({
      reason: 'tls',
      detail: 'TLS: it does not speak TLS; is this its plain port?',
    })
    const leaving = ends((stream) => stream.once('data', () => stream.destroy()))
    await expect(spoken(leaving, { ca: CERTIFICATE })).rejects.toMatchObject({
      reason: 'tls',
      detail: expect.stringMatching(/^TLS: /),
    })
  })

  it('is given up when the server says nothing', async () => {
    const silent = ends((stream) => stream.resume())
    await expect(secured(silent, NAMED, { ca: CERTIFICATE }, 20)).rejects.toMatchObject({
      reason: 'timeout',
      detail: 'Connection timed out',
    })
    expect(silent.destroyed).toBe(true)
  })
})
