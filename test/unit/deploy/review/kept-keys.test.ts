import { describe, expect, it } from 'vitest'
import { edited, type Folder, found, reviewOf } from './reviewing.ts'

const LOGIN = 'requirepass pw\nmasterauth pw\n'
const service = (name: string, command: string, more = ''): string =>
  `  ${name}: { image: "redis:7.4", command: "${command}", volumes: ["./${name}:/data"]${more} }\n`
const compose = (...services: string[]): Folder => ({ 'compose.yaml': `services:\n${services.join('')}` })
const pair = (main: string, copy: string): Folder => ({
  'main.conf': `port 1\n${LOGIN}${main}`,
  'copy.conf': `port 2\n${LOGIN}replicaof 127.0.0.1 1\n${copy}`,
})

it('cautions against changing servers that hold keys, whenever it has something to say', () => {
  expect(reviewOf(pair('dir /a\nsave ""', 'dir /b')).caution).toMatch(
    /leave them and their files as they are.*copy each database/,
  )
  expect(
    [reviewOf(pair('dir /a', 'dir /b')), reviewOf({ 'compose.yaml': 'services: { web: { image: nginx } }' })].map(
      ({ caution }) => caution,
    ),
  ).toEqual([undefined, undefined])
})

describe('a cluster that may hold keys', () => {
  const cluster = (options: (name: string) => string, more = ''): Folder =>
    compose(
      ...['a', 'b', 'c'].map((name, at) =>
        service(name, `--cluster-enabled yes ${options(name)}`, more.replace('PORT', `700${at}`)),
      ),
    )
  const findingOf = (folder: Folder, code: string): unknown =>
    reviewOf(folder).findings.find((finding) => finding.code === code)

  it('announces the host only with both ports', () => {
    expect(
      findingOf(
        cluster(() => '', ', ports: ["PORT:6379"]'),
        'inside-address',
      ),
    ).toMatchObject({
      text: expect.stringMatching(/publish .*bus port.*announce-port.*announce-bus-port.*announce-ip/),
    })
  })

  it('must not share a snapshot', () => {
    const shared = edited(
      cluster((name) => `--save '' --cluster-config-file ${name}.conf`),
      'compose.yaml',
      /\.\/\w:/g,
      './all:',
    )
    expect(found(shared)).toContain('same-data-file a,b,c all/dump.rdb')
  })
})

it('names the settings that change a login', () => {
  expect(found(pair('dir /a\nuser default off', 'dir /b'))).toContain('no-masteruser copy.conf')
  expect(reviewOf({ 'redis.conf': 'protected-mode no\nuser default on nopass +@all' }).findings[0]!.text).toContain(
    'in place of nopass (user default)',
  )
})

