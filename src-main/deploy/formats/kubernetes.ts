import { type Blueprint, imageOf, type Layout, nodesOf } from '../blueprint.ts'
import type { DeployFile } from '../deploy-data.ts'
import { confText, readme, yamlText } from './common-text.ts'
import { createScript } from './create-script.ts'

/** Each pod has an address of its own, so all take the usual port. */
const PORT = 6379
const BUS_PORT = 16379
const CONF_FOLDER = '/etc/cluster'
/** The user of both official images. */
const SERVER_UID = 999

/** A StatefulSet with its headless service, and a job that creates the cluster. */
export function kubernetesFiles(blueprint: Blueprint, layout: Layout): DeployFile[] {
  const { name } = layout
  const nodes = nodesOf(blueprint, layout)
  const labels = { 'app.kubernetes.io/name': name }
  const data = {
    'redis.conf': confText(blueprint, [`port ${PORT}`, 'protected-mode no', 'dir /data']),
    'create-cluster.sh': createScript(blueprint, nodes, ({ index }) => `${name}-${index}.${name}:${PORT}`).text,
  }
  const documents = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: labels, ports: [{ name: 'client', port: PORT }, { name: 'bus', port: BUS_PORT }] } },
    statefulSet(blueprint, name, nodes.length),
    { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name }, spec: { maxUnavailable: 1, selector: { matchLabels: labels } } },
    createJob(blueprint, name),
  ]
  const secret = `kubectl create secret generic ${name} --from-literal=password=choose-one`
  return [
    { path: `${name}.yaml`, text: documents.map(yamlText).join('---\n') },
    readme(blueprint, [...(blueprint.needsPassword ? [secret] : []), `kubectl apply -f ${name}.yaml`, `kubectl wait --for=condition=complete --timeout=10m job/${name}-create`, `kubectl exec -it ${name}-0 -- ${blueprint.server}-cli -c`], [
      `Nodes announce the addresses of their pods, so clients must run in the same Kubernetes cluster. They start from ${name}:${PORT}.`,
      'If all pods get new addresses at once, the nodes no longer find each other. Delete the job and apply the file again: it lets them meet.',
      ...(blueprint.needsPassword ? [] : [`For a password, run this first: ${secret}`]),
    ]),
  ]
}

function passwordVariable({ needsPassword }: Blueprint, name: string): unknown {
  return { name: 'REDIS_PASSWORD', valueFrom: { secretKeyRef: { name, key: 'password', optional: !needsPassword } } }
}

function statefulSet(blueprint: Blueprint, name: string, nodeCount: number): unknown {
  const { server } = blueprint
  const labels = { 'app.kubernetes.io/name': name }
  const container = {
    name: server,
    image: imageOf(blueprint),
    command: ['sh', '-c', `exec ${server}-server ${CONF_FOLDER}/redis.conf --cluster-announce-ip "$POD_IP" --requirepass "\${REDIS_PASSWORD:-}" --masterauth "\${REDIS_PASSWORD:-}"`],
    env: [{ name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }, passwordVariable(blueprint, name)],
    ports: [{ name: 'client', containerPort: PORT }, { name: 'bus', containerPort: BUS_PORT }],
    readinessProbe: { exec: { command: ['sh', '-c', `[ -z "\${REDIS_PASSWORD:-}" ] || export REDISCLI_AUTH="$REDIS_PASSWORD"; ${server}-cli ping | grep -q PONG`] }, periodSeconds: 5, timeoutSeconds: 3 },
    volumeMounts: [{ name: 'conf', mountPath: CONF_FOLDER }, { name: 'data', mountPath: '/data' }],
  }
  const pod = {
    securityContext: { runAsUser: SERVER_UID, runAsNonRoot: true, fsGroup: SERVER_UID },
    topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway', labelSelector: { matchLabels: labels } }],
    containers: [container],
    volumes: [{ name: 'conf', configMap: { name } }],
  }
  const claim = { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } }
  return {
    apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name },
    spec: { serviceName: name, replicas: nodeCount, podManagementPolicy: 'Parallel', selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod }, volumeClaimTemplates: [claim] },
  }
}

function createJob(blueprint: Blueprint, name: string): unknown {
  const container = { name: 'create', image: imageOf(blueprint), command: ['sh', `${CONF_FOLDER}/create-cluster.sh`], env: [passwordVariable(blueprint, name)], volumeMounts: [{ name: 'conf', mountPath: CONF_FOLDER }] }
  const pod = { restartPolicy: 'OnFailure', securityContext: { runAsUser: SERVER_UID, runAsNonRoot: true }, containers: [container], volumes: [{ name: 'conf', configMap: { name } }] }
  return { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: `${name}-create` }, spec: { template: { spec: pod } } }
}
