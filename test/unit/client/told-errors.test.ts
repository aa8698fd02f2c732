import { describe, expect, it } from 'vitest'
import { ConnectFailure, failureOfError, failureOfReply } from '../../../src-main/client/connect-failure.ts'
import { clientMessages } from '../../../src-main/client/messages.ts'

const AT = { host: 'redis-1', port: 6379 }
const coded = (code: string, message = 'as it is'): Error => Object.assign(new Error(message), { code })
const named = (name: string, message: string): Error => Object.assign(new Error(message), { name })

describe('why a node could not be used', () => {
  it.each([
    [coded('ECONNREFUSED'), 'unreachable', 'Connection refused'],
    [coded('EHOSTUNREACH'), 'unreachable', 'No route to host'],
    [coded('ENETUNREACH'), 'unreachable', 'Network is unreachable'],
    [coded('ENOTFOUND'), 'unreachable', 'Name or service not known'],
    [coded('EAI_AGAIN'), 'unreachable', 'Temporary failure in name resolution'],
    [coded('ENOENT'), 'unreachable', 'No such file or directory'],
    [coded('EACCES'), 'unreachable', 'Permission denied'],
    [coded('EADDRNOTAVAIL'), 'unreachable', 'Cannot assign requested address'],
    [coded('EOTHER'), 'unreachable', 'as it is'],
    [coded('ETIMEDOUT'), 'timeout', 'Connection timed out'],
    [coded('ECONNRESET'), 'lost', 'Connection reset by peer'],
    [coded('EPIPE'), 'lost', 'Broken pipe'],
    [coded('CERT_HAS_EXPIRED'), 'tls', 'TLS: its certificate has expired'],
    [
      coded('UNABLE_TO_GET_ISSUER_CERT'),
      'tls',
      'TLS: its certificate is signed by a CA that is not trusted here; give that CA',
    ],
    [coded('ERR_SSL_WRONG_VERSION_NUMBER'), 'tls', 'TLS: it does not speak TLS; is this its plain port?'],
    [coded('ERR_OSSL_BAD_DECRYPT'), 'tls', 'TLS: the passphrase of the private key is missing or wrong'],
    [coded('ERR_TLS_CERT_ALTNAME_INVALID'), 'tls', 'TLS: as it is'],
    [coded('UNABLE_TO_DO'), 'tls', 'TLS: as it is'],
    [coded('EPROTO'), 'tls', 'TLS: as it is'],
    [named('ReplyProtocolError', 'unknown type H'), 'not-redis', 'unknown type H'],
    ['thrown', 'lost', 'thrown'],
  ])('is told by the error %s: %s', (error, reason, detail) => {
    expect(failureOfError(error, AT)).toMatchObject({ reason, detail, address: AT })
  })

  it('stays as it was found', () => {
    const failure = new ConnectFailure('no-auth', AT, 'NOAUTH')
    expect(failureOfError(failure, { host: 'other', port: 1 })).toBe(failure)
  })

  it.each([
    ['NOAUTH Authentication required.', 'no-auth'],
    ['WRONGPASS invalid username-password pair', 'wrong-password'],
    ['ERR invalid password', 'wrong-password'],
    ['ERR Client sent AUTH, but no password is set', 'wrong-password'],
    ['ERR AUTH <password> called without any password configured', 'wrong-password'],
    ['NOPERM this user has no permissions', 'no-permission'],
    ['ERR This instance has cluster support disabled', 'not-a-cluster'],
    ['DENIED Redis is running in protected mode', 'refused'],
    ['ERR unknown command', undefined],
    ['LOADING, then NOAUTH WRONGPASS NOPERM DENIED', undefined],
    ['an ERR Client sent AUTH, but no password is set', undefined],
  ])('is told by the reply %s: %s', (message, reason) => {
    const failure = failureOfReply(message, AT)
    expect([failure?.reason, failure?.detail]).toEqual([reason, reason && message])
  })

  it.each([
    [
      'unreachable',
      'x',
      'No server answers at redis-1:6379 (x). Check the host and the port, and that the server is running.',
    ],
    [
      'timeout',
      'x',
      'redis-1:6379 did not answer in time (x). Check the address, firewalls, and that the server is not blocked.',
    ],
    [
      'not-a-cluster',
      'x',
      'redis-1:6379 is a Redis server without cluster mode. Start it with "cluster-enabled yes", or give a node of a cluster.',
    ],
    ['not-redis', 'x', 'redis-1:6379 does not speak the Redis protocol (x). Check the port; a TLS port needs TLS.'],
    ['no-auth', 'x', 'redis-1:6379 asks for a password. Give one.'],
    ['wrong-password', 'x', 'redis-1:6379 did not accept the user name or password (x).'],
    ['no-permission', 'x', 'The user may not do this on redis-1:6379 (x). Ask for the permission or use another user.'],
    ['lost', 'x', 'The connection to redis-1:6379 was lost (x).'],
    ['refused', 'x', 'redis-1:6379 refused the connection (x).'],
    ['tls', 'TLS: its certificate has expired', 'No TLS connection to redis-1:6379: its certificate has expired.'],
    ['tunnel', 'x', 'The SSH tunnel through redis-1:6379 failed: x.'],
    [
      'host-key',
      clientMessages.otherHostKey('SHA256:b', 'SHA256:a'),
      'The SSH server redis-1:6379 shows another key than before: SHA256:b, expected SHA256:a. Somebody may be intercepting the connection. Go on only if you know why the key changed.',
    ],
    [
      'host-key',
      'SHA256:b',
      'The SSH server redis-1:6379 is not known yet. Its key is SHA256:b; accept it if it is the right one.',
    ],
    [
      'wrong-node',
      'x',
      'Another node than expected answers at redis-1:6379 (x). Check the address map: two clusters must not be mixed.',
    ],
    [
      'foreign',
      '',
      'redis-1:6379 is another machine than the one you connected to, so it was not asked: the server that named it may be hostile. Trust the addresses the cluster announces, or map them.',
    ],
  ] as const)('is said with what to do (%s)', (reason, detail, message) => {
    expect(new ConnectFailure(reason, AT, detail).message).toBe(message)
  })
})
