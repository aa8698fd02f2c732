import { describe, expect, it } from 'vitest'
import { edited, found, reviewOf } from './reviewing.ts'

const SENTINELS = 'watch-1,watch-2,watch-3'

describe('a primary with a replica and three sentinels', () => {
  const good = {
    'compose.yaml': `services:
  main: { image: "redis:7.2", command: --requirepass pw --masterauth pw }
  copy: { image: "redis:7.2", command: --replicaof main 6379 --requirepass pw --masterauth pw }
  watch:
    image: redis:7.2
    command: sh -c 'cp /conf/sentinel.conf /data && redis-sentinel /data/sentinel.conf'
    volumes: ["./sentinel.conf:/conf/sentinel.conf:ro"]
    deploy: { replicas: 3 }
`,
    'sentinel.conf': 'sentinel resolve-hostnames yes\nsentinel monitor shop main 6379 2\nsentinel auth-pass shop pw\n',
  }

  it('has nothing wrong, and gets no advice on clusters', () => {
    expect(reviewOf(good)).toMatchObject({ findings: [], shape: { primaries: 1, replicas: 1, sentinels: 3 } })
    expect(reviewOf(good).nodes.map(({ role }) => role)).toEqual(['primary', 'replica', 'sentinel', 'sentinel', 'sentinel'])
  })

  it.each<[string, string, string, string[]]>([
    ['sentinel.conf', 'sentinel resolve-hostnames yes\n', '', [`sentinel-hostname ${SENTINELS} main`]],
    ['sentinel.conf', 'shop pw', `shop pw\nsentinel myid ${'a'.repeat(40)}`, [`same-sentinel-id ${SENTINELS}`]],
    ['sentinel.conf', 'main 6379', 'copy 6379', ['unread-part copy sentinel monitor shop → replicaof']],
    ['compose.yaml', 'main 6379', 'main 6379 --replica-priority 0', ['no-replica main']],
    ['compose.yaml', 'command: --requirepass', 'command: --min-replicas-to-write 2 --requirepass', ['too-few-replicas main 2 > 1']],
    ['compose.yaml', 'copy: { image: "redis:7.2"', 'copy: { image: "redis:6.2"', ['older-replica copy']],
    ['sentinel.conf', 'main 6379', 'main 6380', [`unknown-primary ${SENTINELS} main:6380`]],
    ['sentinel.conf', 'main 6379', '127.0.0.1 6379', [`unknown-primary ${SENTINELS} 127.0.0.1:6379`]],
    ['sentinel.conf', '6379 2', '6379 4', [`quorum-too-high ${SENTINELS} 4 > 3`]],
    ['sentinel.conf', 'shop pw', 'shop other', [`wrong-password ${SENTINELS} sentinel auth-pass`]],
    ['sentinel.conf', 'shop pw', 'shop pw\nsentinel parallel-syncs shopp 1', ['refused-setting sentinel.conf line 4, sentinel parallel-syncs: No such master with specified name']],
    ['sentinel.conf', 'shop pw', 'shop pw\nsentinel announce-ip localhost', [`announces-loopback ${SENTINELS} localhost`]],
    ['compose.yaml', 'image: redis:7.2', 'image: redis:6.0', ['refused-setting sentinel.conf line 1, sentinel resolve-hostnames: Redis 6.0 has no such setting']],
    ['compose.yaml', 'redis-sentinel /data', 'redis-sentinel /conf', [`sentinel-file ${SENTINELS}`, `shared-sentinel-file ${SENTINELS} sentinel.conf`]],
    ['compose.yaml', 'replicas: 3', 'replicas: 2', ['few-sentinels watch-1,watch-2 2']],
    ['compose.yaml', '6379 --requirepass pw --masterauth pw', '6379 --requirepass pw', ['no-masterauth copy']],
    ['compose.yaml', ' --masterauth pw', '', ['no-masterauth-after-failover main']],
    ['compose.yaml', '--replicaof main', '--replicaof master', ['unknown-primary copy master:6379']],
    ['compose.yaml', '--replicaof main 6379 ', '', ['standalone copy', 'no-replica main']],
  ])('in %s, %j becomes %j', (path, from, to, findings) => expect(found(edited(good, path, from, to))).toEqual(findings))
})

it('knows Bitnami\'s replicas and sentinels', () => {
  const files = { 'compose.yaml': `services:
  main: { image: bitnami/redis, environment: { REDIS_REPLICATION_MODE: master, REDIS_PASSWORD: pw, REDIS_MASTER_PASSWORD: pw } }
  copy: { image: bitnami/redis, environment: { REDIS_REPLICATION_MODE: slave, REDIS_MASTER_HOST: main, REDIS_PASSWORD: pw, REDIS_MASTER_PASSWORD: pw } }
  watch: { image: bitnami/redis-sentinel, scale: 3, environment: [REDIS_MASTER_HOST=main, REDIS_MASTER_PASSWORD=pw] }` }
  expect(reviewOf(files)).toMatchObject({ findings: [], shape: { primaries: 1, replicas: 1, sentinels: 3 } })
  expect(found(edited(files, 'compose.yaml', 'REDIS_MASTER_HOST=main, ', ''))).toEqual([`unknown-primary ${SENTINELS} redis:6379`])
})

it('does not take files for several machines for a clash of ports', () => {
  const common = 'port 6379\nrequirepass x\nmasterauth x\n'
  expect(found({ 'main/redis.conf': common, 'copy/redis.conf': `${common}replicaof 10.0.0.1 6379` })).toEqual(['elsewhere copy/redis.conf 10.0.0.1:6379', 'which-machine main/redis.conf,copy/redis.conf 6379'])
})
