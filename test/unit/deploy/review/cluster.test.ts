import { describe, expect, it } from 'vitest'
import { type Layout, plannedBlueprint } from '../../../../src-main/deploy/blueprint.ts'
import { DEFAULT_LAYOUT, exportFiles } from '../../../../src-main/deploy/export.ts'
import { reviewFiles } from '../../../../src-main/deploy/review/review.ts'
import { byTier, IS_FULL } from '../../../tools/support/tier.ts'
import { edited, found, linesOf, reviewOf } from './reviewing.ts'

const PORTS = [7000, 7001, 7002]
const LAYOUTS: readonly Partial<Layout>[] = [
  { withTls: true },
  { withMetrics: true },
  { host: '10.0.0.1,10.0.0.2,10.0.0.3' },
]
const ALL_IN_ONE_LAYOUT = Object.assign({}, ...LAYOUTS) as Partial<Layout>
const compose = (text: string) => ({ 'docker-compose.yml': text })

describe.each(['compose', 'redis-conf', 'systemd', 'kubernetes'] as const)('its own export as %s', (format) => {
  const exported = (primaries: number, replicas: number, layout: Partial<Layout> = {}) =>
    Object.fromEntries(
      exportFiles(format, plannedBlueprint(primaries, replicas), { ...DEFAULT_LAYOUT, ...layout }).map(
        ({ path, text }) => [path, text],
      ),
    )

  it.each([[3, 1], IS_FULL || format === 'kubernetes' ? [8, 2] : [3, 2], [3, 0]])(
    'has nothing wrong with %i primaries and %i replicas each',
    (primaries, replicas) => {
      expect(reviewOf(exported(primaries, replicas))).toMatchObject({
        findings: [],
        shape: { primaries, replicas: primaries * replicas },
        nodes: { length: primaries * (1 + replicas) },
      })
    },
  )

  it.each([ALL_IN_ONE_LAYOUT, ...byTier([], LAYOUTS)])('has nothing wrong with %j', (layout) => {
    expect(reviewOf(exported(3, 1, layout))).toMatchObject({
      findings: [],
      shape: { primaries: 3, replicas: 3 },
      nodes: { length: 6 },
    })
  })

  it.runIf(format === 'redis-conf')(
    'is judged with 40 nodes on one machine',
    () => {
      expect(reviewOf(exported(20, 1)).findings).toEqual([])
    },
    120_000,
  )

  it('is read down to its settings', () => {
    const misspelt = Object.fromEntries(
      Object.entries(exported(3, byTier(0, 1))).map(([path, text]) => [
        path,
        text.replace('cluster-node-timeout', 'cluster-node-timout'),
      ]),
    )
    expect(found(misspelt)).toEqual([
      expect.stringMatching(/^refused-setting .* cluster-node-timout: there is no such setting$/),
      expect.stringMatching(/^edited-export /),
    ])
  })
})

