import { expect, it } from 'vitest'
import { edited, type Folder, found } from './reviewing.ts'

const TLS = 'REDIS_TLS_ENABLED=yes, REDIS_TLS_CERT_FILE=/c, REDIS_TLS_KEY_FILE=/k'

function pair(variables: string, target = '/bitnami/redis/data'): Folder {
  return {
    'compose.yaml': `services:
  main: { image: "bitnami/redis:7.4", volumes: ["a:${target}"], environment: [REDIS_REPLICATION_MODE=master, REDIS_PASSWORD=pw, ${variables}] }
  copy: { image: "bitnami/redis:7.4", volumes: ["b:${target}"], environment: [REDIS_REPLICATION_MODE=slave, REDIS_PASSWORD=pw, REDIS_MASTER_PASSWORD=pw, REDIS_MASTER_HOST=main, ${variables}] }
volumes: { a: {}, b: {} }`,
  }
}

it.each<[string, string[]]>([
  ['', []],
  ['REDIS_AOF_ENABLED=no', ['no-persistence main']],
  ['REDIS_AOF_ENABLED=no, REDIS_RDB_POLICY=900#1 60#100', []],
  ['REDIS_EXTRA_FLAGS=--appendonly no', ['no-persistence main']],
  ['"REDIS_DISABLE_COMMANDS=PSYNC,SYNC"', ['unread-part main,copy rename-command PSYNC']],
  ['"REDIS_DISABLE_COMMANDS=FLUSHDB,FLUSHALL"', []],
  ['REDIS_ALLOW_REMOTE_CONNECTIONS=no', ['unread-part main,copy REDIS_ALLOW_REMOTE_CONNECTIONS']],
  [`${TLS}, REDIS_TLS_CA_FILE=/ca`, []],
  [`${TLS}, REDIS_TLS_CA_DIR=/ca`, []],
  [TLS, ['tls-incomplete main,copy tls-ca-cert-file']],
])('a primary and its replica with %j', (variables, findings) => expect(found(pair(variables))).toEqual(findings))

it('finds a volume at the path of the official image', () => {
  expect(found(pair('', '/data'))).toEqual(['keys-not-kept main,copy /bitnami/redis/data/appendonlydir/appendonly.aof'])
})

it('creates a cluster with TLS', () => {
  const node = (name: string): string =>
    `${name}: { image: "bitnami/redis-cluster:7.4", environment: [REDIS_PASSWORD=pw, REDIS_NODES=a b c, REDIS_CLUSTER_REPLICAS=0, REDIS_CLUSTER_CREATOR=${String(name === 'a')}, ${TLS}, REDIS_TLS_CA_FILE=/ca] }`
  expect(found({ 'compose.yaml': `services: { ${['a', 'b', 'c'].map(node).join(', ')} }` })).toEqual([])
})

it('takes an empty password of an example for one that is yet to be set', () => {
  const files = edited(pair(''), 'compose.yaml', /=pw/g, '=$PASSWORD')
  expect(found({ ...files, '.env.example': 'PASSWORD=' })).toEqual([
    'taken-variables compose.yaml .env.example',
    'unset-variable compose.yaml PASSWORD',
  ])
  expect(found({ ...files, '.env': 'PASSWORD=' }).join()).toContain('image-variable')
})
