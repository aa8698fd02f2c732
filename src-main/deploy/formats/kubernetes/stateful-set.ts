import type { Deployment } from '../../deployment.ts'
import { asOptions, IMAGE_UID, portLines } from '../common-text.ts'
import { CONF_FOLDER, namesOf, PORTS, portsOf, SHARDS_FOLDER, TLS_FOLDER } from './names.ts'
import { GRACE_SECONDS, graceSeconds } from './pod-scripts.ts'
import type { Sized } from './sizes.ts'

const EXPORTER_IMAGE = 'oliver006/redis_exporter:v1.83.0'
const HOST_KEY = 'kubernetes.io/hostname'
const ZONE_KEY = 'topology.kubernetes.io/zone'
/** With the pod's own, what the Pod Security level "restricted" demands. */
const CONTAINER_SECURITY = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
}
const POD_SECURITY = {
  runAsNonRoot: true,
  runAsUser: IMAGE_UID,
  runAsGroup: IMAGE_UID,
  fsGroup: IMAGE_UID,
  fsGroupChangePolicy: 'OnRootMismatch',
  seccompProfile: { type: 'RuntimeDefault' },
}

/**
 * Each shard has its own, because pods of one StatefulSet share their labels, and the scheduler keeps pods apart by label.
 * @param configMap its name, which changes with its contents and so restarts the pods
 */
export function statefulSet(deployment: Deployment, shard: number, sized: Sized, configMap: string): unknown {
  const { layout, shards, tls } = deployment
  const names = namesOf(deployment)
  const labels = { ...names.labels, shard: String(shard) }
  const scraping =
    layout.withMetrics === true ? { 'prometheus.io/scrape': 'true', 'prometheus.io/port': String(PORTS.metrics) } : {}
  const pod = {
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    // The pod's pause process is then the first, and collects the processes that scripts leave behind.
    shareProcessNamespace: true,
    terminationGracePeriodSeconds: graceSeconds(deployment),
    securityContext: POD_SECURITY,
    affinity: { podAntiAffinity: antiAffinity(labels, layout.mayShareHosts === true) },
    // Pods with the same number are primaries at the same time, and no host should have most of those.
    topologySpreadConstraints: [
      {
        maxSkew: 1,
        topologyKey: HOST_KEY,
        whenUnsatisfiable: 'ScheduleAnyway',
        labelSelector: { matchLabels: names.labels },
        matchLabelKeys: ['apps.kubernetes.io/pod-index'],
      },
    ],
    containers: [
      serverContainer(deployment, shard, sized),
      ...(layout.withMetrics === true ? [metricsContainer(deployment, shard)] : []),
    ],
    volumes: [
      { name: 'conf', configMap: { name: configMap } },
      { name: 'shards', configMap: { name: names.statefulSet(shard) } },
      ...(tls === undefined ? [] : [{ name: 'tls', secret: { secretName: names.tlsSecret, defaultMode: 0o440 } }]),
    ],
  }
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: names.statefulSet(shard), labels },
    spec: {
      serviceName: names.nodesService,
      replicas: shards[shard]!.replicaCount + 1,
      // No pod is ready before the cluster is ok, so none may wait for another to start.
      podManagementPolicy: 'Parallel',
      minReadySeconds: 5,
      selector: { matchLabels: labels },
      template: { metadata: { labels, annotations: scraping }, spec: pod },
      volumeClaimTemplates: [
        {
          metadata: { name: 'data' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: sized.storage } } },
        },
      ],
    },
  }
}

function antiAffinity(shardLabels: Readonly<Record<string, string>>, mayShareHosts: boolean): unknown {
  const apart = (topologyKey: string): unknown => ({ topologyKey, labelSelector: { matchLabels: shardLabels } })
  const preferred = (mayShareHosts ? [HOST_KEY, ZONE_KEY] : [ZONE_KEY]).map((key) => ({
    weight: 100,
    podAffinityTerm: apart(key),
  }))
  return {
    ...(mayShareHosts ? {} : { requiredDuringSchedulingIgnoredDuringExecution: [apart(HOST_KEY)] }),
    preferredDuringSchedulingIgnoredDuringExecution: preferred,
  }
}

