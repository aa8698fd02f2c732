import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../../src-main/client/replies/nodes.ts'
import { evidenceText } from '../../../../src-main/doctor/evidence-file.ts'
import { readInputs } from '../../../../src-main/doctor/text/read-inputs.ts'
import { findingsOf } from '../../../tools/support/snapshots.ts'
import { CHECK, CLUSTER_INFO, idOf, info, LOG, nodes, read, REDIS_CONF, SENTINEL_CONF, SHARDS } from './samples.ts'

const FORMS: Record<string, (text: string) => string | Buffer> = {
  'quoted in mail': (text) => text.replace(/^/gm, '> > '),
  'in a fence, with prose': (text) => `Our cluster is odd.\n\`\`\`shell\n${text}\`\`\`\nport is open, any idea?`,
  'in backticks': (text) => text.replace(/.+/g, '`$&`'),
  'run together': (text) => `10.0.0.1:6379> cluster nodes ${text.replaceAll('\n', ' ')}`,
  'in a JSON log': (text) => JSON.stringify({ level: 'debug', reply: text, thread: 'main' }),
  'as a quoted string': (text) => JSON.stringify(text.replaceAll('\n', '\r\n')),
  'double-spaced': (text) => text.replaceAll('\n', '\n\n'),
  'with tabs': (text) => text.replaceAll(' ', '\t'),
  'with no-break spaces': (text) => text.replaceAll(' ', '\u00a0 '),
  'in color': (text) => text.replace(/master|ok/g, '\x1b[01;31m\x1b[K$&\x1b[m'),
  'with CR as an editor shows it': (text) => text.replace(/\r?\n/g, '^M\n'),
  'with timestamps': (text) => text.replace(/.+/g, '2026-01-02T06:00:00.123Z $&'),
  'with CR': (text) => text.replaceAll('\n', '\r'),
  'with BOM and CRLF': (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`,
  'in UTF-16LE': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'in UTF-16BE without BOM': (text) => Buffer.from(text, 'utf16le').swap16(),
  'in a code page': (text) => Buffer.from(`Grüße\n${text.replaceAll(' ', '\xa0')}`, 'latin1'),
  gzipped: (text) => gzipSync(text),
  'after the prefix of Compose': (text) => text.replace(/.+/g, 'redis-1  | $&'),
  'wrapped by a terminal': (text) => text.replace(/.{80}/g, '$&\n'),
  'wrapped by mail': (text) => text.replace(/(?=.{73})(.{1,72}) /g, '$1\n'),
}

describe.each(Object.entries(FORMS))('text %s', (_, form) => {
  it('gives the same nodes', async () => {
    expect((await read(form(nodes()))).servers).toEqual([
      { address: '10.0.0.1:6379', view: parseClusterNodes(nodes()) },
    ])
  })

  it('gives the same fields', async () => {
    expect((await read(form(CLUSTER_INFO))).first.clusterInfo).toEqual((await read(CLUSTER_INFO)).first.clusterInfo)
    expect((await read(form(info(1)))).first.info).toEqual((await read(info(1))).first.info)
  })
})

describe('node lines', () => {
  it.each([
    ['without any separator', nodes().replaceAll('\n', '')],
    ['with a remark', nodes().replace('0-5460', '0-5460 <- restarted 3 times')],
    ['with a port after them', `${nodes()}7001\n`],
    [
      'cut within a slot',
      nodes().replace('0-5460', '0-54\n60').replace('5461-', '54\n61-').replace('-16383', '\n-16383'),
    ],
    ['as a table', nodes().replaceAll(' ', ' | ').replace(/.+/g, '| $& |')],
    ['with a flag in upper case', nodes().replace(',master', ',MASTER')],
    ['without bus ports', nodes().replaceAll('@16379', '')],
    ['with a shortened id', nodes().replace(idOf(1), `${idOf(1).slice(0, 8)}...`)],
    ['with an id that lost its first digit', nodes().slice(1)],
    ['with the file name that grep adds', nodes().replace(/.+/g, 'out.txt:$&')],
  ])('%s', async (_, text) => {
    expect((await read(text)).first.view).toEqual(parseClusterNodes(nodes()))
  })

  it('may arrive byte by byte', async () => {
    const chunks = [...Buffer.from(nodes().replaceAll('\n', '\r\n'), 'utf16le')].map((byte) => Uint8Array.of(byte))
    expect((await readInputs([{ name: '-', chunks }])).snapshot.servers[0]!.view).toEqual(parseClusterNodes(nodes()))
  })

  it('may have names for ids, IPv6, and the fields of nodes.conf', async () => {
    const { first } = await read(
      'M1 fd00::1:6379@16379,,tls-port=0,shard-id=abc myself,master - 0 0 1 connected 0-16383 [5->-M2]\nvars currentEpoch 6 lastVoteEpoch 0',
    )
    expect(first).toMatchObject({
      address: 'fd00::1:6379',
      viewSource: 'nodes.conf',
      shardIds: new Map([['M1', 'abc']]),
      view: [{ migrating: [{ slot: 5, toNodeId: 'M2' }] }],
    })
  })

  it.each(['x.x.x.x', '10.0.*.*', '<redacted>'])('with the host masked as %s raise no alarm', async (mask) => {
    const found = await read(nodes().replace(/10\.0\.0\.\d/g, mask))
    expect(found.first.view).toHaveLength(6)
    expect(findingsOf(found)).toEqual([])
  })

  it('that are damaged are named, and the others kept', async () => {
    const { first, said } = await read(`Help!\n${nodes().replace(' 2 connected 5461-10922', '')}`)
    expect(first.view).toHaveLength(5)
    expect(said).toBe(
      'CLUSTER NODES of 10.0.0.1:6379; the list of nodes is incomplete; 1 damaged node line left out (line 3); 1 line not recognized (line 1)',
    )
  })

  const head = nodes().split('\n').slice(0, 2).join('\n')
  it.each([
    ['a filter', `$ redis-cli cluster nodes | head -2\n${head}`],
    ['the filter for primaries', `$ redis-cli cluster nodes | grep master\n${nodes().replace(/.*slave.*\n/g, '')}`],
    ['an ellipsis', `${head}\n...`],
    ['slots that are cut off', nodes().replace('10923-16383', '10923-16000 ...')],
    ['CLUSTER INFO', CLUSTER_INFO + head],
    ['the lack of myself', head.replace('myself,', '')],
    ['a missing primary', nodes().replace(/.*10923.*\n/, '')],
  ])('are known for an excerpt by %s', async (_, text) => {
    const found = await read(text)
    expect(found.first.isViewPartial).toBe(true)
    expect(
      findingsOf(found)
        .filter(({ severity }) => severity !== 'info')
        .map(({ rule }) => rule),
    ).toEqual([])
  })
})

describe('other outputs', () => {
  it('redis.conf gives what CONFIG GET would, without secrets', async () => {
    const found = await read(REDIS_CONF)
    expect(Object.fromEntries(found.first.config!)).toEqual({
      port: '6379',
      maxmemory: '1073741824',
      'replica-priority': '0',
      save: '900 1 300 10',
      'client-output-buffer-limit': 'normal 0 0 0 slave 1048576 0 0 pubsub 33554432 8388608 60',
      requirepass: '<secret-1>',
      masterauth: '<secret-1>',
    })
    expect(evidenceText(found) + found.said).not.toContain('sesame')
  })

  it('masked passwords do not differ', async () => {
    const { first } = await read('requirepass xxxx\nmasterauth <hidden>')
    expect([...first.config!.values()]).toEqual(['<secret-1>', '<secret-1>'])
  })

  it('raw CONFIG GET may have lost its empty lines', async () => {
    const { first } = await read(
      '$ redis-cli config get "*"\nlogfile\nrequirepass\nsesame\nmaxmemory\n5\nmasterauth\n$ redis-cli info\nrole:master',
    )
    expect(Object.fromEntries(first.config!)).toEqual({
      logfile: '',
      requirepass: '<secret-1>',
      maxmemory: '5',
      masterauth: '',
    })
  })

  it('sentinel.conf gives the rows of a sentinel', async () => {
    const [{ primary, replicas, sentinels } = expect.unreachable()] = (await read(SENTINEL_CONF)).first.groups!
    expect(Object.fromEntries(primary)).toMatchObject({ ip: '10.0.0.1', quorum: '2', 'auth-pass': '<secret-1>' })
    expect([...replicas, ...sentinels].map((row) => row.get('ip'))).toEqual(['10.0.0.2', '10.0.0.22'])
  })

  it('sentinel.conf may have remarks and a line that is wrong', async () => {
    const { servers, said } = await read(SENTINEL_CONF.replace('6379 2\n', '6379 2 # of three\nsentinel oops\n'))
    expect(servers).toEqual((await read(SENTINEL_CONF)).servers)
    expect(said).toContain('1 line not recognized (line 4)')
  })

  it('a second port begins the next file only in a paste', async () => {
    const text = 'port 7000\nmaxmemory 1\nport 7001\n'
    expect((await read(text)).servers).toHaveLength(2)
    expect((await read({ 'redis.conf': text })).servers).toHaveLength(1)
  })

  it('a node of CLUSTER SHARDS with an unknown role is damaged', async () => {
    expect((await read(JSON.stringify(SHARDS).replace('master', 'mas'))).said).toContain('1 damaged node line')
  })

  it('CLUSTER SHARDS may be indented JSON', async () => {
    expect((await read(JSON.stringify(SHARDS, undefined, 2))).first.view).toMatchObject([
      { slotRanges: [[0, 8000]] },
      { flags: new Set(['master', 'fail']) },
    ])
  })

  it('--cluster check tells of open slots and of nodes that it could not reach', async () => {
    const found = await read(CHECK)
    expect(found.servers).toMatchObject([
      { address: '10.0.0.3:6379', failure: { reason: 'unreachable' } },
      {
        address: '10.0.0.1:6379',
        view: [{ migrating: [{ slot: 5, toNodeId: idOf(2) }] }, { slotRanges: [[8001, 16383]] }],
      },
    ])
    expect(findingsOf(found).map(({ rule }) => rule)).toContain('slots-open')
  })

  it('a refused command is noted', async () => {
    const { first } = await read(
      `a.example:1> info\n${info(1)}a.example:1> config get *\n(error) NOPERM no permissions`,
    )
    expect(first.refused).toEqual(['CONFIG GET'])
  })

  it('INFO in a crash report is not the present state', async () => {
    const { servers, said } = await read(
      `${LOG}=== REDIS BUG REPORT START: Cut & paste ===\n${info(1)}=== REDIS BUG REPORT END. ===\n`,
    )
    expect(servers).toEqual([])
    expect(said).toMatch(/^\d+ log lines; the state in a crash report is not used$/)
  })
})
