import { Duplex } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import type { NodeStream } from '../../../src-main/client/transport/node-stream.ts'
import { NodeConnection } from '../../../src-main/client/node-connection.ts'
import { nodeAt } from './memory-nodes.ts'

const failing = (code: string): Error => Object.assign(new Error(code), { code })

/** Looks at a node over a stream that breaks, at once or when the first command is sent. */
function look(error: Error, isBrokenBefore: boolean): Promise<NodeConnection> {
  const stream = new Duplex({ read: () => undefined, write: (_, __, done) => done(error) }).on('error', () => undefined)
  if (isBrokenBefore) stream.destroy(error)
  const forward = (): Promise<NodeStream> =>
    Promise.resolve(
      Object.assign(stream, {
        setNoDelay: () => stream,
        setKeepAlive: () => stream,
        setTimeout: () => stream,
      }) as NodeStream,
    )
  return NodeConnection.open({
    address: nodeAt(1),
    path: new NetworkPath({ tunnel: { forward, close: () => undefined } }),
    credentials: { password: 'x' },
    commandTimeoutMs: 1000,
  })
}

describe('a connection that breaks before the first answer', () => {
  it.each([true, false])(
    'is told with what the stream said, not that it closed (broken before: %s)',
    async (isBrokenBefore) => {
      await expect(look(failing('ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED'), isBrokenBefore)).rejects.toMatchObject({
        reason: 'tls',
        detail: 'TLS: it asks for a client certificate',
        address: nodeAt(1),
      })
      await expect(look(failing('ECONNRESET'), isBrokenBefore)).rejects.toMatchObject({
        reason: 'lost',
        detail: 'it closed the connection without a reply; is this a TLS port?',
      })
    },
  )
})
