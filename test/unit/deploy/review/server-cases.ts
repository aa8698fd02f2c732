/* Inputs whose right answers test/integration/deploy/review.test.ts takes from real servers. */

const ACL = 'aclfile users.acl'

/** Lines of redis.conf after `requirepass pw`, the ACL file, and the password that lets `default` in: '' for none needed, undefined for none at all. */
export const LOGINS: readonly (readonly [conf: string, acl: string, password: string | undefined])[] = [
  ['', '', 'pw'],
  ['user app on >x', '', 'pw'],
  [ACL, 'user app on >x', ''],
  [ACL, 'user default on >other +@all', 'other'],
  ['user default on nopass +@all', '', ''],
  ['user default on >pw NOPASS +@all', '', ''],
  ['user default on nopass >pw +@all', '', 'pw'],
  ['user default on >pw >other <pw +@all', '', 'other'],
  ['user default on >pw resetpass +@all', '', undefined],
  ['user default on >pw reset +@all', '', undefined],
  ['user default >pw +@all', '', undefined],
]

export const ACL_FILES = [
  '# ours\nuser a on',
  'user a on\nuser a off',
  'USER a on',
  'user\ta on',
  'user',
  'usr a on',
  'user a on ">x"',
  '\ufeffuser a on',
  ' user a  on\r\n\r\nuser b',
]

/** A published server with a password, and a replica. */
export function withUsers(conf: string, acl: string, image = 'redis:7.4', password = 'pw'): Record<string, string> {
  return {
    'compose.yaml': `services:
  main: { image: "${image}", command: /data/r.conf, ports: ["6379:6379"], volumes: ["./r.conf:/data/r.conf", "./users.acl:/data/users.acl"] }
  copy: { image: "${image}", command: --replicaof main 6379 --masterauth "${password}" }`,
    'r.conf': `requirepass pw\n${conf}`,
    'users.acl': acl,
  }
}

export function pairOf(primary: string, replica: string): Record<string, string> {
  return {
    'compose.yaml': `services: { main: { image: "${primary}" }, copy: { image: "${replica}", command: --replicaof main 6379 } }`,
  }
}
