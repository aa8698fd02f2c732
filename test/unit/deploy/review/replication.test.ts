import { describe, expect, it } from 'vitest'
import { edited, found, foundBeside, linesOf, reviewOf } from './reviewing.ts'

const SENTINELS = 'watch-1,watch-2,watch-3'

describe('a primary with a replica and three sentinels', () => {
  const found = foundBeside('roles-not-kept')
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

  it('only forgets its roles, and gets no advice on clusters', () => {
    expect(reviewOf(good)).toMatchObject({
      findings: [{ code: 'roles-not-kept' }],
      shape: { primaries: 1, replicas: 1, sentinels: 3 },
    })
    expect(reviewOf(good).nodes.map(({ role }) => role)).toEqual([
      'primary',
      'replica',
      'sentinel',
      'sentinel',
      'sentinel',
    ])
  })

  it.each<[string, string[]]>([
    ['~* +@all', ['unread-part main,copy user watcher']],
    ['&* +@all resetchannels', ['unread-part main,copy user watcher']],
    ['&* +@all', []],
    ['&__sentinel__:hello +@all', []],
    ['+@all --acl-pubsub-default allchannels', []],
  ])('has a user for the sentinels with %s', (rules, findings) => {
    const files = edited(
      good,
      'compose.yaml',
      /--masterauth pw/g,
      `--masterauth pw --user watcher on >pw ${rules}`.replace(/\S*[>&*]\S*/g, "'$&'"),
    )
    expect(found(edited(files, 'sentinel.conf', 'shop pw', 'shop pw\nsentinel auth-user shop watcher'))).toEqual(
      findings,
    )
  })

  it.each<[string, string[]]>([
    ['back', ['unread-part copy networks']],
    ['default, back', ['unread-part copy networks']],
    ['default', []],
  ])('has its replica in the networks %s', (networks, findings) => {
    const compose = good['compose.yaml']
      .replace('main: {', 'main: { networks: [default, back],')
      .replace('copy: {', `copy: { networks: [${networks}],`)
    expect(found({ ...good, 'compose.yaml': `${compose}networks: { back: {} }` })).toEqual(findings)
  })

  it.each<[string, string]>([
    ['', 'roles-not-kept main,copy,far'],
    ['--replica-announce-ip 127.0.0.1', 'announces-loopback far'],
    ['--requirepass other', 'sentinel auth-pass'],
    ['--databases 32', 'unread-part main,copy databases'],
  ])('counts a replica of the replica as one of the group: %s', (settings, finding) => {
    const files = edited(
      good,
      'compose.yaml',
      '  watch:',
      `  far: { image: "redis:7.2", command: --replicaof copy 6379 --requirepass pw --masterauth pw ${settings} }\n  watch:`,
    )
    expect(linesOf(reviewOf(files))).toContainEqual(expect.stringContaining(finding))
  })

  it('cannot promote a replica of a replica, which the sentinels have not met', () => {
    const files = edited(
      good,
      'compose.yaml',
      'pw }\n  watch:',
      'pw --replica-priority 0 }\n  far: { image: "redis:7.2", command: --replicaof copy 6379 --requirepass pw --masterauth pw }\n  watch:',
    )
    expect(found(files)).toEqual(['no-replica main'])
  })

  it('needs certificates for TLS toward the primary, also without a TLS port', () => {
    expect(found(edited(good, 'compose.yaml', 'main 6379', 'main 6379 --tls-replication yes'))).toContain(
      'tls-incomplete copy tls-cert-file',
    )
  })

  it.each<[string, string, string, string[]]>([
    ['sentinel.conf', 'sentinel resolve-hostnames yes\n', '', [`sentinel-hostname ${SENTINELS} main`]],
    ['sentinel.conf', 'shop pw', `shop pw\nsentinel myid ${'a'.repeat(40)}`, [`same-sentinel-id ${SENTINELS}`]],
    ['sentinel.conf', 'main 6379', 'copy 6379', ['unread-part copy sentinel monitor shop → replicaof']],
    ['compose.yaml', 'main 6379', 'main 6379 --replica-priority 0', ['no-replica main']],
    [
      'compose.yaml',
      'command: --requirepass',
      'command: --min-replicas-to-write 2 --requirepass',
      ['too-few-replicas main 2 > 1'],
    ],
    ['compose.yaml', 'copy: { image: "redis:7.2"', 'copy: { image: "redis:6.2"', ['older-replica copy']],
    ['sentinel.conf', 'main 6379', 'main 6380', [`unknown-primary ${SENTINELS} main:6380`]],
    ['sentinel.conf', 'main 6379', '127.0.0.1 6379', [`unknown-primary ${SENTINELS} 127.0.0.1:6379`]],
    ['sentinel.conf', '6379 2', '6379 4', [`quorum-too-high ${SENTINELS} 4 > 3`]],
    ['sentinel.conf', 'shop pw', 'shop other', [`wrong-password ${SENTINELS} sentinel auth-pass`]],
    [
      'sentinel.conf',
      'shop pw',
      'shop pw\nsentinel parallel-syncs shopp 1',
      ['refused-setting sentinel.conf line 4, sentinel parallel-syncs: No such master with specified name'],
    ],
    [
      'sentinel.conf',
      'shop pw',
      'shop pw\nsentinel announce-ip localhost',
      [`announces-loopback ${SENTINELS} localhost`],
    ],
    [
      'compose.yaml',
      'image: redis:7.2',
      'image: redis:6.0',
      ['refused-setting sentinel.conf line 1, sentinel resolve-hostnames: Redis 6.0 has no such setting'],
    ],
    [
      'compose.yaml',
      'redis-sentinel /data',
      'redis-sentinel /conf',
      [`sentinel-file ${SENTINELS}`, `shared-sentinel-file ${SENTINELS} sentinel.conf`],
    ],
    ['compose.yaml', 'command: --requirepass', 'command: --save "" --requirepass', ['no-persistence main']],
    [
      'compose.yaml',
      'command: --requirepass',
      'command: --save "" --appendonly yes --requirepass',
      ['keys-not-kept main /data/appendonlydir/appendonly.aof'],
    ],
    ['compose.yaml', 'copy: { image: "redis:7.2"', 'copy: { image: "redis:7.4"', ['older-replica main']],
    ['compose.yaml', 'copy: { image: "redis:7.2"', 'copy: { image: "valkey/valkey:9.0"', ['mixed-servers copy,main']],
    ['compose.yaml', 'main 6379', 'main 6379 --save ""', ['no-persistence copy']],
    ['compose.yaml', 'main 6379', 'main 6379 --maxmemory 4', ['tiny-value copy maxmemory 4']],
    [
      'sentinel.conf',
      'shop pw',
      'shop pw\nsentinel down-after-milliseconds shop 5',
      [`tiny-value ${SENTINELS} down-after-milliseconds shop 5`],
    ],
    [
      'compose.yaml',
      'command: --replicaof',
      'mem_limit: 256m, command: --maxmemory 1gb --replicaof',
      ['over-memory-limit copy 256 MiB', 'replica-memory copy 256 MiB'],
    ],
    [
      'compose.yaml',
      'command: --replicaof',
      'mem_limit: 2g, command: --maxmemory 1gb --replicaof',
      ['replica-memory copy 2048 MiB'],
    ],
    [
      'compose.yaml',
      'command: --replicaof',
      'restart: allways, command: --replicaof',
      ['unread-part copy restart: allways'],
    ],
    [
      'compose.yaml',
      'command: --replicaof',
      'healthcheck: { interval: 10, timeout: 1m30s }, command: --replicaof',
      ['unread-part copy healthcheck.interval: 10'],
    ],
    [
      'compose.yaml',
      'main 6379',
      'main 6379 --rename-command FLUSHAL x',
      ['unread-part copy rename-command FLUSHAL', 'unread-part copy rename-command flushal'],
    ],
    [
      'compose.yaml',
      'main 6379',
      'main 6379 --rename-command KEYS x --rename-command KEYS y',
      ['unread-part copy rename-command KEYS'],
    ],
    ['compose.yaml', 'main 6379', 'main 6379 --rename-command KEYS x --user app on +@read -keys +config|get', []],
    ['compose.yaml', 'main 6379', 'main 6379 --rename-command DEL ""', ['unread-part copy rename-command del']],
    ['compose.yaml', 'command: --requirepass', 'command: --rename-command FLUSHALL "" --requirepass', []],
    ['compose.yaml', 'main 6379', 'main 6379 --repl-timeout 10', ['unread-part copy repl-timeout']],
    [
      'compose.yaml',
      'main 6379',
      'main 6379 --user app on +@reed',
      ['refused-setting copy --user: there is no category @reed'],
    ],
    ['compose.yaml', 'main 6379', 'main 6379 --user app on +gett', ['unknown-setting copy user']],
    [
      'compose.yaml',
      'main 6379',
      'main 6379 --unixsocket /var/run/redis/r.sock',
      ['missing-file copy /var/run/redis/'],
    ],
    ['compose.yaml', 'main 6379', 'main 6379 --unixsocket /sockets/r.sock', ['no-such-file copy /sockets/']],
    ['compose.yaml', 'main 6379', 'main 6379 --rename-command CONFIG ""', ['unread-part copy rename-command CONFIG']],
    ['compose.yaml', 'main 6379', 'main 6379 --rename-command CLIENT ""', ['unread-part copy rename-command CLIENT']],
    ['compose.yaml', 'main 6379', 'main 6379 --databases 4', ['unread-part copy databases']],
    ['compose.yaml', 'main 6379', 'main 6379 --databases 32', ['unread-part main databases']],
    [
      'compose.yaml',
      'main 6379',
      'main 6379 --shutdown-on-sigterm nosave',
      ['unread-part copy shutdown-on-sigterm nosave'],
    ],
    [
      'compose.yaml',
      'command: --requirepass',
      'command: --replicaof copy 6379 --requirepass',
      ['replica-cycle main,copy', 'unread-part main sentinel monitor shop → replicaof'],
    ],
    [
      'compose.yaml',
      'cp /conf/sentinel.conf /data',
      'cat /conf/sentinel.conf >> /data/sentinel.conf',
      [
        'refused-setting /data/sentinel.conf line 5, sentinel monitor: Duplicate master name',
        `second-start-differs ${SENTINELS} sentinel`,
      ],
    ],
    ['compose.yaml', 'replicas: 3', 'replicas: 2', ['few-sentinels watch-1,watch-2 2']],
    ['compose.yaml', '6379 --requirepass pw --masterauth pw', '6379 --requirepass pw', ['no-masterauth copy']],
    ['compose.yaml', ' --masterauth pw', '', ['no-masterauth-after-failover main']],
    ['compose.yaml', '--replicaof main', '--replicaof master', ['unknown-primary copy master:6379']],
    ['compose.yaml', '--replicaof main 6379 ', '', ['standalone copy', 'no-replica main']],
  ])('in %s, %j becomes %j', (path, from, to, findings) =>
    expect(found(edited(good, path, from, to))).toEqual(findings),
  )
})