describe('a compose file with one mistake', () => {
  const node = (port: number): string => `  n${port}:
    image: redis:7.2
    command: redis-server /etc/redis.conf --port ${port} --cluster-announce-ip 10.0.0.5
    ports: ["${port}:${port}", "1${port}:1${port}"]
    volumes: ["./redis.conf:/etc/redis.conf", "./data/${port}:/data"]
    networks: { inner: { ipv4_address: 172.30.0.1${port % 10} } }
    healthcheck: { test: redis-cli -p ${port} ping }
`
  const good = {
    'compose.yaml': `services:\n${PORTS.map(node).join('')}  create:
    image: redis:7.2
    command: redis-cli -a pw --cluster create 172.30.0.10:7000 172.30.0.11:7001 172.30.0.12:7002 --cluster-yes
    networks: [inner]
networks: { inner: { ipam: { config: [{ subnet: 172.30.0.0/24 }] } } }
`,
    'redis.conf': 'bind 0.0.0.0\ncluster-enabled yes\nrequirepass pw\nmasterauth pw\n',
  }
  const all = 'n7000,n7001,n7002'

  it('has none to begin with', () =>
    expect(reviewOf(good)).toMatchObject({ findings: [], shape: { primaries: 3, replicas: 0 } }))

  it.each<[string | RegExp, string, string[]]>([
    [', "17001:17001"', '', ['bus-not-published n7001 17001']],
    ['"7001:7001", ', '', ['port-not-published n7001 7001']],
    ['"7001:7001"', '"7000:7001"', ['announced-port n7001 7001 ≠ 7000', 'same-port n7000,n7001 7000']],
    [' --cluster-announce-ip 10.0.0.5', '', ['inside-address n7000 172.30.0.10']],
    ['10.0.0.5', '127.0.0.1', ['announces-loopback n7000 127.0.0.1']],
    ['10.0.0.5', '172.30.0.11', ['announces-nobody n7000 172.30.0.11:7000']],
    ['10.0.0.5', 'host.docker.internal', ['docker-desktop-name n7000 host.docker.internal']],
    ['172.30.0.11 ', '172.30.0.10 ', ['same-address n7000,n7001 172.30.0.10']],
    ['0.0/24', '0.0/29', PORTS.map((port) => `outside-subnet n${port} 172.30.0.1${port % 10}`)],
    ['data/7001', 'data/7000', ['same-nodes-file n7000,n7001 data/7000/nodes.conf']],
    ['./redis.conf', './conf/other.conf', ['missing-mount n7000 conf/other.conf']],
    [
      'redis-server /etc/redis.conf',
      'redis-server /etc/redis/redis.conf',
      ['no-such-file n7000 /etc/redis/redis.conf'],
    ],
    ['-p 7001 ', '', ['probe-port n7001 6379']],
    ['-a pw', '-a other', ['wrong-password create --cluster create -a']],
    [' --cluster-yes', '', ['not-confirmed create']],
    ['--cluster-yes', '--cluster-yes --cluster-replicas 1', ['too-few-primaries 1']],
    ['172.30.0.12:7002', 'n7002:6379', ['unknown-member n7002:6379']],
    [
      /redis:7.2\n.*172.30.0.10/,
      'redis:6.2\n    command: redis-cli -a pw --cluster create n7000',
      ['names-in-create create n7000'],
    ],
    [
      'networks: [inner]',
      'network: [inner]',
      [...PORTS.map((port) => `unknown-member 172.30.0.1${port % 10}:${port}`), 'refused-compose create network'],
    ],
  ])('%s becomes %s', (from, to, findings) => expect(found(edited(good, 'compose.yaml', from, to))).toEqual(findings))

  it.each<[string, string, string[]]>([
    ['bind 0.0.0.0', 'bind 127.0.0.1 -::1', [`binds-loopback ${all} 127.0.0.1 ::1`]],
    ['bind 0.0.0.0', 'bind 192.168.1.5', [`binds-foreign ${all} 192.168.1.5`]],
    ['bind 0.0.0.0', 'dir /var/lib/redis', [`no-such-file ${all} /var/lib/redis/`]],
    [
      'bind 0.0.0.0',
      'tls-port 6380',
      [
        `tls-incomplete ${all} tls-cert-file`,
        `tls-incomplete ${all} tls-key-file`,
        `tls-incomplete ${all} tls-ca-cert-file`,
      ],
    ],
    ['masterauth pw', 'masterauth other', [`wrong-password ${all} masterauth`]],
    ['requirepass pw\nmasterauth pw', '', [`open-to-all ${all}`]],
    ['requirepass pw\nmasterauth pw', 'protected-mode yes', [`protected-mode ${all}`]],
    ['cluster-enabled yes', '', [`cluster-off ${all}`, ...PORTS.map((port) => `spare-port n${port} 1${port}`)]],
  ])('in its redis.conf, %j becomes %j', (from, to, findings) =>
    expect(found(edited(good, 'redis.conf', from, to))).toEqual(findings),
  )

  it('does not call a file missing that may only not have been opened', () => {
    expect(linesOf(reviewFiles([{ path: 'compose.yaml', text: good['compose.yaml'] }]))).toEqual([
      `missing-file ${all} redis.conf`,
    ])
  })
})

