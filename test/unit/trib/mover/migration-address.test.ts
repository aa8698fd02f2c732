import { describe, expect, it, vi } from 'vitest'
import { migrationAddress } from '../../../../src-main/trib/mover/migration-address.ts'
import { ModelCluster } from './model/model-cluster.ts'

type Settings = Readonly<Record<string, string>>

/** Where the source reaches the target when both say this of themselves. */
async function find(
  target: Settings,
  source: Settings = { 'tls-cluster': 'no' },
  listed?: string,
): Promise<{ readonly host: string; readonly port: number }> {
  const cluster = ModelCluster.start([1])
  for (const [name, value] of Object.entries(target)) cluster.target.settings.set(name, value)
  for (const [name, value] of Object.entries(source)) cluster.source.settings.set(name, value)
  const { nodeId } = cluster.target
  if (listed !== undefined)
    cluster.source.when(
      /CLUSTER NODES/,
      () => `${cluster.source.nodeId} :7000@17000 myself,master - 0 0 1 connected 1\n${listed}`,
    )
  return migrationAddress(await cluster.node(cluster.source), await cluster.node(cluster.target), nodeId)
}

const PORTS = { port: '6379', 'tls-port': '6380' }
const LISTED = { host: '127.0.0.1', port: 7001 }

describe('the port by which a source sends keys', () => {
  it.each<[string, Settings, Settings, number]>([
    ['is the one without TLS', PORTS, { 'tls-cluster': 'no' }, 6379],
    ['is the one for TLS when nodes speak TLS', PORTS, { 'tls-cluster': 'yes' }, 6380],
    [
      'is the announced one',
      { ...PORTS, 'cluster-announce-port': '7777', 'cluster-announce-tls-port': '8888' },
      { 'tls-cluster': 'no' },
      7777,
    ],
    [
      'is the announced one for TLS',
      { ...PORTS, 'cluster-announce-port': '7777', 'cluster-announce-tls-port': '8888' },
      { 'tls-cluster': 'yes' },
      8888,
    ],
    [
      'is its own when none is announced',
      { ...PORTS, 'cluster-announce-port': '0', 'cluster-announce-tls-port': '0' },
      { 'tls-cluster': 'yes' },
      6380,
    ],
    ['is the listed one when the source says nothing of TLS', PORTS, {}, 7001],
    [
      'is the listed one when the target does not tell its port',
      { 'tls-port': '6380' },
      { 'tls-cluster': 'yes' },
      7001,
    ],
    ['is the listed one when the target knows no TLS', { port: '6379' }, { 'tls-cluster': 'no' }, 7001],
  ])('%s', async (_, target, source, port) => expect(await find(target, source)).toEqual({ host: '127.0.0.1', port }))

  it.each([
    ['yes', { port: '6379', 'tls-port': '0' }, 'TLS', 'a tls-port'],
    ['no', { port: '0', 'tls-port': '6380' }, 'no TLS', 'a port'],
  ])('is missed before anything changes, with tls-cluster %s', async (usesTls, target, speaks, give) => {
    await expect(find(target, { 'tls-cluster': usesTls })).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: [
        `[ERR] Node 127.0.0.1:7000 speaks ${speaks} to other nodes (tls-cluster ${usesTls}), and node 127.0.0.1:7001 has no such port.`,
        `      Give 127.0.0.1:7001 ${give}, or set tls-cluster to the same everywhere.`,
      ],
    })
  })
})

describe('the host by which a source sends keys', () => {
  const OTHER = { 'cluster-announce-client-ipv4': '203.0.113.5' }

  it.each<[string, Settings, string]>([
    [
      'is the one that all are told',
      { 'cluster-announce-client-ipv4': '', 'cluster-announce-client-ipv6': '', 'cluster-announce-ip': '10.0.0.5' },
      '127.0.0.1',
    ],
    [
      'is the one announced to nodes, where clients are told another',
      { ...OTHER, 'cluster-announce-ip': '10.0.0.5', bind: '10.0.0.6' },
      '10.0.0.5',
    ],
    [
      'is the first that the target listens on, where none is announced',
      { ...OTHER, 'cluster-announce-ip': '', bind: '10.0.0.6 127.0.0.1' },
      '10.0.0.6',
    ],
    ['is the listed one where a server has no other for clients', { bind: '10.0.0.6' }, '127.0.0.1'],
    ['is the listed one where the target does not say where it listens', OTHER, '127.0.0.1'],
    ['is not a star', { ...OTHER, bind: '* -::*' }, '127.0.0.1'],
    ['is not a wildcard', { ...OTHER, bind: '0.0.0.0 ::' }, '127.0.0.1'],
    [
      'is not loopback, where the target listens elsewhere, too',
      { ...OTHER, bind: '127.0.0.2 -::1 10.0.0.6' },
      '10.0.0.6',
    ],
    ['is loopback, where it listens nowhere else', { ...OTHER, bind: '127.0.0.2' }, '127.0.0.2'],
    ['may be an IPv6 address', { 'cluster-announce-client-ipv6': '2001:db8::5', bind: 'fd00::6' }, 'fd00::6'],
  ])('%s', async (_, target, host) => expect(await find(target)).toEqual({ ...LISTED, host }))

  it('is the one we know, where the source has yet to hear it', async () => {
    expect(await find({}, {}, `${'b'.repeat(40)} :7055@17055 master - 0 0 2 connected`)).toEqual(LISTED)
    expect(await find({}, {}, `${'b'.repeat(40)} 10.0.0.7:7055@17055 master - 0 0 2 connected`)).toEqual({
      host: '10.0.0.7',
      port: 7055,
    })
  })

  it.each<[string, Settings, boolean]>([
    ['is not tried out if it is announced to nodes', { ...OTHER, 'cluster-announce-ip': '10.0.0.5' }, false],
    ['is tried out if it is only a guess', { ...OTHER, bind: '10.0.0.6' }, true],
  ])('%s', async (_, settings, isTried) => {
    const cluster = ModelCluster.start([1])
    for (const [name, value] of Object.entries(settings)) cluster.target.settings.set(name, value)
    const source = await cluster.node(cluster.source)
    const sendAll = vi.spyOn(source, 'sendAll')
    await migrationAddress(source, await cluster.node(cluster.target), cluster.target.nodeId)
    expect(sendAll.mock.calls.some(([[command]]) => command?.[0] === 'RANDOMKEY')).toBe(isTried)
  })

  it('is not guessed where the source does not know the target', async () => {
    await expect(find({}, {}, '')).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7000 does not know node 127.0.0.1:7001.'],
    })
  })
})
