import { expect, it } from 'vitest'
import { MANIFEST } from './manifest-cases.ts'
import { type Folder, found, reviewOf } from './reviewing.ts'

const problemsIn = (folder: Folder): string[] =>
  reviewOf(folder)
    .findings.filter(({ level }) => level === 'problem')
    .map(({ code }) => code)
const nodes = (options: string, image = 'redis:7.4'): Folder => ({
  'compose.yaml': `services:\n${['a', 'b', 'c'].map((name) => `  ${name}: { image: "${image}", command: "sh -c 'redis-server --cluster-enabled yes ${options}'" }\n`).join('')}`,
})

it.each<[string, boolean]>([
  ['$$(cat /etc/hosts | grep x)', false],
  ['$$(cat /etc/hosts | grep x) --cluster-announce-port 7000', true],
  ['${HOST_IP}', true],
])("asks for published ports only if %s cannot be the node's own address", (announced, isAsked) => {
  expect(problemsIn(nodes(`--cluster-announce-ip ${announced}`)).includes('port-not-published')).toBe(isAsked)
})

it.each([
  ['redis:6.2', 'no-address'],
  ['redis:8.8', 'refused-setting'],
])('knows whether %s starts with an announced address that is none', (image, code) => {
  expect(problemsIn(nodes('--cluster-announce-ip 10.0.0.1:7000', image))).toContain(code)
})

it('takes the last of a repeated key in a manifest, but not in a compose file', () => {
  expect(found({ 'all.yaml': MANIFEST.replace('  replicas: 1', '  replicas: one\n  replicas: 1') })).toEqual([
    ...found({ 'all.yaml': MANIFEST }),
    'repeated-key all.yaml 22',
  ])
  expect(problemsIn({ 'compose.yaml': 'services: { a: { image: redis, image: redis } }' })).toEqual(['unreadable'])
})

it.each<[string, string, string[]]>([
  ['compose.yaml', 'docker compose -f compose.yaml up', ['refused-compose']],
  ['compose.yaml', 'cat networks.txt >> compose.yaml', []],
  ['compose-template.yaml', '', []],
])('finds errors in %s beside "%s" only if Compose gets it as it is', (name, script, problems) => {
  const folder = { [name]: 'services: { a: { image: redis, networks: [own] } }', 'run.sh': script }
  expect([problemsIn(folder), found(folder).includes(`template ${name}`)]).toEqual([problems, problems.length === 0])
})

it("gives Bitnami's primary its own password as masterauth", () => {
  const service = (name: string, image: string, variables: string): string =>
    `  ${name}: { image: bitnami/${image}, environment: { ${variables} } }\n`
  const follows = 'REDIS_MASTER_HOST: main, REDIS_MASTER_PASSWORD: pw'
  const services = [
    service('main', 'redis', 'REDIS_REPLICATION_MODE: master, REDIS_PASSWORD: pw'),
    service('copy', 'redis', `REDIS_REPLICATION_MODE: slave, REDIS_PASSWORD: pw, ${follows}`),
    service('watch', 'redis-sentinel', follows),
  ]
  expect(found({ 'compose.yaml': `services:\n${services.join('')}` }).join()).not.toContain('masterauth')
})

it('misses the create command beside a script that creates a cluster of its own servers', () => {
  expect(
    found({ ...nodes(''), 'local.sh': 'redis-server --port 7000 &\nredis-cli --cluster create 127.0.0.1:7000' }),
  ).toContain('not-created')
  expect(
    found({ ...nodes(''), 'local.sh': 'docker run --net host redis redis-cli --cluster create a:6379' }),
  ).not.toContain('not-created')
})

it('names no shape for a create command with one node twice', () => {
  const review = reviewOf({
    ...nodes(''),
    'create.sh': 'docker compose exec a redis-cli --cluster create a:6379 a:6379 b:6379 c:6379 --cluster-yes',
  })
  expect([review.shape, review.findings[0]!.code]).toEqual([undefined, 'member-twice'])
})

it('does not know what echo makes of \\n in a script for bash', () => {
  const ports = (shell: string): number[] =>
    reviewOf({ 'run.sh': `#!/bin/${shell}\necho "# own\\nport 7000" > a.conf\nredis-server a.conf` }).nodes.map(
      ({ port }) => port,
    )
  expect([ports('sh'), ports('bash')]).toEqual([[7000], [0]])
})
