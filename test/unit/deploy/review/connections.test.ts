import { describe, expect, it } from 'vitest'
import { edited, type Folder, found } from './reviewing.ts'

const FILES = 'tls-cert-file c\ntls-key-file k\ntls-ca-cert-file c\n'
const CREATE = 'redis-cli --cluster create 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003'
const onlyTls = (port: number): string => `${FILES}port 0\ntls-port ${port}\ntls-replication yes\n`

/** A script that starts a server for each port. Those from 8000 on are sentinels. */
function started(confs: Readonly<Record<number, string>>, last = ''): Folder {
  const starts = Object.keys(confs).map(
    (port) => `redis-server ${port}/r.conf${Number(port) >= 8000 ? ' --sentinel' : ''}\n`,
  )
  const files = Object.entries(confs).map(
    ([port, conf]) =>
      [`${port}/r.conf`, `port ${port}\nbind 127.0.0.1\ndaemonize yes\ndir ${port}\n${conf}\n`] as const,
  )
  return { 'start.sh': `#!/bin/sh\n${starts.join('')}${last}\n`, ...Object.fromEntries(files) }
}

const each = (ports: readonly number[], conf: (port: number) => string): Record<number, string> =>
  Object.fromEntries(ports.map((port) => [port, conf(port)]))
const cluster = (conf: (port: number) => string, create: string, ports = [7001, 7002, 7003]): Folder =>
  started(
    each(ports, (port) => `cluster-enabled yes\n${conf(port)}`),
    create,
  )
const codes = (folder: Folder): string[] => [...new Set(found(folder).map((line) => line.split(' ')[0]!))]

it.each<[string, number, string[]]>([
  ['yes', 7101, []],
  ['no', 7001, []],
  ['yes', 7001, ['tls-to-plain']],
  ['no', 7101, ['plain-to-tls']],
])('a replica with tls-replication %s and port %d', (usesTls, port, findings) => {
  expect(
    codes(
      started({
        7001: `${FILES}tls-port 7101`,
        7002: `${FILES}tls-replication ${usesTls}\nreplicaof 127.0.0.1 ${port}`,
      }),
    ),
  ).toEqual(findings)
})

describe('sentinels', () => {
  const watched = (server: (port: number) => string, sentinel: (port: number) => string): Folder =>
    started({
      7001: server(7001),
      7002: `${server(7002)}\nreplicaof 127.0.0.1 7001`,
      ...each([8001, 8002, 8003], (port) => `${sentinel(port)}sentinel monitor m 127.0.0.1 7001 2`),
    })

  it('need TLS toward their servers and each other', () => {
    expect(codes(watched(onlyTls, onlyTls))).toEqual([])
    expect(codes(watched(onlyTls, () => ''))).toEqual(['plain-to-tls'])
    expect(codes(watched(onlyTls, () => `${FILES}tls-replication yes\n`))).toEqual(['tls-to-plain'])
  })

  it.each<[string, string[]]>([
    ['slave-priority 0', ['no-replica']],
    ['slave-priority 1', []],
    ['min-slaves-to-write 2', ['too-few-replicas', 'unread-part']],
    ['min-slaves-to-write 1', []],
  ])('watch servers with the old name in %s', (line, findings) => {
    expect(
      codes(
        watched(
          () => line,
          () => '',
        ),
      ),
    ).toEqual(findings)
  })
})

it.each<[string, string, string[]]>([
  ['--cert c --key k', '', []],
  ['', 'tls-auth-clients no', []],
  ['', '', ['tls-incomplete start.sh --cert FILE --key FILE']],
])('a create command with TLS and %j, for nodes with %j', (options, line, findings) => {
  expect(
    found(
      cluster(
        (port) => `${onlyTls(port)}tls-cluster yes\n${line}`,
        `${CREATE} --cluster-yes --tls --cacert c ${options}`,
      ),
    ),
  ).toEqual(findings)
})

it('does not take a probe without a client certificate for answered', () => {
  const files = {
    'compose.yaml':
      'services: { a: { image: "redis:7.4", command: /in/r.conf, volumes: [".:/in"], healthcheck: { test: redis-cli --tls --cacert c --cert c --key k ping } } }',
    'r.conf': onlyTls(6379).replace(/file /g, 'file /in/'),
    c: '',
    k: '',
  }
  expect(codes(files)).toEqual(['standalone'])
  expect(codes(edited(files, 'compose.yaml', '--cert c --key k', ''))).toEqual(['standalone', 'run-time-step'])
})

it('counts the replicas of a shard for min-replicas-to-write', () => {
  const needsOne = (): string => 'min-replicas-to-write 1'
  expect(codes(cluster(needsOne, `${CREATE} --cluster-yes`))).toEqual(['too-few-replicas'])
  expect(
    codes(
      cluster(
        needsOne,
        `${CREATE} 127.0.0.1:7004 127.0.0.1:7005 127.0.0.1:7006 --cluster-replicas 1 --cluster-yes`,
        [7001, 7002, 7003, 7004, 7005, 7006],
      ),
    ),
  ).toEqual([])
})

it.each<[string, string[]]>([
  ['yes', ['not-confirmed']],
  ['echo y', ['not-confirmed']],
  ['echo YES', ['not-confirmed']],
  ['date', ['unknown-value']],
  ['yes yes', []],
  ['echo yes', []],
])('answers a create command with %s', (answer, findings) => {
  expect(codes(cluster(() => '', `${answer} | ${CREATE}`))).toEqual(findings)
})