describe('roles after a failover', () => {
  const watch =
    'sentinel resolve-hostnames yes\nsentinel announce-hostnames yes\nsentinel monitor shop main 6379 2\nsentinel auth-pass shop pw\n'
  const kept: Folder = {
    ...compose(
      service('main', '/data/redis.conf'),
      service('copy', '/data/redis.conf'),
      ...['a', 'b', 'c'].map((name) => service(name, '/data/sentinel.conf --sentinel')),
    ),
    'main/redis.conf': `${LOGIN}replica-announce-ip main\n`,
    'copy/redis.conf': `${LOGIN}replica-announce-ip copy\nreplicaof main 6379`,
    'a/sentinel.conf': watch,
    'b/sentinel.conf': watch,
    'c/sentinel.conf': watch,
  }

  it('are kept in files that the servers can rewrite', () => expect(found(kept)).toEqual([]))

  it.each<[string, string, string]>([
    ['a/sentinel.conf', 'sentinel announce-hostnames yes', 'main,copy'],
    ['main/redis.conf', 'replica-announce-ip main', 'main'],
    ['copy/redis.conf', 'replica-announce-ip copy', 'copy'],
  ])('depend on addresses that move if %s lacks %s', (path, line, names) =>
    expect(found(edited(kept, path, line, ''))).toEqual([`watched-addresses-not-kept ${names}`]),
  )

  it('need no names with fixed addresses', () => {
    const text = kept['compose.yaml']!.replace(
      /(main|copy): \{/g,
      (start, name) => `${start} networks: { default: { ipv4_address: 10.5.0.${name === 'main' ? 2 : 3} } },`,
    )
    const fixed = {
      ...kept,
      'compose.yaml': `${text}networks: { default: { ipam: { config: [{ subnet: 10.5.0.0/16 }] } } }`,
    }
    expect(found(edited(fixed, 'a/sentinel.conf', 'sentinel announce-hostnames yes', ''))).toEqual([])
  })

  it.each<[string, string, string[]]>([
    ['copy/redis.conf', 'replicaof main 6379', ['roles-not-kept copy']],
    ['a/sentinel.conf', 'sentinel monitor shop main 6379 2', ['rewrite-repeats a sentinel monitor']],
    ['a/sentinel.conf', 'user app on >pw ~* +@all', ['rewrite-repeats a user']],
    ['main/redis.conf', 'user app on >pw ~* +@all', ['rewrite-repeats main user']],
    ['main/redis.conf', 'hz 20', []],
  ])('with a line of %s in an included file: %s', (path, line, findings) => {
    const whole: Folder = { ...kept, [path]: `${line}\n${kept[path]!.replace(line, '')}` }
    expect(found(whole)).toEqual([])
    expect(
      found({
        ...edited(whole, path, line, 'include /data/more.conf'),
        [path.replace(/\w+\.conf/, 'more.conf')]: line,
      }),
    ).toEqual(findings)
  })

  it('cannot be given to a sentinel as arguments', () => {
    const files = edited(
      { ...kept, 'a/sentinel.conf': watch.replace(/sentinel (monitor|auth).*/g, '') },
      'compose.yaml',
      '--sentinel',
      '--sentinel monitor shop main 6379 2 --sentinel auth-pass shop pw',
    )
    expect(found(files)).toEqual(['rewrite-repeats a sentinel monitor'])
  })

  it('are not judged with servers that a sentinel remembers', () => {
    expect(found({ ...kept, 'a/sentinel.conf': `${watch}sentinel known-replica shop 10.0.0.9 6379\n` })).toEqual([
      'unread-part a sentinel known-replica',
    ])
  })

  it.each<[string, string, boolean]>([
    ['/data/redis.conf --replicaof main 6379', './copy:/data', false],
    ['/data/redis.conf', './copy/redis.conf:/data/redis.conf', false],
    ['/in/redis.conf', './copy:/in:ro', false],
    ["sh -c 'cp /data/redis.conf /data/own.conf; redis-server /data/own.conf'", './copy:/data', false],
    [
      "sh -c '[ -f /data/own.conf ] || cp /data/redis.conf /data/own.conf; redis-server /data/own.conf'",
      './copy:/data',
      true,
    ],
  ])('with %s and %s', (command, volume, isKept) => {
    expect(
      found(
        edited(
          kept,
          'compose.yaml',
          /copy: .*/,
          `copy: { image: "redis:7.4", command: "${command}", volumes: ["${volume}"] }`,
        ),
      ),
    ).toEqual(isKept ? [] : ['roles-not-kept copy'])
  })
})

it('warns of a cluster whose nodes all get new addresses', () => {
  const cluster = (more: (name: string) => string): Folder =>
    compose(...['a', 'b', 'c'].map((name) => service(name, `--cluster-enabled yes ${more(name)}`)))
  expect(found(cluster(() => ''))).toEqual(['not-created', 'addresses-not-kept a,b,c'])
  expect(found(cluster((name) => `--cluster-announce-ip ${name}`))).toEqual(['not-created'])
})

it.each<[string, string[]]>([
  ['64M', ['replica-memory copy 64 MiB']],
  ['1G', []],
])("compares a replica's limit of %s with its primary's size", (limit, findings) => {
  expect(
    found(
      compose(service('main', '--maxmemory 800mb'), service('copy', '--replicaof main 6379', `, mem_limit: ${limit}`)),
    ),
  ).toEqual(findings)
})

it('knows that the wrapper of Redis Stack overrides the dir of a file', () => {
  const files = {
    ...compose(
      '  a: { image: redis/redis-stack-server, command: redis-stack-server /data/a.conf, volumes: ["./a:/data"] }\n',
    ),
    'a/a.conf': `${LOGIN}dir /data\n`,
  }
  expect(found(files).join()).toContain('keys-not-kept a /var/lib/redis-stack')
})

it('does not judge the number of replicas where more may join from outside', () => {
  const files = compose(
    service('main', '--min-replicas-to-write 3'),
    service('copy', '--replicaof main 6379'),
    'networks: { default: { external: true, name: shared } }\n',
  )
  expect(found(files)).toContain('unread-part main min-replicas-to-write 3')
})

it('takes a volume with a hostPath', () => {
  const pod =
    'apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec: { containers: [{ name: a, image: "redis:7.4", volumeMounts: [{ name: d, mountPath: /data }] }], volumes: [{ name: d, hostPath: { path: /d } }] }\n'
  expect(found({ 'pod.yaml': pod }).join()).not.toContain('refused-manifest')
})

it('misses the volume of a Redis Stack that is asked to keep its keys', () => {
  expect(
    found(compose('  a: { image: redis/redis-stack, environment: { REDIS_ARGS: --appendonly yes } }\n')).join(),
  ).toContain('keys-not-kept a /data')
})

it('does not guess the folder of an unknown image', () => {
  const pod =
    'apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec: { containers: [{ name: a, image: redis-patched, command: [redis-server, --appendonly, "yes"], volumeMounts: [{ name: d, mountPath: /data }] }], volumes: [{ name: d, hostPath: { path: /d } }] }\n'
  expect(found({ 'pod.yaml': pod }).filter((finding) => /^(keys-not-kept|unknown-image)/.test(finding))).toEqual([
    expect.stringMatching(/^unknown-image/),
  ])
})

it.each<[string, string, string[]]>([
  ['redis:7.4', 'user default off', ['default-cannot-load a']],
  ['valkey/valkey:8.1', 'user default off +@all', ['default-cannot-load a']],
  ['redis:7.4', 'user default on >pw ~* +@read', ['default-cannot-load a']],
  ['redis:7.4', 'user default off ~* &* +@all', []],
  ['redis:7.4', 'user default off\nappendonly no', []],
  ['redis:6.2', 'user default off', []],
  ['redis:8.6', 'user default off', []],
  ['valkey/valkey:9.1', 'user default off', []],
  ['redis:7.4', 'rename-command DEL ""', ['unread-part a rename-command del']],
  ['redis:7.4', 'rename-command FLUSHALL ""', []],
])('loads the append-only file of %s with %j', (image, lines, findings) => {
  const files = {
    ...compose(service('a', '/data/r.conf').replace('redis:7.4', image)),
    'a/r.conf': `appendonly yes\n${lines}`,
  }
  expect(found(files).filter((line) => line !== 'standalone a')).toEqual(findings)
})
