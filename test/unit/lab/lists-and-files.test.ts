import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { parseInfoFields } from '../../../src-main/client/replies/info.ts'
import { exportText, isMissingFile, readProfiles } from '../../../src-main/profiles/profile-text.ts'
import { keysOfList } from '../../../src-main/lab/key-list.ts'
import { textOfFile } from '../../../src-main/shared/user-text.ts'
import { memberId } from '../client/cluster-nodes-sample.ts'

describe('a list of keys, as people save it', () => {
  it.each([
    ['a last row without an end', '"a","b"', ['a', 'b']],
    ['quotes in quotes', '"say ""x""","b"\n', ['say "x"', 'b']],
    ['cells that are empty', '"a","","b"\n"","c",""\n', ['a', 'b', 'c']],
    ['rows that are no table', '"a","b"\n"c"\n', ['"a","b"', 'c']],
    ['names that are alike, in columns', 'user:1,user:22\nuser:3,user:4', ['user:1', 'user:22', 'user:3', 'user:4']],
    ['names that are not', 'user:1,shop\nuser:2,shop', ['user:1,shop', 'user:2,shop']],
    ['lines between cells in quotes', 'key,note\n"a\nb","x"\n', ['a\nb']],
    ['a note above the header', '# a,b,c\nkey,ttl\na,1\n', ['a']],
    ['a longer row above the header: it is none', 'a,b,c\nkey,ttl\n', ['a,b,c', 'key,ttl']],
    ['a header far down: it is none', `${'x\n'.repeat(12)}key\ny`, [...new Array<string>(12).fill('x'), 'key', 'y']],
    ['a row without the key', 'ttl,key\n1,a\n2\n3,b\n', ['a', 'b']],
    ['a header behind a note', '#x\nkey\na', ['a']],
    ['a key called key', 'a\nkey\nb', ['a', 'key', 'b']],
    ['nothing but a header', 'key\n', ['key']],
    ['a title with blanks below', 'My keys\n\na b\n', ['My keys', 'a b']],
    ['a title alone', 'My keys\n\n', ['My keys']],
  ])('may have %s', (_, text, keys) => {
    expect(keysOfList(text)).toEqual(keys)
  })

  it.each(['key', 'Keys', 'KEY NAME', 'key_names', 'Redis-Key', 'rediskeys', '键', '键名称', '\uff4b\uff45\uff59'])(
    'has its keys under "%s"',
    (header) => {
      expect(keysOfList(`ttl,${header}\n1,a\n`)).toEqual(['a'])
    },
  )

  it.each(['keyboard', 'my key', 'key name of x', '键盘'])('has no header in "%s"', (header) => {
    expect(keysOfList(`${header}\na`)).toEqual([header, 'a'])
  })
})

describe('a file in UTF-16 that is damaged', () => {
  it('is refused, and says so', () => {
    expect(() => textOfFile(Buffer.from([0xff, 0xfe, 0x61, 0, 0x62]))).toThrow(
      'This file is in UTF-16, but damaged. Save it as UTF-8 (spreadsheets call that "CSV UTF-8") and open it again.',
    )
    expect(() => textOfFile(Buffer.from([0xff, 0x61]))).toThrow(
      'This file is not in UTF-8, and its encoding is unknown.',
    )
    const withZero = `${'key '.repeat(50)}\0`
    expect([
      textOfFile(Buffer.from(withZero)),
      textOfFile(Buffer.from('')),
      textOfFile(Buffer.from([0xfe, 0xff, 0, 0x61])),
    ]).toEqual([withZero, '', 'a'])
  })
})