it("knows Bitnami's replicas and sentinels", () => {
  const files = {
    'compose.yaml': `services:
  main: { image: bitnami/redis, environment: { REDIS_REPLICATION_MODE: master, REDIS_PASSWORD: pw, REDIS_MASTER_PASSWORD: pw } }
  copy: { image: bitnami/redis, environment: { REDIS_REPLICATION_MODE: slave, REDIS_MASTER_HOST: main, REDIS_PASSWORD: pw, REDIS_MASTER_PASSWORD: pw } }
  watch: { image: bitnami/redis-sentinel, scale: 3, environment: [REDIS_MASTER_HOST=main, REDIS_MASTER_PASSWORD=pw] }`,
  }
  expect(reviewOf(files)).toMatchObject({
    findings: [{ code: 'roles-not-kept' }],
    shape: { primaries: 1, replicas: 1, sentinels: 3 },
  })
  expect(found(edited(files, 'compose.yaml', 'REDIS_MASTER_HOST=main, ', ''))).toEqual([
    `unknown-primary ${SENTINELS} redis:6379`,
  ])
})

it('checks the users of an ACL file', () => {
  const files = {
    'compose.yaml': 'services: { a: { image: "redis:7.2", command: --aclfile /u.acl, volumes: ["./u.acl:/u.acl"] } }',
    'u.acl': 'user app on >x ~* +@read (+set ~a*)\n',
  }
  expect(found(files)).toEqual(['standalone a'])
  expect(found(edited(files, 'u.acl', 'read', 'reed'))).toContain(
    'refused-setting u.acl line 1, user: there is no category @reed',
  )
  expect(found(edited(files, 'compose.yaml', '--aclfile', '--user b on --aclfile'))).toContain(
    'refused-setting a --user: users cannot be declared here and in an aclfile',
  )
})

it('finds a container at the address of its gateway', () => {
  const compose =
    'services: { a: { image: redis, networks: { n: { ipv4_address: 172.20.0.1 } } } }\nnetworks: { n: { ipam: { config: [{ subnet: 172.20.0.0/24 }] } } }'
  expect(found({ 'compose.yaml': compose })).toContain('same-address a,networks.n.gateway 172.20.0.1')
  expect(found({ 'compose.yaml': compose.replace('/24', '/24, gateway: 172.20.0.254') })).toEqual(['standalone a'])
})

it('does not take files for several machines for a clash of ports', () => {
  const common = 'port 6379\nrequirepass x\nmasterauth x\n'
  expect(found({ 'main/redis.conf': common, 'copy/redis.conf': `${common}replicaof 10.0.0.1 6379` })).toEqual([
    'elsewhere copy/redis.conf 10.0.0.1:6379',
    'which-machine main/redis.conf,copy/redis.conf 6379',
  ])
})
