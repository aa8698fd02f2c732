import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { preferredEndpointType, withPreferredEndpoints } from '../../../src-main/client/replies/preferred-endpoints.ts'
import { targetNodesIn } from '../../../src-main/terminal/broadcast/node-roll.ts'

const id = (letter: string): string => letter.repeat(40)
const TEXT = [
  `${id('a')} 10.0.0.1:6379@16379,redis-1.test myself,master - 0 0 1 connected 0-8191`,
  `${id('b')} 10.0.0.2:6379@16379,redis-2.test master - 0 0 2 connected 8192-16383`,
  `${id('c')} 10.0.0.3:6379@16379 master - 0 0 3 connected`,
].join('\n')
const lines = parseClusterNodes(TEXT)
const asked = { host: '10.0.0.1', port: 6379 }

/** CLUSTER SLOTS as a server answers it, each owner under that host. */
function slots(...hosts: readonly (string | undefined)[]): RespValue {
  const node = (host: string | undefined, letter: string): RespValue => ({
    type: 'array',
    items: [
      host === undefined ? { type: 'nil' } : { type: 'bulk', bytes: host },
      { type: 'integer', value: 6379n },
      { type: 'bulk', bytes: id(letter) },
      { type: 'array', items: [] },
    ],
  })
  return {
    type: 'array',
    items: hosts.map((host, i) => ({
      type: 'array',
      items: [{ type: 'integer', value: 0n }, { type: 'integer', value: 1n }, node(host, 'ab'[i]!)],
    })),
  }
}

describe('the endpoints a cluster prefers', () => {
  it('are told by CLUSTER SLOTS: addresses, names, or none', () => {
    expect(preferredEndpointType(slots('10.0.0.1', '10.0.0.2'), lines)).toBe('ip')
    expect(preferredEndpointType(slots('redis-1.test', 'redis-2.test'), lines)).toBe('hostname')
    expect(preferredEndpointType(slots('?', '10.0.0.2'), lines)).toBe('hostname')
    expect(preferredEndpointType(slots(undefined, undefined), lines)).toBe('unknown-endpoint')
    expect(preferredEndpointType({ type: 'error', message: 'NOPERM' }, lines)).toBe('ip')
  })

  it('are where nodes are dialled; the address stays known, and a node without a name keeps it', () => {
    expect(withPreferredEndpoints(lines, 'hostname', asked).map(({ address, ip }) => [address.host, ip])).toEqual([
      ['redis-1.test', '10.0.0.1'],
      ['redis-2.test', '10.0.0.2'],
      ['10.0.0.3', undefined],
    ])
    expect(
      withPreferredEndpoints(lines, 'unknown-endpoint', { host: 'proxy.test', port: 1 }).map(
        ({ address }) => address.host,
      ),
    ).toEqual(['proxy.test', 'proxy.test', 'proxy.test'])
    expect(withPreferredEndpoints(lines, 'ip', asked)).toEqual(lines)
  })

  it('never lead from this machine to another', () => {
    const here = parseClusterNodes(TEXT.replaceAll(/10\.0\.0\.\d/g, '127.0.0.1'))
    expect(
      withPreferredEndpoints(here, 'hostname', { host: '127.0.0.1', port: 6379 }).map(({ address }) => address.host),
    ).toEqual(['127.0.0.1', '127.0.0.1', '127.0.0.1'])
  })

  it('are where a command for several nodes goes', () => {
    const placed = (all: typeof lines) =>
      withPreferredEndpoints(all, preferredEndpointType(slots('redis-1.test', 'redis-2.test'), all), asked)
    expect(targetNodesIn(TEXT, asked, 'masters', placed).map(({ host }) => host)).toEqual([
      'redis-1.test',
      'redis-2.test',
      '10.0.0.3',
    ])
  })
})
