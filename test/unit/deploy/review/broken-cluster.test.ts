import { expect, it } from 'vitest'
import { plannedBlueprint } from '../../../../src-main/deploy/blueprint.ts'
import type { DeployFormat } from '../../../../src-main/deploy/deploy-data.ts'
import { DEFAULT_LAYOUT, exportFiles } from '../../../../src-main/deploy/export.ts'
import { edited, found } from './reviewing.ts'

const NUMBERS = [1, 2, 3, 4, 5, 6]
const good = {
  'compose.yaml': `services:
${NUMBERS.map((n) => `  n${n}: { image: "redis:7.2", command: --cluster-enabled yes --requirepass pw --masterauth pw, volumes: ["d${n}:/data"] }`).join('\n')}
  init: { image: "redis:7.2", command: "redis-cli -a pw --cluster create ${NUMBERS.map((n) => `n${n}:6379`).join(' ')} --cluster-replicas 1 --cluster-yes" }
volumes: { ${NUMBERS.map((n) => `d${n}: {}`).join(', ')} }
`,
}
const exported = (format: DeployFormat): Record<string, string> =>
  Object.fromEntries(exportFiles(format, plannedBlueprint(3, 1), DEFAULT_LAYOUT).map(({ path, text }) => [path, text]))

it('finds only that six nodes with a create command may get new addresses', () =>
  expect(found(good)).toEqual(['addresses-not-kept n1,n2,n3,n4,n5,n6']))

it.each([
  ['n3: { ', 'n3: { network_mode: none, ', 'unknown-member n3:6379'],
  ['n3: { ', 'n3: { profiles: [extra], ', 'unread-part n3 profiles: extra'],
  ['redis-cli -a', 'redis-cli --tls -a', 'tls-incomplete n1,n2,n3,n4,n5,n6 tls-port'],
  ['d2:/data', 'd2:/data:ro', 'read-only-data n2 /data/nodes.conf'],
  ['--cluster-enabled yes', '--cluster-enabled yes --cluster-port 6379', 'same-port n1 6379'],
  ['n3: { ', 'n3: { dns: 10.0.0.1, ', 'unread-part n3 dns'],
  ['n3: { ', 'n3: { network_mode: bridge, ', 'unread-part n3 network_mode: bridge'],
  ['n3: { ', 'n3: { sysctls: { vm.overcommit_memory: 1 }, ', 'unread-part n3 sysctls: vm.overcommit_memory'],
  ['n3: { ', 'n3: { deploy: { replicas: 0 }, ', 'unread-part n3 deploy.replicas: 0'],
  ['n3: { ', 'n3: { cap_drop: [ALL], ', 'unread-part n3 cap_drop'],
  ['n3: { ', 'n3: { extra_hosts: ["n1:10.0.0.9"], ', 'unread-part n3 extra_hosts: n1:10.0.0.9'],
  ['n3: { ', 'n3: { healthcheck: { test: "redis-cli ping | grep PONG" }, ', 'run-time-step n3 healthcheck'],
  ['init: { ', 'init: { depends_on: { n1: { condition: service_healthy } }, ', 'unread-part init depends_on: n1'],
  ['d1: {}', 'd1: { driver_opts: { type: tmpfs } }', 'unread-part n1 volumes.d1.driver_opts'],
  ['volumes: ["d2:/data"]', 'tmpfs: /data', 'keys-not-kept n2 /data/dump.rdb'],
  ['volumes: ["d2:/data"]', 'read_only: true, working_dir: /tmp', 'unread-part n2 read_only'],
  [
    '--masterauth pw',
    '--masterauth pw --cluster-replica-no-failover yes',
    'unread-part n1 cluster-replica-no-failover',
  ],
  ['--masterauth pw', '--masterauth pw --user default on >pw +@read', 'unread-part n1 user default'],
  ['"redis:7.2", command: --', 'acme/base, command: redis-server --', 'unread-part n1 image: acme/base'],
  ['"redis:7.2", command: --', 'debian, command: redis-server --', 'unread-part n1 image: debian'],
  [
    '"redis:7.2", command: --',
    '"redis:7.2-alpine", entrypoint: [bash, -c, \'exec redis-server "$$@"\', bash], command: --',
    'unknown-value n1 bash (redis:7.2-alpine)',
  ],
  ['--cluster-replicas 1', '--cluster-replicas 1 --cluster-force', 'unread-part init --cluster-force'],
  ['redis:7.2', 'redis:7.0', 'older-replica n1'],
])('%j becomes %j', (from, to, finding) => expect(found(edited(good, 'compose.yaml', from, to))).toContain(finding))

