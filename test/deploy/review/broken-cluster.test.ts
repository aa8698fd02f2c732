import { expect, it } from 'vitest'
import { plannedBlueprint } from '../../../src-main/deploy/blueprint.ts'
import { DEFAULT_LAYOUT, exportFiles } from '../../../src-main/deploy/export.ts'
import { edited, found } from './reviewing.ts'

const NUMBERS = [1, 2, 3, 4, 5, 6]
const good = {
  'compose.yaml': `services:
${NUMBERS.map((n) => `  n${n}: { image: "redis:7.2", command: --cluster-enabled yes --requirepass pw --masterauth pw, volumes: ["d${n}:/data"] }`).join('\n')}
  init: { image: "redis:7.2", command: "redis-cli -a pw --cluster create ${NUMBERS.map((n) => `n${n}:6379`).join(' ')} --cluster-replicas 1 --cluster-yes" }
volumes: { ${NUMBERS.map((n) => `d${n}: {}`).join(', ')} }
`,
}
const exported = (format: 'redis-conf' | 'kubernetes'): Record<string, string> => Object.fromEntries(exportFiles(format, plannedBlueprint(3, 1), DEFAULT_LAYOUT).map(({ path, text }) => [path, text]))

it('finds nothing wrong with six nodes and a create command', () => expect(found(good)).toEqual([]))

it.each([
  ['n3: { ', 'n3: { network_mode: none, ', 'unknown-member n3:6379'],
  ['n3: { ', 'n3: { profiles: [extra], ', 'unread-part n3 profiles: extra'],
  ['redis-cli -a', 'redis-cli --tls -a', 'tls-incomplete n1,n2,n3,n4,n5,n6 tls-port'],
  ['d2:/data', 'd2:/data:ro', 'read-only-data n2 /data/nodes.conf'],
  ['--cluster-enabled yes', '--cluster-enabled yes --cluster-port 6379', 'same-port n1 6379'],
  ['redis:7.2', 'redis:7.0', 'older-replica n1'],
])('%j becomes %j', (from, to, finding) => expect(found(edited(good, 'compose.yaml', from, to))).toContain(finding))

it('finds the slots that a script leaves out', () => {
  expect(found(edited(exported('redis-conf'), 'create-cluster.sh', '0-5460', '0-5000'))).toEqual(['slots-uncovered 460'])
})

it('finds a volume claim without a size', () => {
  expect(found(edited(exported('kubernetes'), 'redis-cluster.yaml', 'storage: 10Gi', 'size: 10Gi'))).toEqual(['refused-manifest redis-cluster-shard-0 volumeClaimTemplates: resources.requests.storage'])
})

it('lets Docker choose among a range of ports for the copies of a service', () => {
  const compose = 'services:\n  cache: { image: "redis:7.2", command: --requirepass pw, ports: ["7000-7002:6379"], deploy: { replicas: 3 } }\n'
  expect(found({ 'compose.yaml': compose })).toEqual(['standalone cache-1,cache-2,cache-3'])
})
