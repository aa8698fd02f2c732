import { type Blueprint, DeployRefusal, imageOf, type Layout, nodesOf, type PlannedNode } from '../blueprint.ts'
import type { DeployFile } from '../deploy-data.ts'
import { confText, readme, yamlText } from './common-text.ts'
import { createScript } from './create-script.ts'

const SUBNETS = { primaries: '172.30.0', replicas: '172.31.0' } as const
const FIRST_HOST = 11
const MOST_NODES = 240
const CONF = '/usr/local/etc/redis/redis.conf'

/**
 * Primaries and replicas are in two networks, which Docker keeps apart. So each node announces an address of the host with its published
 * ports, and nodes reach each other there as clients do.
 */
export function composeFiles(blueprint: Blueprint, layout: Layout): DeployFile[] {
  const nodes = nodesOf(blueprint, layout)
  if (nodes.length > MOST_NODES) throw new DeployRefusal(`A compose file is for one machine, and takes at most ${MOST_NODES} nodes.`)
  const host = layout.host ?? `${SUBNETS.primaries}.1`
  const password = blueprint.needsPassword ? '${REDIS_PASSWORD:?Set REDIS_PASSWORD in the file .env}' : '${REDIS_PASSWORD:-}'
  const variables = { host: `\${ANNOUNCE_IP:-${host}}`, password }
  const compose = {
    services: { ...Object.fromEntries(nodes.map((node) => [serviceName(node), nodeService(blueprint, node, variables)])), create: createService(blueprint, nodes, variables) },
    networks: Object.fromEntries(Object.entries(SUBNETS).map(([name, subnet]) => [name, { driver: 'bridge', ipam: { config: [{ subnet: `${subnet}.0/24`, gateway: `${subnet}.1` }] } }])),
    volumes: Object.fromEntries(nodes.map((node) => [serviceName(node), {}])),
  }
  return [
    { path: 'compose.yaml', text: yamlText(compose) },
    { path: 'redis.conf', text: confText(blueprint, ['# Ports and addresses are in compose.yaml.', 'bind 0.0.0.0', 'protected-mode no', 'dir /data']) },
    createScript(blueprint, nodes, ({ port }) => `$ANNOUNCE_IP:${port}`),
    readme(blueprint, [...(blueprint.needsPassword ? ["echo 'REDIS_PASSWORD=choose-one' >> .env"] : []), 'docker compose up -d', `${blueprint.server}-cli -c -h ${host} -p ${layout.firstPort}`], [
      `Nodes announce ${host} and publish their ports only there. Both the containers and your clients must reach that address.`,
      `On Linux, ${SUBNETS.primaries}.1 is the host itself. With Docker Desktop, or for clients on other machines, put the host's own address into .env as ANNOUNCE_IP=…, and a password as REDIS_PASSWORD=….`,
    ]),
  ]
}

interface Variables {
  readonly host: string
  readonly password: string
}

function serviceName({ port }: PlannedNode): string {
  return `node-${port}`
}

function nodeService(blueprint: Blueprint, node: PlannedNode, { host, password }: Variables): unknown {
  const { server } = blueprint
  const { port, busPort, index, primaryIndex } = node
  const network = primaryIndex === undefined ? 'primaries' : 'replicas'
  const settings = { port, 'cluster-announce-ip': host, 'cluster-announce-port': port, 'cluster-announce-bus-port': busPort, 'requirepass': password, 'masterauth': password }
  return {
    image: imageOf(blueprint),
    restart: 'unless-stopped',
    command: [`${server}-server`, CONF, ...Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)])],
    environment: { REDIS_PASSWORD: password },
    ports: [port, busPort].map((each) => `${host}:${each}:${each}`),
    networks: { [network]: { ipv4_address: `${SUBNETS[network]}.${FIRST_HOST + index}` } },
    volumes: [`./redis.conf:${CONF}:ro`, `${serviceName(node)}:/data`],
    healthcheck: { test: ['CMD-SHELL', `[ -z "$$REDIS_PASSWORD" ] || export REDISCLI_AUTH="$$REDIS_PASSWORD"; ${server}-cli -p ${port} ping | grep -q PONG`], interval: '2s', timeout: '3s', retries: 30 },
  }
}

function createService(blueprint: Blueprint, nodes: readonly PlannedNode[], { host, password }: Variables): unknown {
  return {
    image: imageOf(blueprint),
    restart: 'on-failure',
    command: ['sh', '/create-cluster.sh'],
    environment: { ANNOUNCE_IP: host, REDIS_PASSWORD: password },
    networks: ['primaries'],
    volumes: ['./create-cluster.sh:/create-cluster.sh:ro'],
    depends_on: Object.fromEntries(nodes.map((node) => [serviceName(node), { condition: 'service_healthy' }])),
  }
}
