import { describe, expect, it } from 'vitest'
import { plannedBlueprint } from '../../src-main/deploy/blueprint.ts'
import type { DeployFile } from '../../src-main/deploy/deploy-data.ts'
import { DEFAULT_LAYOUT, exportFiles } from '../../src-main/deploy/export.ts'
import { reviewFiles } from '../../src-main/deploy/review/review.ts'

const exported = (format: 'compose' | 'redis-conf' | 'systemd'): DeployFile[] => exportFiles(format, plannedBlueprint(3, 1), DEFAULT_LAYOUT)
const found = (files: readonly DeployFile[]): string[] => reviewFiles(files).findings.map(({ code, names, detail }) => [code, names.join(), detail].filter(Boolean).join(' '))
const compose = (text: string): DeployFile => ({ path: 'docker-compose.yml', text })

function edited(files: readonly DeployFile[], path: string, from: string | RegExp, to: string): DeployFile[] {
  const changed = files.map((file) => (file.path === path ? { ...file, text: file.text.replace(from, to) } : file))
  expect(changed).not.toEqual(files)
  return changed
}

it.each(['compose', 'redis-conf', 'systemd'] as const)('finds nothing wrong with its own export as %s', (format) => {
  expect(reviewFiles(exported(format))).toMatchObject({ shape: { primaries: 3, replicas: 3 }, findings: [], nodes: { length: 6 } })
})

describe('an export with one mistake', () => {
  it.each<[string, string | RegExp, string, string[]]>([
    ['compose.yaml', /.*:17001:17001\n/, '', ['bus-not-published node-7001 17001']],
    ['compose.yaml', /.*:7001:7001\n/, '', ['port-not-published node-7001 7001']],
    ['compose.yaml', ':7001:7001', ':7000:7001', ['announced-port node-7001 7001 ≠ 7000', 'same-port node-7000,node-7001 7000']],
    ['compose.yaml', /- --cluster-announce-ip\n.*\n +/, '', ['inside-address node-7000 172.30.0.11']],
    ['compose.yaml', /(--cluster-announce-ip\n +- ).*/, '$1127.0.0.1', ['announces-loopback node-7000 127.0.0.1']],
    ['compose.yaml', '172.30.0.12', '172.30.0.11', ['same-address node-7000,node-7001 172.30.0.11']],
    ['compose.yaml', 'node-7001:/data', 'node-7000:/data', ['same-nodes-file node-7000,node-7001 node-7000/nodes.conf']],
    ['compose.yaml', /( +)- --port\n/, '$1- --requirepass\n$1- secret\n$&', ['no-masterauth node-7000']],
    ['compose.yaml', './redis.conf', './conf/other.conf', ['missing-file node-7000 conf/other.conf']],
    ['redis.conf', 'bind 0.0.0.0', 'bind 127.0.0.1 -::1', ['binds-loopback node-7000,node-7001,node-7002,node-7003,node-7004,node-7005 127.0.0.1 ::1']],
  ])('in %s: %s', (path, from, to, findings) => expect(found(edited(exported('compose'), path, from, to))).toEqual(findings))

  it.each<[string, string, string[]]>([
    ['port 7001', 'port 7000', ['same-port conf/redis-7000.conf,conf/redis-7001.conf 7000', 'same-port conf/redis-7000.conf,conf/redis-7001.conf 17000']],
    ['port 7001', 'PORT 17000', ['same-port conf/redis-7000.conf,conf/redis-7001.conf 17000']],
    ['port 7001', 'port 60000', ['bus-port-too-high conf/redis-7001.conf 70000']],
    ['data/7001', 'data/7000', ['same-nodes-file conf/redis-7000.conf,conf/redis-7001.conf conf/data/7000/nodes.conf']],
    ['cluster-enabled yes', '# cluster-enabled yes', ['cluster-off conf/redis-7001.conf']],
    ['bind 127.0.0.1', 'protected-mode no', ['open-to-all conf/redis-7001.conf']],
    ['daemonize yes', 'daemonize\u00a0yes', ['odd-blank conf/redis-7001.conf 4']],
    ['daemonize yes', 'logfile "x', ['unreadable conf/redis-7001.conf line 4: unbalanced quotes']],
  ])('in a redis.conf: %s becomes %s', (from, to, findings) => expect(found(edited(exported('redis-conf'), 'conf/redis-7001.conf', from, to))).toEqual(findings))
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
      redis-cli --cluster create \${IP}:7000 \${IP}:7001
      \${IP}:7009 --cluster-yes
`
    expect(found([compose(text), { path: '.env', text: '# host\r\nIP="10.0.0.5"\r\n' }])).toEqual(['unknown-member 10.0.0.5:7009'])
    expect(found([compose(text)])).toEqual(['unset-variable docker-compose.yml IP'])
  })

  it('with Bitnami\'s variables, meant for other containers', () => {
    const node = (more = ''): string => `{ image: bitnami/redis-cluster:7.2, environment: { REDIS_PASSWORD: x, REDIS_NODES: a b c${more} } }`
    expect(reviewFiles([compose(`services:\n  a: ${node()}\n  b: ${node()}\n  c: ${node(', REDIS_CLUSTER_CREATOR: "yes", REDIS_CLUSTER_REPLICAS: 0')}`)])).toMatchObject({ shape: { primaries: 3, replicas: 0 }, findings: [] })
  })

  it('in two networks that Docker keeps apart, or twice in the host\'s', () => {
    const node = (place: string): string => `{ image: redis, command: --cluster-enabled yes --requirepass x --masterauth x, ${place} }`
    expect(found([compose(`services:\n  a: ${node('networks: [one]')}\n  b: ${node('networks: [two]')}`)])).toEqual(['no-common-network a,b', 'not-created'])
    expect(found([compose(`services:\n  a: ${node('network_mode: host')}\n  b: ${node('network_mode: host')}`)])).toEqual(['same-port a,b 6379', 'same-port a,b 16379', 'not-created'])
  })

  it('with a shared file that others include, a node\'s own state, and machines of their own', () => {
    const node = (host: string): DeployFile => ({ path: `${host}/redis.conf`, text: `include /etc/redis/common.conf\nbind ${host}\n` })
    const files = [node('10.0.0.1'), node('10.0.0.2'), { path: 'common.conf', text: 'port 7000\ncluster-enabled yes\ndir /var/lib/redis' }, { path: 'nodes.conf', text: 'vars currentEpoch 0' }, { path: 'up.sh', text: 'redis-trib.rb create \\\n 10.0.0.1:7000 10.0.0.2:7000' }]
    expect(found(files)).toEqual(['few-primaries 2'])
  })

  it.each([['services:\n\ta: 1', /^unreadable .*line 2/], ['name: x', /^no-nodes$/], ['', /^no-nodes$/], ['services: { "\\e[2J": { image: redis } }', /^cluster-off \\u\{1b\}\[2J$/]])('that are no cluster: %j', (text, finding) => {
    expect(found([compose(text)])[0]).toMatch(finding)
  })
})