it('finds the slots that a script leaves out', () => {
  expect(found(edited(exported('redis-conf'), 'create-cluster.sh', '0-5460', '0-5000'))).toEqual([
    'slots-uncovered 460',
    'edited-export create-cluster.sh',
  ])
})

it('warns of the state of an earlier cluster', () => {
  const state = ['a', 'b'].map((digit) => `${digit.repeat(40)} 10.0.0.1:6379@16379 master - 0 0 1 connected\n`).join('')
  expect(found({ ...edited(good, 'compose.yaml', 'd2:/data', './two:/data'), 'two/nodes.conf': state })).toEqual([
    'old-state n2 nodes.conf',
    'addresses-not-kept n1,n2,n3,n4,n5,n6',
  ])
})

it.each([
  ['0-5460', '0-5000'],
  ['publishNotReadyAddresses: true', 'publishNotReadyAddresses: false'],
  ['podManagementPolicy: Parallel', 'podManagementPolicy: OrderedReady'],
  ['$TIMEOUT redis-cli', '$TIMEOUT valkey-cli'],
  ['replicas: 2', 'replicas: 1'],
])('does not vouch for an export in which %j became %j', (from, to) => {
  expect(found(edited(exported('kubernetes'), 'redis-cluster.yaml', from, to))).toContain(
    'edited-export redis-cluster.yaml',
  )
})

it.each<[string | RegExp, string]>([
  ['storage: 10Gi', 'storage: 50Gi'],
  [/image: redis:.*/g, 'image: redis:7.4'],
  [/maxmemory \w+/, 'maxmemory 100mb'],
  [/\n/g, '\r\n'],
])('vouches for an export in which %s became %j', (from, to) => {
  expect(found(edited(exported('kubernetes'), 'redis-cluster.yaml', from, to))).toEqual([])
})

it.each([
  ['compose', 'scripts/probe.sh'],
  ['systemd', 'scripts/pre-stop.sh'],
] as const)('does not vouch for a %s export without %s', (format, gone) => {
  expect(found(Object.fromEntries(Object.entries(exported(format)).filter(([path]) => path !== gone)))).toEqual([
    expect.stringMatching(/^missing-file .*\.sh$/),
  ])
})

it('lists the steps of an export that has lost its checksums', () => {
  expect(found({ 'a.yaml': exported('kubernetes')['redis-cluster.yaml']!.replace(/# Checksum.*/, '') }).join()).toMatch(
    /run-time-step [^ ]* readinessProbe/,
  )
})

it('warns of an export whose pods have lost their maxmemory', () => {
  expect(found(edited(exported('kubernetes'), 'redis-cluster.yaml', /maxmemory \w+/, 'maxmemory 0'))).toEqual([
    expect.stringMatching(/^no-maxmemory /),
  ])
})

it('finds a volume claim without a size', () => {
  expect(found(edited(exported('kubernetes'), 'redis-cluster.yaml', 'storage: 10Gi', 'storage: 10'))).not.toEqual([])
  expect(found(edited(exported('kubernetes'), 'redis-cluster.yaml', 'storage: 10Gi', 'size: 10Gi'))).toContain(
    'refused-manifest redis-cluster-shard-0 volumeClaimTemplates: resources.requests.storage',
  )
})

it('lets Docker choose among a range of ports for the copies of a service', () => {
  const compose =
    'services:\n  cache: { image: "redis:7.2", command: --requirepass pw, ports: ["7000-7002:6379"], deploy: { replicas: 3 } }\n'
  expect(found({ 'compose.yaml': compose })).toEqual(['standalone cache-1,cache-2,cache-3'])
})