describe('a list of connections from somewhere', () => {
  const seeds = [{ host: 'redis', port: 1 }]
  const read = (fields: object) =>
    readProfiles(JSON.stringify({ slotscopeConnections: 1, connections: [{ seeds, ...fields }] })).profiles[0]

  it('has every field that makes sense, and no other', () => {
    const at = { host: 'bastion', port: 22 }
    expect(read({})).toEqual({
      name: undefined,
      seeds,
      username: undefined,
      environment: 'none',
      color: undefined,
      readOnly: false,
      trustsAnnounced: false,
      tls: undefined,
      tunnel: undefined,
      natMap: [],
    })
    expect(
      read({
        profileId: 'p',
        environment: ' Staging ',
        color: 13,
        readOnly: true,
        trustsAnnounced: true,
        tls: { caFile: 'ca', skipVerify: true },
        tunnel: { ...at, username: 'me' },
      }),
    ).toMatchObject({
      profileId: 'p',
      environment: 'staging',
      color: 13,
      readOnly: true,
      trustsAnnounced: true,
      tls: { caFile: 'ca', certFile: undefined, skipVerify: true },
      tunnel: { ...at, username: 'me', useAgent: false, keyFile: undefined, hostKey: undefined },
    })
    expect(
      read({ readOnly: 'yes', trustsAnnounced: 1, tls: [], tunnel: at, color: 14, name: 'x'.repeat(61) }),
    ).toMatchObject({
      readOnly: true,
      trustsAnnounced: false,
      tls: { skipVerify: false },
      tunnel: undefined,
      color: undefined,
      name: undefined,
    })
    expect([
      read({ tunnel: { username: 'me' } })?.tunnel,
      read({ color: -1 })?.color,
      read({ color: 1.5 })?.color,
      read({ color: 0 })?.color,
      read({ name: 'x'.repeat(60) })?.name?.length,
    ]).toEqual([undefined, undefined, undefined, 0, 60])
  })

  it('has addresses that can be dialled', () => {
    const good = [
      { host: '[::1]', port: 1 },
      { host: 'a-b_c.d', port: 65535 },
    ]
    const bad = [
      { host: 'a b', port: 1 },
      { host: '', port: 1 },
      { host: 'a', port: 0 },
      { host: 'a', port: 65536 },
      { host: 'a', port: 1.5 },
      { host: 'a', port: '1' },
      { port: 1 },
      7,
      null,
    ]
    expect(read({ seeds: [...bad, ...good] })?.seeds).toEqual([{ host: '::1', port: 1 }, good[1]])
    expect(read({ seeds: new Array(40).fill(seeds[0]) })?.seeds).toHaveLength(32)
    const [announced, actual] = good
    const id = 'a'.repeat(40)
    expect(
      read({
        natMap: [
          { announced, actual, nodeId: id },
          { announced, actual, nodeId: 'A'.repeat(40) },
          { announced },
          { actual },
        ],
      })?.natMap.map(({ nodeId }) => nodeId),
    ).toEqual([id, undefined])
  })

  it('counts what it leaves out', () => {
    const rows = [...new Array(1001).fill({ seeds }), {}]
    const { profiles, skippedCount } = readProfiles(JSON.stringify({ slotscopeConnections: 1, connections: rows }))
    expect([profiles.length, skippedCount]).toEqual([1000, 2])
    expect(exportText([])).toBe('{\n  "slotscopeConnections": 1,\n  "connections": []\n}\n')
    expect(
      [
        Object.assign(new Error('x'), { code: 'ENOENT' }),
        Object.assign(new Error('x'), { code: 'EACCES' }),
        new Error('x'),
        'ENOENT',
      ].map(isMissingFile),
    ).toEqual([true, false, false, false])
  })
})

describe('what a node tells in lines', () => {
  it('is fields, but for headings', () => {
    expect([...parseInfoFields('# Server\r\n#a:1\na:1\r\nb:x:y\n:z\nodd\nc:\n')]).toEqual([
      ['a', '1'],
      ['b', 'x:y'],
      ['c', ''],
    ])
  })

  it('is other nodes, as far as it can be understood', () => {
    const [id, other] = [memberId(1), memberId(2)]
    const read = (rest: string) => parseClusterNodes(`${id} ${rest}\n`)[0]
    expect(
      read(
        'h:7@17,name,shard-id=x myself,master - 0 0 12 connected 0 5-9 9-5 16384 [3->-' +
          `${other}] [4-<-${other}] [16384->-${other}] [x]`,
      ),
    ).toEqual({
      nodeId: id,
      address: { host: 'h', port: 7 },
      busPort: 17,
      hostname: 'name',
      flags: new Set(['myself', 'master']),
      role: 'primary',
      primaryId: undefined,
      pingSentAtMs: 0,
      pongAtMs: 0,
      configEpoch: '12',
      linkState: 'connected',
      slotRanges: [
        [0, 0],
        [5, 9],
      ],
      migrating: [{ slot: 3, toNodeId: other }],
      importing: [{ slot: 4, fromNodeId: other }],
    })
    expect(read(`h:7 slave ${other} 0 0 x disconnected`)).toMatchObject({
      busPort: 10_007,
      hostname: '',
      role: 'replica',
      primaryId: other,
      pingSentAtMs: 0,
      pongAtMs: 0,
      configEpoch: '0',
      linkState: 'disconnected',
    })
    expect(read('h:x@y,shard-id=x noflags')).toMatchObject({
      address: { host: 'h', port: 0 },
      busPort: 0,
      hostname: '',
      flags: new Set(),
      role: 'unknown',
      primaryId: undefined,
      linkState: 'disconnected',
    })
    expect(read(`h:7 replica ${other}`)?.role).toBe('replica')
    expect(read(`${'h'.repeat(300)}:7@1,${'n'.repeat(300)} master`)).toMatchObject({
      address: { host: 'h'.repeat(255) },
      hostname: 'n'.repeat(255),
    })
    expect(parseClusterNodes(`x h:7 master\n${id}\n${id} h:7\n\n${id}0 h:7 master\n`)).toEqual([])
  })
})
