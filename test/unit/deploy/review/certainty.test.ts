import { expect, it } from 'vitest'
import { type Folder, found, reviewOf } from './reviewing.ts'

const compose = (services: object): Folder => ({ 'compose.yaml': JSON.stringify({ services, volumes: { keys: {} } }) })
const about = (start: RegExp, folder: Folder): string[] => found(folder).filter((line) => start.test(line))
const sentinel = (image: string, lines: string): Folder => ({
  ...compose({
    main: { image: 'redis:7.4' },
    watch: { image, command: 'redis-sentinel /s/s.conf', volumes: ['./s:/s'], ports: ['26379:26379'] },
  }),
  's/s.conf': `sentinel monitor m main 6379 1\n${lines}`,
})
const nodes = (count: number, options = ''): Folder =>
  compose({ n: { image: 'redis:7.4', command: `redis-server --cluster-enabled yes ${options}`, scale: count } })
const statefulSet = (spec: object, container: object = {}): string =>
  `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: cache }\nspec: ${JSON.stringify({
    replicas: 2,
    serviceName: 'n',
    selector: { matchLabels: { app: 'n' } },
    template: {
      metadata: { labels: { app: 'n' } },
      spec: {
        containers: [{ name: 'n', image: 'redis:7.4', args: ['--cluster-enabled', 'yes'], ...container }],
        ...spec,
      },
    },
  })}\n---\n`

it.each([
  ['redis-cli ping', 'probe-port'],
  ['redis-cli ping | grep PONG', 'probe-port'],
  ['if [ "$$(redis-cli ping)" != PONG ]; then exit 1; fi', 'probe-port'],
  ['if [ "$$(redis-cli ping)" != "PONG"]; then exit 1; fi', 'probe-asks-nobody'],
  ['redis-cli ping || true', 'probe-asks-nobody'],
  ['redis-cli ping | cat', 'probe-asks-nobody'],
  ['redis-cli ping || redis-cli -p 7000 ping', 'probe-asks-nobody'],
])('says of "%s" at the wrong port that it never passes only if it fails', (test, code) => {
  expect(
    about(/^probe/, compose({ a: { image: 'redis:7.4', command: '--port 7000', healthcheck: { test } } })),
  ).toEqual([`${code} a 6379`])
})

it.each([
  ['no', ''],
  ['yes', ' main:6379'],
])('knows what Sentinel gives clients with announce-hostnames %s', (value, address) => {
  expect(
    about(/^sentinel/, sentinel('redis:7.4', `sentinel resolve-hostnames yes\nsentinel announce-hostnames ${value}`)),
  ).toEqual([`sentinel-inside-address watch${address}`])
})

it.each([
  ['redis:7.4', ''],
  ['some/redis', '-if-new'],
])('is sure of what depends on the version only if %s tells it', (image, ending) => {
  expect(found(sentinel(image, ''))).toContain(`sentinel-hostname${ending} watch main`)
  expect(found(compose({ a: { image, command: 'redis-server --protected-mode yes --bind 0.0.0.0' } }))).toContain(
    `protected-mode${ending} a`,
  )
})

it('leaves to Swarm what only the copies of deploy.replicas share', () => {
  const shared = (services: object): string[] => about(/^(only-in|same-port|refused)/, compose(services))
  const service = { image: 'redis:7.4', ports: ['6379:6379'], container_name: 'one' }
  const copies = { ...service, deploy: { replicas: 2 } }
  expect(shared({ a: copies })).toEqual([
    'only-in-swarm a-1,a-2 container_name: one',
    'only-in-swarm a-1,a-2 ports: 6379',
  ])
  expect(shared({ a: { ...service, scale: 2 } })).toEqual([
    'same-port a-1,a-2 6379',
    'refused-compose a-1,a-2 container_name: one',
  ])
  expect(shared({ a: copies, b: service })).toEqual([
    'same-port a-1,a-2,b 6379',
    'refused-compose a-1,a-2,b container_name: one',
  ])
})

it('gives one error for an image that lacks its password', () => {
  expect(
    reviewOf(compose({ a: { image: 'bitnami/redis:7.4' } })).findings.filter(({ level }) => level === 'problem'),
  ).toMatchObject([{ code: 'image-variable' }])
})

it("names the volume of a file that containers in the host's network share", () => {
  const service = (port: number): object => ({
    image: 'redis:7.4',
    command: `--port ${port}`,
    network_mode: 'host',
    volumes: ['keys:/data'],
  })
  expect(found(compose({ a: service(1), b: service(2) }))).toContain('same-data-file a,b keys/dump.rdb')
})

it.each([
  [5, '', ''],
  [6, '', '--replicas 1 '],
  [9, '--requirepass x', '--replicas 2 --askpass '],
  [3, '--user default off --user admin on ">x" +@all', '--user NAME --askpass '],
  [3, '--port 0 --tls-port 6379 --tls-cluster yes', '--tls --cacert FILE --cert FILE --key FILE '],
])('gives the create command for %i nodes with "%s"', (count, settings, options) => {
  expect(reviewOf(nodes(count, settings)).findings.find(({ code }) => code === 'not-created')!.text).toContain(
    `"slotscope trib create ${options}HOST:PORT ..."`,
  )
})

it.each([
  ['v1', []],
  ['v1beta1', ['refused-manifest fast apiVersion: storage.k8s.io/v1beta1 → storage.k8s.io/v1']],
])('checks a StorageClass of %s', (version, lines) => {
  expect(
    about(/^refused/, {
      'all.yaml': `${statefulSet({})}apiVersion: storage.k8s.io/${version}\nkind: StorageClass\nmetadata: { name: fast }\nprovisioner: x`,
    }),
  ).toEqual(lines)
})

it.each([
  [{ nodeSelector: { disk: 'ssd' } }, ['same-host-path cache-0,cache-1 /srv/nodes.conf']],
  [{ affinity: { podAntiAffinity: {} } }, []],
])('warns of pods with one hostPath unless %j may keep them apart', (spec, lines) => {
  expect(
    about(/^same-host/, {
      'all.yaml': statefulSet(
        { ...spec, volumes: [{ name: 'd', hostPath: { path: '/srv' } }] },
        { volumeMounts: [{ name: 'd', mountPath: '/data' }] },
      ),
    }),
  ).toEqual(lines)
})

it('warns that the clients of a NodePort are redirected to pods', () => {
  expect(
    found({
      'all.yaml': `${statefulSet({})}apiVersion: v1\nkind: Service\nmetadata: { name: out }\nspec: { type: NodePort, selector: { app: "n" }, ports: [{ port: 6379 }] }`,
    }),
  ).toContain('pod-address cache-0,cache-1')
})

it('checks the manifest of an image whose Dockerfile starts nothing', () => {
  const folder = {
    'all.yaml': statefulSet({}, { image: 'own/redis', args: undefined }).replace('apps/v1', 'apps/v1beta1'),
    Dockerfile: 'FROM ubuntu\nRUN wget http://download.redis.io/redis-stable.tar.gz',
  }
  expect(about(/^(refused|no-server)/, folder)).toEqual([
    'refused-manifest cache apiVersion: apps/v1beta1 → apps/v1',
    'no-server-found cache-0,cache-1',
  ])
})
