import { expect, it } from 'vitest'
import { isReviewed } from '../../../../src-main/contract/review.ts'
import { edited, found } from './reviewing.ts'
import { LOGINS, pairOf, withUsers } from './server-cases.ts'

it.each(LOGINS)('knows the password of default with %j and the ACL file %j', (conf, acl, password) => {
  const expected =
    password === 'pw'
      ? []
      : [
          (password === undefined && !/ on /.test(conf + acl)) || / reset /.test(conf)
            ? 'no-masteruser copy'
            : 'wrong-password copy masterauth',
          ...(password === '' ? [`open-to-all main ${conf.includes('aclfile') ? 'aclfile' : 'user default'}`] : []),
          'ignored-password main',
        ]
  expect(found(withUsers(conf, acl))).toEqual(expected)
})

it.each<[string, string, string[]]>([
  ['user admin on nopass ~* +@all', '', ['open-user main user admin']],
  ['user probe on nopass +ping', '', []],
  ['user admin off nopass ~* +@all', '', []],
  ['user a on\nuser a off', '', ['refused-setting r.conf line 3: the user a is declared twice']],
  [
    'aclfile users.acl',
    '# ours\nuser default on >pw +@all',
    ['refused-setting users.acl line 1: only Redis 8.8 and later take comments in an ACL file'],
  ],
  [
    'aclfile users.acl',
    'user default on >pw +@all\ndefault on',
    ['refused-setting users.acl line 2: each line of an ACL file must begin with "user" and a name'],
  ],
])('with %j and the ACL file %j', (conf, acl, findings) => expect(found(withUsers(conf, acl))).toEqual(findings))

it('does not judge an ACL file that it cannot see', () => {
  expect(
    found(edited(withUsers('aclfile /acl/users', ''), 'compose.yaml', './users.acl:/data/users.acl', '/srv/acl:/acl')),
  ).toContain('unknown-value main aclfile')
})

it.each<[string, string[]]>([
  ['10.0.0.1', ['open-to-all main']],
  ['127.0.0.1', []],
  ['[::1]', []],
])('a server without a password that is published on %s', (host, findings) => {
  expect(
    found(edited(pairOf('redis', 'redis'), 'compose.yaml', '"redis" }', `"redis", ports: ["${host}:6379:6379"] }`)),
  ).toEqual(findings)
})

it.each([
  ['redis:7.4', 'valkey/valkey:8.1', 'foreign-snapshot copy Redis 7.4 → Valkey 8.1'],
  ['valkey/valkey:9.0', 'redis:8.0', 'foreign-snapshot copy Valkey 9.0 → Redis 8.0'],
  ['valkey/valkey:9.1', 'redis:8.0', 'mixed-servers copy'],
  ['redis:7.2', 'valkey/valkey:8.1', 'mixed-servers copy'],
])('a primary %s with a replica %s', (primary, replica, finding) =>
  expect(found(pairOf(primary, replica))).toEqual([finding]),
)

it.each<[string, string[]]>([
  ['"keys:/data"', []],
  ['', ['keys-not-kept main /data/appendonlydir/appendonly.aof']],
  ['"/data"', ['keys-not-kept main /data/appendonlydir/appendonly.aof']],
  ['{ type: volume, target: /data }', ['keys-not-kept main /data/appendonlydir/appendonly.aof']],
  [
    '"keys:/data", { type: tmpfs, target: /data/appendonlydir }',
    ['keys-not-kept main /data/appendonlydir/appendonly.aof'],
  ],
])('an append-only file with the volumes [%s]', (volumes, findings) => {
  const { 'compose.yaml': text } = edited(
    pairOf('redis', 'redis'),
    'compose.yaml',
    '"redis" }',
    `"redis", command: --appendonly yes, volumes: [${volumes}] }`,
  )
  expect(found({ 'compose.yaml': `${text}\nvolumes: { keys: {} }` })).toEqual(findings)
})

it.each<[string, string[]]>([
  ['800mb', []],
  ['801mb', ['over-memory-limit main 1000 MiB']],
])('maxmemory %s under a limit of 1000 MiB', (size, findings) => {
  expect(
    found(
      edited(
        pairOf('redis', 'redis'),
        'compose.yaml',
        '"redis" }',
        `"redis", mem_limit: 1000m, command: --maxmemory ${size} }`,
      ),
    ),
  ).toEqual(findings)
})

it('reads files that end with .config', () => {
  expect(isReviewed('redis.config')).toBe(true)
  expect(found({ 'a.config': 'port 7000\nhz fast', 'b.config': '<configuration/>' }).join()).toContain(
    'refused-setting a.config line 2',
  )
})
