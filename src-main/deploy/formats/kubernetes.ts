import { createHash } from 'node:crypto'
import type { DeployFile } from '../deploy-data.ts'
import type { Deployment } from '../deployment.ts'
import type { ExportedFile } from '../export-data.ts'
import { script } from '../scripts/script.ts'
import { secretsScripts } from '../scripts/secrets-script.ts'
import { warnIf } from '../warnings.ts'
import { confText, protectedModeLine, yamlText } from './common-text.ts'
import { kubernetesManual } from './kubernetes/manual.ts'
import { INSTANCE_LABEL, namesOf, PORTS, portsOf, TLS_FOLDER } from './kubernetes/names.ts'
import { podScripts, shardsTable } from './kubernetes/pod-scripts.ts'
import { sizesOf } from './kubernetes/sizes.ts'
import { statefulSet } from './kubernetes/stateful-set.ts'
import { readme } from './readme.ts'

/** A StatefulSet for each shard, with their settings and scripts, services, disruption budget and network policy. */
export function kubernetesFiles(planned: Deployment): ExportedFile[] {
  const sized = sizesOf(planned)
  const { name, mayShareHosts } = planned.layout
  const warnings = [...planned.warnings, ...sized.warnings, ...warnIf(mayShareHosts === true, 'shared-hosts')]
  const deployment = { ...planned, settings: sized.settings, warnings }
  const { nodesService, clientService, labels } = namesOf(deployment)
  const data = {
    'redis.conf': confText(
      deployment,
      [
        "# Ports are in the StatefulSets. Each shard has its own, so that no replica copies a pod of another shard that has got its primary's address.",
        protectedModeLine(deployment),
        'dir /data',
      ],
      TLS_FOLDER,
    ),
    ...Object.fromEntries(podScripts(deployment).map(({ path, text }) => [path, text])),
  }
  // A running pod sees each change of its ConfigMap, and scripts for another server or for TLS would fail its probes. So other contents get another name.
  const configMap = `${name}-conf-${createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 10)}`
  const client = { name: 'client', port: PORTS.client, targetPort: 'client' }
  const documents = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: configMap, labels }, data },
    // Pods must find each other before any of them can be ready.
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: nodesService, labels },
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: labels,
        ports: [client, { name: 'bus', port: PORTS.bus, targetPort: 'bus' }],
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: clientService, labels },
      spec: { selector: labels, ports: [client] },
    },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: nodesService, labels },
      spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
    },
    // An apply leaves a shard that the file lacks running, so each has its own copy of what depends on the shards.
    ...deployment.shards.flatMap((_, shard) => [shardsConfigMap(deployment, shard), networkPolicy(deployment, shard)]),
    ...deployment.shards.map((_, shard) => statefulSet(deployment, shard, sized, configMap)),
  ]
  return [
    { path: `${name}.yaml`, text: documents.map(yamlText).join('---\n') },
    checkInstallScript(name),
    ...secretsScripts(deployment, [`DNS:${clientService}`, 'IP:127.0.0.1']),
    readme(deployment, kubernetesManual(deployment, sized)),
  ]
}

function checkInstallScript(name: string): DeployFile {
  return script(
    'check-install.sh',
    `Fails if the namespace has a cluster named ${name}, its volumes, or other objects that this export would replace.`,
    `cd "$(dirname "$0")"
objects=$(kubectl get -f ${name}.yaml --ignore-not-found -o name)
volumes=$(kubectl get persistentvolumeclaims -l ${INSTANCE_LABEL}=${name} -o name)
[ -z "$objects$volumes" ] || {
  echo "Nothing was changed, because the namespace already has these:" $objects $volumes >&2
  echo 'For a second cluster, export with another --name. To change this one or start it again, see README.md.' >&2
  exit 1
}
`,
  )
}

/** Its name is fixed, so another number of replicas or shards restarts no pod. */
function shardsConfigMap(deployment: Deployment, shard: number): unknown {
  const names = namesOf(deployment)
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: names.statefulSet(shard), labels: names.labels },
    data: { shards: shardsTable(deployment) },
  }
}

/** The bus has no password, so only the cluster's own pods may reach it. */
function networkPolicy(deployment: Deployment, shard: number): unknown {
  const { statefulSet: nameOf, clientService, metricsLabel, labels } = namesOf(deployment)
  // Not every network plugin knows named ports.
  const { bus, client } = portsOf(shard)
  const ownOrLabelled = (label: string): unknown[] => [
    { podSelector: {} },
    { namespaceSelector: { matchLabels: { [label]: 'true' } } },
  ]
  const ingress = [
    { from: [{ podSelector: { matchLabels: labels } }], ports: [{ port: bus }] },
    { from: ownOrLabelled(clientService), ports: [{ port: client }] },
    ...(deployment.layout.withMetrics === true
      ? [{ from: ownOrLabelled(metricsLabel), ports: [{ port: PORTS.metrics }] }]
      : []),
  ]
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: nameOf(shard), labels },
    spec: { podSelector: { matchLabels: { ...labels, shard: String(shard) } }, policyTypes: ['Ingress'], ingress },
  }
}