function serverContainer(deployment: Deployment, shard: number, { memory }: Sized): unknown {
  const ports = portsOf(shard)
  const exec = (script: string, ...args: string[]): object => ({
    exec: { command: ['sh', `${CONF_FOLDER}/${script}`, ...args] },
  })
  const fields = { POD_IP: 'status.podIP', POD_NAME: 'metadata.name', POD_NAMESPACE: 'metadata.namespace' }
  return {
    name: 'server',
    image: deployment.image,
    command: ['sh', `${CONF_FOLDER}/start-node.sh`],
    args: [
      `${deployment.server}-server`,
      `${CONF_FOLDER}/redis.conf`,
      ...asOptions(portLines(deployment, ports.client)),
      '--cluster-announce-ip',
      '$(POD_IP)',
      '--syslog-ident',
      '$(POD_NAME).$(POD_NAMESPACE)',
    ],
    env: [
      ...Object.entries(fields).map(([name, fieldPath]) => ({ name, valueFrom: { fieldRef: { fieldPath } } })),
      passwordVariable(deployment),
    ],
    ports: [
      { name: 'client', containerPort: ports.client },
      { name: 'bus', containerPort: ports.bus },
    ],
    resources: { requests: { cpu: '250m', memory }, limits: { cpu: '2', memory } },
    readinessProbe: {
      ...exec('probe.sh', 'ready', String(ports.client)),
      periodSeconds: 3,
      timeoutSeconds: 3,
      failureThreshold: 2,
    },
    livenessProbe: {
      ...exec('probe.sh', 'live', String(ports.client)),
      initialDelaySeconds: 30,
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 6,
      terminationGracePeriodSeconds: GRACE_SECONDS,
    },
    lifecycle: { preStop: exec('pre-stop.sh', `127.0.0.1:${ports.client}`) },
    securityContext: CONTAINER_SECURITY,
    volumeMounts: [
      { name: 'conf', mountPath: CONF_FOLDER, readOnly: true },
      { name: 'shards', mountPath: SHARDS_FOLDER, readOnly: true },
      { name: 'data', mountPath: '/data' },
      ...tlsMounts(deployment),
    ],
  }
}

function metricsContainer(deployment: Deployment, shard: number): unknown {
  const ports = portsOf(shard)
  // It talks to its own pod over loopback, for which the certificate need not be made.
  const tlsValues = {
    REDIS_EXPORTER_SKIP_TLS_VERIFICATION: 'true',
    REDIS_EXPORTER_TLS_CLIENT_CERT_FILE: `${TLS_FOLDER}/tls.crt`,
    REDIS_EXPORTER_TLS_CLIENT_KEY_FILE: `${TLS_FOLDER}/tls.key`,
  }
  const target =
    deployment.tls === undefined
      ? { REDIS_ADDR: `redis://127.0.0.1:${ports.client}` }
      : { REDIS_ADDR: `rediss://127.0.0.1:${ports.client}`, ...tlsValues }
  // With /scrape, any caller could read keys, or have the password sent to a server of its own.
  const values = { ...target, REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT: 'true' }
  return {
    name: 'metrics',
    image: EXPORTER_IMAGE,
    env: [...Object.entries(values).map(([name, value]) => ({ name, value })), passwordVariable(deployment)],
    ports: [{ name: 'metrics', containerPort: PORTS.metrics }],
    resources: { requests: { cpu: '10m', memory: '64Mi' }, limits: { cpu: '200m', memory: '64Mi' } },
    securityContext: CONTAINER_SECURITY,
    volumeMounts: tlsMounts(deployment),
  }
}

function passwordVariable(deployment: Deployment): unknown {
  return {
    name: 'REDIS_PASSWORD',
    valueFrom: {
      secretKeyRef: { name: namesOf(deployment).passwordSecret, key: 'password', optional: !deployment.needsPassword },
    },
  }
}

function tlsMounts({ tls }: Deployment): unknown[] {
  return tls === undefined ? [] : [{ name: 'tls', mountPath: TLS_FOLDER, readOnly: true }]
}
