import { describe, expect, it } from 'vitest'
import {
  ConnectFailure,
  type ConnectFailureReason,
  failureOfError,
} from '../../../../src-main/client/connect-failure.ts'
import { toldZh } from '../../../../src-renderer/i18n/told-zh.ts'

const REASONS: Readonly<Record<ConnectFailureReason, string>> = {
  unreachable: 'Connection refused',
  timeout: 'Connection timed out',
  'not-a-cluster': '',
  'not-redis': 'x',
  'no-auth': 'NOAUTH',
  'wrong-password': 'WRONGPASS',
  'no-permission': 'NOPERM',
  lost: 'Server closed the connection',
  refused: 'DENIED',
  tls: 'TLS: its certificate has expired',
  tunnel: 'no SSH server answered in time',
  'host-key': 'SHA256:abc',
  'wrong-node': 'expected aaaa…, found bbbb…',
  'wrong-server': '',
  'unproven-server': '',
  foreign: '',
}

describe('reasons in Chinese', () => {
  it('are there for every way in which a node cannot be used', () => {
    for (const [reason, detail] of Object.entries(REASONS)) {
      const { message } = new ConnectFailure(reason as ConnectFailureReason, { host: '127.0.0.1', port: 7000 }, detail)
      expect(toldZh(message), message).toMatch(/127\.0\.0\.1:7000.*[\u4e00-\u9fff]|[\u4e00-\u9fff].*127\.0\.0\.1:7000/)
      expect(toldZh(message), message).not.toMatch(/Check|Ask for|Give one|Somebody/)
    }
  })

  it.each([
    'ECONNREFUSED',
    'ENOTFOUND',
    'CERT_HAS_EXPIRED',
    'DEPTH_ZERO_SELF_SIGNED_CERT',
    'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
    'ERR_SSL_WRONG_VERSION_NUMBER',
    'ERR_OSSL_BAD_DECRYPT',
  ])('reach into the detail of %s', (code) => {
    const { message } = failureOfError(Object.assign(new Error('x'), { code }), { host: '127.0.0.1', port: 7000 })
    expect(toldZh(message).replaceAll(/TLS|CA/g, '')).not.toMatch(/[a-z]{3}/i)
  })

  it('are there for what a check finds', () => {
    for (const finding of [
      "Nodes don't agree about configuration!",
      'Not all 16384 slots are covered by nodes.',
      'Node 127.0.0.1:7001 has slots in migrating state (1,2).',
      "Sorry, can't connect to node 127.0.0.1:7001",
      'Node 127.0.0.1:7001 is still joining (handshake).',
    ]) {
      expect(toldZh(finding), finding).toMatch(/[\u4e00-\u9fff]/)
    }
  })

  it('reach into what else was tried', () => {
    expect(
      toldZh('Connection refused; also tried 127.0.0.1:7001: Connection refused, 127.0.0.1:7002: Connection timed out'),
    ).toBe('连接被拒绝；还尝试了 127.0.0.1:7001：连接被拒绝，127.0.0.1:7002：连接超时')
  })

  it('leave a server’s own words as they are', () => expect(toldZh('ERR unknown command')).toBe('ERR unknown command'))
})