describe('a folder of redis.conf files with one mistake', () => {
  const good = {
    ...Object.fromEntries(
      PORTS.map((port) => [
        `${port}.conf`,
        `port ${port}\nbind 127.0.0.1\ncluster-enabled yes\ndaemonize yes\ndir data/${port}\n`,
      ]),
    ),
    'create.sh': 'redis-cli --cluster create 127.0.0.1:{7000..7002}',
  }

  it.each<[string, string, string[]]>([
    [
      'port 7001',
      'port 7000',
      ['same-port 7000.conf,7001.conf 7000', 'same-port 7000.conf,7001.conf 17000', 'unknown-member 127.0.0.1:7001'],
    ],
    ['port 7001', 'PORT 17000', ['same-port 7000.conf,7001.conf 17000', 'unknown-member 127.0.0.1:7001']],
    ['port 7001', 'port 60000', ['bus-port-too-high 7001.conf 70000', 'unknown-member 127.0.0.1:7001']],
    ['data/7001', 'data/7000', ['same-nodes-file 7000.conf,7001.conf data/7000/nodes.conf']],
    ['cluster-enabled yes', '# cluster-enabled yes', ['cluster-off 7001.conf']],
    ['bind 127.0.0.1', 'protected-mode no', ['open-to-all 7001.conf']],
    ['daemonize yes', 'daemonize\u00a0yes', ['odd-blank 7001.conf 4']],
    ['daemonize yes', 'logfile "x', ['unreadable 7001.conf line 4: unbalanced quotes']],
    ['daemonize yes', 'user app on #1', ['refused-setting 7001.conf line 4, user: a rule is not valid']],
    ['daemonize yes', 'replicaof 127.0.0.1 7000', ['refused-setting 7001.conf replicaof: not allowed in cluster mode']],
  ])('%s becomes %s', (from, to, findings) => expect(found(edited(good, '7001.conf', from, to))).toEqual(findings))

  it('does not pass a cluster that is created at an address which the user gives', () => {
    expect(found(edited(good, 'create.sh', '127.0.0.1', '$1'))).toEqual(['unknown-value create.sh --cluster create'])
  })
})

