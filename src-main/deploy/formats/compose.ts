import { DeployRefusal } from '../blueprint.ts'
import type { DeployFile } from '../deploy-data.ts'
import { type Deployment, DOCKER_GATEWAY } from '../deployment.ts'
import type { ExportedFile } from '../export-data.ts'
import { deployMessages } from '../messages.ts'
import type { PlannedNode } from '../placement.ts'
import { cliScript, probeScript, startNodeScript, THROUGH_ENTRYPOINT } from '../scripts/node-scripts.ts'
import { restartScript } from '../scripts/restart-script.ts'
import { secretNames } from '../scripts/secrets-script.ts'
import { identityOf } from '../scripts/sync-user.ts'
import { asOptions, confText, IMAGE_UID, portLines, protectedModeLine, yamlText } from './common-text.ts'
import { hostAddress, inFolder, machineFiles, machineScripts } from './machines.ts'

const SUBNETS = { primaries: '172.30.0', replicas: '172.30.1' } as const
const FIRST_HOST = 11
const MAX_NODES = 240
const CONF = '/usr/local/etc/redis/redis.conf'
const SCRIPTS = '/etc/cluster'
const SECRETS = '/run/secrets'

/**
 * Primaries and replicas are in two networks, which Docker keeps apart. So each node announces an address of the host with its published
 * ports, and nodes reach each other there as clients do.
 */
export function composeFiles(deployment: Deployment): ExportedFile[] {
  const { hosts, nodes } = deployment
  const inside = hosts.find(
    (host) => host !== DOCKER_GATEWAY && Object.values(SUBNETS).some((subnet) => host.startsWith(`${subnet}.`)),
  )
  if (inside !== undefined)
    throw new DeployRefusal(
      deployMessages.addressInSubnet(
        inside,
        Object.values(SUBNETS)
          .map((subnet) => `${subnet}.0/24`)
          .join(', '),
      ),
    )
  const first = serviceName(nodes[0]!)
  return machineFiles(deployment, {
    files: (own) => ownFiles(deployment, own),
    // Compose names its project and volumes after the folder, and would take over those of another cluster's folder of that name.
    folderPrefix: `${deployment.layout.name}-`,
    afterSecrets:
      '# The containers read them as another user. The folder keeps the users of this machine out.\nchmod 644 secrets/*\n',
    // Start is repeated after a loss and for new replicas. Compose would then recreate all nodes whose service has changed, at once.
    start: ['docker compose up -d --no-recreate'],
    create: [`docker compose exec -T ${first} sh ${SCRIPTS}/wait-ready.sh`],
    connect: `docker compose exec ${first} sh ${SCRIPTS}/cli.sh`,
    change:
      'Edit `redis.conf`, or the image in `compose.yaml`, and run this. `docker compose up` would restart all nodes at once.',
    restart: ['./restart.sh'],
    ownSettings: 'redis.conf',
    stop: 'docker compose down',
    notes: [
      'The service `create` makes the cluster, and then ends; `docker compose logs create` says why it could not. The volumes with the keys are named after the folder that has `compose.yaml`, so do not rename it, and give no other cluster on the machine a folder of that name. `docker compose down --volumes` deletes them.',
      `The containers run as user ${IMAGE_UID}. If your umask hides files from other users, run \`chmod -R a+rX scripts redis.conf\`.`,
      'Nodes publish their ports only at the address that they announce. Both the containers and your clients must reach it.',
      ...(hosts.length > 1
        ? []
        : [
            `On Linux, ${DOCKER_GATEWAY} is the host itself. With Docker Desktop, or for clients on other machines, put the host's own address into .env as ANNOUNCE_IP=… before the first start${deployment.tls === undefined ? '' : ', and into the certificate'}.`,
          ]),
    ],
  })
}

