import { expect, it } from 'vitest'
import {
  type Rewriting,
  rewrittenRedirect,
  rewrittenTable,
} from '../../../src-main/proxy/recording/rewritten-addresses.ts'
import { arrayReply, bulkReply } from '../../../src-main/proxy/replies.ts'

const ID = 'a'.repeat(40)
const rewriting: Rewriting = {
  askedHost: 'asked',
  protocol: 2,
  isTls: false,
  isClusterTls: true,
  addressFor: ({ host, port }) => ({ host: `via-${host}`, port: port + 1 }),
}
const list = (...items: readonly (string | number)[]): string =>
  arrayReply(
    items.map((item) => (typeof item === 'number' ? `:${item}\r\n` : item.endsWith('\n') ? item : bulkReply(item))),
  )

it.each([
  ['-MOVED 1 10.0.0.1:7000\r\n', '-MOVED 1 via-10.0.0.1:7001\r\n'],
  ['-ASK 1 :7000\r\n', '-ASK 1 via-asked:7001\r\n'],
  ['-ERR MOVED 1 a:1\r\n', '-ERR MOVED 1 a:1\r\n'],
])('turns %j into %j', (error, rewritten) => expect(rewrittenRedirect(error, rewriting)).toBe(rewritten))

it('leaves no host name in CLUSTER SLOTS by which a client could go past the proxy', () => {
  const slots = (host: string, port: number, more: string): string => list(list(0, 16383, list(host, port, ID, more)))
  expect(rewrittenTable(slots('', 7000, list('hostname', 'inside', 'availability-zone', 'a')), rewriting)).toBe(
    slots('via-asked', 7001, list('availability-zone', 'a')),
  )
})

it('gives the port of CLUSTER SHARDS that the application can use, where only the cluster speaks TLS', () => {
  const shards = (...fields: readonly (string | number)[]): string =>
    list(list('slots', list(0, 16383), 'nodes', list(list('id', ID, ...fields))))
  expect(
    rewrittenTable(
      shards('port', 6000, 'tls-port', 7000, 'ip', '10.0.0.1', 'endpoint', 'inside', 'hostname', 'inside'),
      rewriting,
    ),
  ).toBe(shards('port', 7001, 'ip', 'via-inside', 'endpoint', 'via-inside', 'hostname', ''))
})

it('rewrites the lines of CLUSTER NODES of any version, but not a node without an address', () => {
  const lines = (...addresses: readonly string[]): string =>
    bulkReply(addresses.map((address) => `${ID} ${address} master - 0 0 1 connected\n`).join(''))
  expect(
    rewrittenTable(lines('10.0.0.1:7000', ':7000@17000,inside,tls-port=1', '::1:7000@17000', ':0@0'), rewriting),
  ).toBe(lines('via-10.0.0.1:7001', 'via-asked:7001@17000', 'via-::1:7001@17000', ':0@0'))
})