describe('files as people write them', () => {
  it('with anchors, a shell command, variables and ranges of ports', () => {
    const text = `version: '3'
x-node: &node
  image: redis:\${TAG:-7}
  environment: [TZ=UTC]
services:
${[0, 1, 2].map((n) => `  r${n}:\n    <<: *node\n    command: sh -c "redis-server --port 700${n} --cluster-enabled yes --cluster-announce-ip $IP --requirepass x --masterauth x"\n    ports: ["700${n}-700${n}:700${n}-700${n}/tcp", { target: 1700${n}, published: "1700${n}" }]`).join('\n')}
  web: { image: nginx, ports: ["80:80"] }
  init:
    image: redis
    command: >
      redis-cli -a x --cluster create \${IP}:7000 \${IP}:7001
      \${IP}:7009 --cluster-yes
`
    expect(found({ ...compose(text), '.env': '# host\r\nIP="10.0.0.5"\r\n' })).toEqual(['unknown-member 10.0.0.5:7009'])
    expect(found(compose(text))).toEqual(['unset-variable docker-compose.yml IP'])
    expect(reviewOf(compose(text)).others).toEqual(['web'])
  })

  it('with an override file and extends', () => {
    const base = compose('services:\n  a: { extends: { file: common.yml, service: node } }')
    const files = {
      ...base,
      'common.yml': 'services: { node: { image: redis, command: --cluster-enabled yes } }',
      'docker-compose.override.yml': 'services: { a: { ports: ["7000:7000"] } }',
    }
    expect(found(files)).toEqual(['published-port-unused a 7000 ≠ 6379', 'open-to-all a', 'not-created'])
  })

  it("with Bitnami's variables, meant for other containers", () => {
    const node = (more = ''): string =>
      `{ image: bitnami/redis-cluster:7.2, environment: { REDIS_PASSWORD: x, REDIS_NODES: a b c${more} } }`
    const files = compose(
      `services:\n  a: ${node()}\n  b: ${node()}\n  c: ${node(', REDIS_CLUSTER_CREATOR: "yes", REDIS_CLUSTER_REPLICAS: 0')}`,
    )
    expect(reviewOf(files)).toMatchObject({ shape: { primaries: 3, replicas: 0 }, findings: [] })
    expect(
      found(edited(files, 'docker-compose.yml', 'REDIS_NODES', 'REDIS_CLUSTER_ANNOUNCE_IP: 10.0.0.5, REDIS_NODES')),
    ).toEqual(['ignored-variable a REDIS_CLUSTER_ANNOUNCE_IP (→ REDIS_CLUSTER_DYNAMIC_IPS=no)'])
    expect(found(edited(files, 'docker-compose.yml', 'REDIS_PASSWORD: x, ', ''))).toContain(
      'image-variable a REDIS_PASSWORD / ALLOW_EMPTY_PASSWORD=yes',
    )
  })

  it("with Redis Stack's variable and file", () => {
    const files = {
      ...compose(
        'services: { a: { image: redis/redis-stack, environment: { REDIS_ARGS: --port 7000 }, volumes: ["./r.conf:/redis-stack.conf"] } }',
      ),
      'r.conf': 'cluster-enabled yes\nsearch-timeout 5',
    }
    expect(reviewOf(files).nodes).toMatchObject([{ role: 'cluster', port: 7000 }])
    expect(found(files)).toEqual(['not-created', 'unknown-setting r.conf search-timeout'])
  })

  it("in two networks that Docker keeps apart, or twice in the host's", () => {
    const node = (place: string): string =>
      `{ image: redis, command: --cluster-enabled yes --requirepass x --masterauth x, ${place} }`
    expect(
      found(
        compose(
          `networks: { one: {}, two: {} }\nservices:\n  a: ${node('networks: [one]')}\n  b: ${node('networks: [two]')}`,
        ),
      ),
    ).toEqual(['no-common-network a,b', 'not-created --askpass'])
    expect(found(compose(`services:\n  a: ${node('network_mode: host')}\n  b: ${node('network_mode: host')}`))).toEqual(
      ['same-port a,b 6379', 'same-port a,b 16379', 'not-created --askpass'],
    )
  })

  it('created from the host at published ports, where the containers cannot meet', () => {
    const services = PORTS.map(
      (port) => `  n${port}: { image: redis, command: --cluster-enabled yes, ports: ["127.0.0.1:${port}:6379"] }\n`,
    ).join('')
    expect(
      found({ ...compose(`services:\n${services}`), 'create.sh': 'redis-cli --cluster create 127.0.0.1:{7000..7002}' }),
    ).toEqual(['meet-unreachable create.sh 127.0.0.1:7000', 'inside-address n7000,n7001,n7002'])
  })

  it("with a shared file that others include, a node's own state, and machines of their own", () => {
    const node = (host: string) => ({ [`${host}/redis.conf`]: `include /etc/redis/common.conf\nbind ${host}\n` })
    const files = {
      ...node('10.0.0.1'),
      ...node('10.0.0.2'),
      'common.conf': 'port 7000\ncluster-enabled yes\ndir /var/lib/redis\nrequirepass x\nmasterauth x',
      'nodes.conf': 'vars currentEpoch 0',
      'up.sh': 'redis-trib.rb create \\\n 10.0.0.1:7000 10.0.0.2:7000',
    }
    expect(found(files)).toEqual(['too-few-primaries 2'])
  })

  it.each([
    ['services:\n\ta: 1', /^unreadable .*line 2/],
    ['```yaml\nservices: {}\n```', /^unreadable .*Markdown/],
    ['name: x', /^no-nodes$/],
    ['', /^no-nodes$/],
    ['services: { web: { image: nginx } }', /^no-nodes$/],
    ['services: { "\\e[2J": { image: redis } }', /^standalone \\u\{1b\}\[2J$/],
  ])('that are no cluster: %j', (text, finding) => {
    expect(found(compose(text))[0]).toMatch(finding)
  })
})