function ownFiles(deployment: Deployment, own: readonly PlannedNode[]): DeployFile[] {
  if (own.length > MAX_NODES) throw new DeployRefusal(deployMessages.tooManyForCompose(MAX_NODES))
  const addressOf =
    deployment.hosts.length > 1 ? hostAddress : ({ port }: PlannedNode): string => `$ANNOUNCE_IP:${port}`
  return [
    { path: 'compose.yaml', text: yamlText(composeOf(deployment, own)) },
    {
      path: 'redis.conf',
      text: confText(
        deployment,
        ['# Ports and addresses are in compose.yaml.', 'bind 0.0.0.0', protectedModeLine(deployment), 'dir /data'],
        SECRETS,
      ),
    },
    restartScript(
      deployment,
      own,
      (script) => `docker compose exec -T ${serviceName(own[0]!)} sh ${SCRIPTS}/${script}`,
      [
        `docker compose exec -T "node-$port" sh ${SCRIPTS}/pre-stop.sh "127.0.0.1:$port"`,
        'docker compose up -d --no-deps --force-recreate "node-$port"',
      ],
    ),
    ...inFolder('scripts', [
      cliScript('"$ANNOUNCE_IP"', own[0]!.port),
      startNodeScript(identityOf(deployment), THROUGH_ENTRYPOINT),
      probeScript(),
      ...machineScripts(deployment, SECRETS, addressOf, (each) => `docker compose up -d --no-deps node-${each}`),
    ]),
  ]
}

function composeOf(deployment: Deployment, own: readonly PlannedNode[]): unknown {
  const host = deployment.hosts.length > 1 ? own[0]!.host : `\${ANNOUNCE_IP:-${own[0]!.host}}`
  const secrets = secretNames(deployment)
  const common = {
    image: deployment.image,
    user: `${IMAGE_UID}:${IMAGE_UID}`,
    read_only: true,
    cap_drop: ['ALL'],
    security_opt: ['no-new-privileges:true'],
    environment: { ANNOUNCE_IP: host },
    ...(secrets.length === 0 ? {} : { secrets }),
  }
  const create = {
    ...common,
    restart: 'on-failure',
    command: ['sh', `${SCRIPTS}/create-cluster.sh`],
    networks: ['primaries'],
    volumes: [`./scripts:${SCRIPTS}:ro`],
    depends_on: own.map(serviceName),
  }
  return {
    services: {
      ...Object.fromEntries(
        own.map((node, at) => [
          serviceName(node),
          { ...common, ...nodeService(deployment, node, host, FIRST_HOST + at) },
        ]),
      ),
      ...(own[0]!.index === 0 ? { create } : {}),
    },
    networks: Object.fromEntries(
      Object.entries(SUBNETS).map(([name, subnet]) => [
        name,
        { driver: 'bridge', ipam: { config: [{ subnet: `${subnet}.0/24`, gateway: `${subnet}.1` }] } },
      ]),
    ),
    volumes: Object.fromEntries(own.map((node) => [serviceName(node), {}])),
    ...(secrets.length === 0
      ? {}
      : { secrets: Object.fromEntries(secrets.map((name) => [name, { file: `./secrets/${name}` }])) }),
  }
}

function serviceName({ port }: PlannedNode): string {
  return `node-${port}`
}

function nodeService(deployment: Deployment, node: PlannedNode, host: string, lastOctet: number): object {
  const { port, busPort, primaryIndex } = node
  const network = primaryIndex === undefined ? 'primaries' : 'replicas'
  const lines = [
    ...portLines(deployment, port),
    `cluster-announce-ip ${host}`,
    `cluster-announce-${deployment.tls === undefined ? '' : 'tls-'}port ${port}`,
    `cluster-announce-bus-port ${busPort}`,
  ]
  return {
    restart: 'unless-stopped',
    // As process 1, a server inherits the scripts' orphans. It reaps ten a second, and sees the end of a sync only after them.
    init: true,
    entrypoint: ['sh', `${SCRIPTS}/start-node.sh`],
    command: [`${deployment.server}-server`, CONF, ...asOptions(lines)],
    // Docker would kill a node that is still saving after 10 seconds.
    stop_grace_period: '2m',
    ports: [port, busPort].map((each) => `${host}:${each}:${each}`),
    networks: { [network]: { ipv4_address: `${SUBNETS[network]}.${lastOctet}` } },
    volumes: [`./redis.conf:${CONF}:ro`, `./scripts:${SCRIPTS}:ro`, `${serviceName(node)}:/data`],
    healthcheck: {
      test: ['CMD', 'sh', `${SCRIPTS}/probe.sh`, 'ready', String(port)],
      interval: '5s',
      timeout: '3s',
      retries: 3,
      start_period: '2m',
    },
  }
}
