import { posix } from 'node:path'
import type { DeployFile } from '../../deploy-data.ts'
import { type Deployment, listeningPorts, type Place } from '../deployment.ts'
import { Findings } from '../findings.ts'
import { isUnknown } from '../unknown.ts'
import { at, type Fields, fieldsOf, listOf, textOf } from './compose-values.ts'
import { GIVEN_DATA, KUBERNETES_KIND, otherFields, POD, SERVICE, WORKLOAD } from './known-fields.ts'
import { looksLikePatch, namedPatches } from './kustomize.ts'
import { checkManifest } from './manifest-rules.ts'
import { followPod, type Pod } from './pods.ts'
import type { Docker } from './services.ts'
import { documentsOf, KUBECTL_TAGS } from './yaml-file.ts'

const MAX_PODS = 1000
/** Where each kind keeps the template of its pods, and the API version that Kubernetes has served since 1.16 or 1.25. */
const WORKLOADS: ReadonlyMap<string, readonly [template: string, apiVersion: string]> = new Map([
  ['StatefulSet', ['spec.template', 'apps/v1']],
  ['Deployment', ['spec.template', 'apps/v1']],
  ['DaemonSet', ['spec.template', 'apps/v1']],
  ['ReplicaSet', ['spec.template', 'apps/v1']],
  ['ReplicationController', ['spec.template', 'v1']],
  ['Job', ['spec.template', 'batch/v1']],
  ['CronJob', ['spec.jobTemplate.spec.template', 'batch/v1']],
  ['Pod', ['', 'v1']],
])
/** The other kinds whose fields are checked, with their API version. */
const OTHER_KINDS: ReadonlyMap<string, string> = new Map([
  ...['ConfigMap', 'Secret', 'Service', 'ServiceAccount', 'Namespace', 'PersistentVolume', 'PersistentVolumeClaim'].map(
    (kind) => [kind, 'v1'] as const,
  ),
  ['PodDisruptionBudget', 'policy/v1'],
  ['NetworkPolicy', 'networking.k8s.io/v1'],
])
/** Kinds of which only the API version is checked. Their alpha and beta versions were removed in Kubernetes 1.22. */
const STABLE_VERSIONS: ReadonlyMap<string, string> = new Map([
  ['StorageClass', 'storage.k8s.io/v1'],
  ['Ingress', 'networking.k8s.io/v1'],
  ...['Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding'].map(
    (kind) => [kind, 'rbac.authorization.k8s.io/v1'] as const,
  ),
])

export function isManifest({ path, text }: DeployFile): boolean {
  return (
    /\.ya?ml$|^pasted$/i.test(path) &&
    /^[ \t-]*["']?apiVersion["']?:/m.test(text) &&
    /^[ \t-]*["']?kind["']?:/m.test(text)
  )
}

export function isHelmTemplate({ text }: DeployFile): boolean {
  return /\{\{-? *(if|include|range|with|template|toYaml|\$?\.(Values|Release|Chart))\b/.test(text)
}

/** Follows the pods of these manifests. @param around other manifests, of which only the ConfigMaps, Secrets and Services count */
export function followManifests(docker: Docker, files: readonly DeployFile[], around: readonly DeployFile[]): void {
  const { deployment } = docker
  const objectsOf = (file: DeployFile, findings: Findings): Fields[] =>
    (documentsOf(file, findings, KUBECTL_TAGS) ?? [])
      .flatMap((document) => (at(document, 'kind') === 'List' ? listOf(at(document, 'items')) : [document]))
      .map(fieldsOf)
  const patches = namedPatches(deployment)
  const wholeObjectsOf = (file: DeployFile, findings: Findings): Fields[] => {
    const objects = objectsOf(file, findings)
    const whole = patches.has(file.path) ? [] : objects.filter((object) => !looksLikePatch(object))
    if (whole.length < objects.length && files.includes(file))
      deployment.findings.add('unread-part', [file.path], 'Kustomize patch')
    return whole
  }
  const own = files.flatMap((file) =>
    wholeObjectsOf(file, /redis|valkey/i.test(file.path + file.text) ? deployment.findings : new Findings()),
  )
  const all = [...own, ...around.flatMap((file) => wholeObjectsOf(file, new Findings()))]
  for (const { path } of files) deployment.used.add(path)
  deployment.hasOutsiders = around.length > 0
  const pods = own.flatMap((object) => podsOf(deployment, object))
  const services = all.filter(({ kind }) => kind === 'Service')
  for (const service of services) for (const pod of pods) if (selects(service, pod)) addRoutes(service, pod)
  for (const pod of pods) checkNamespaces(pod, all)
  for (const pod of pods) followPod(docker, pod, all)
  for (const service of services) if (own.includes(service)) checkService(deployment, service, pods)
  const involved = new Set(
    [...deployment.servers, ...deployment.creations, ...deployment.roleCommands].map(({ place }) => place),
  )
  const peers = pods.filter(({ place }) => involved.has(place))
  if (peers.length > 1) checkVolumes(deployment, own)
  checkHostPaths(deployment, peers)
  for (const object of own) {
    const kind = textOf(object['kind'])
    if (peers.length > 0) checkOtherObject(object, deployment.findings)
    if (/redis|valkey/i.test(kind)) deployment.findings.add('operator', [nameOf(object)], kind)
    const changesPods =
      kind === 'Kustomization' &&
      Object.keys(object).some((key) =>
        /^(patches.*|.*Generator|images|replicas|name(Pre|Suf)fix|helmCharts)$/.test(key),
      )
    if (changesPods || (kind === 'HelmRelease' && /redis|valkey/.test(JSON.stringify(object))))
      deployment.findings.add('unread-part', [], kind)
    if (
      kind === 'NetworkPolicy' &&
      pods.some(
        (pod) =>
          matches(at(object, 'spec.podSelector.matchLabels') ?? {}, pod) && blocksPeers(deployment, object, pod, peers),
      )
    )
      deployment.findings.add('unread-part', [nameOf(object)], kind)
    if (peers.length > 0 && mayActOnPods(object, peers)) deployment.findings.add('unread-part', [nameOf(object)], kind)
  }
}

function checkOtherObject(object: Fields, findings: Findings): void {
  const [kind, given] = [textOf(object['kind']), textOf(object['apiVersion'])]
  const stable = STABLE_VERSIONS.get(kind)
  if (stable !== undefined && /^(extensions|[a-z.]+\.k8s\.io)\/v1(alpha|beta)\d$/.test(given))
    findings.add('refused-manifest', [nameOf(object)], `apiVersion: ${given} → ${stable}`)
  const apiVersion = OTHER_KINDS.get(kind)
  // Other controllers have kinds with the same names.
  if (apiVersion === undefined || /\.(?!k8s\.io\/|io\/)/.test(given)) return
  if (given !== apiVersion) findings.add('refused-manifest', [nameOf(object)], `apiVersion: ${given} → ${apiVersion}`)
  checkManifest(object, findings)
  if (kind === 'ConfigMap' || kind === 'Secret')
    for (const field of otherFields(object, GIVEN_DATA)) findings.add('unread-part', [nameOf(object)], field)
}

/** Volumes with one folder give their pods the same files, if Kubernetes binds the servers' claims to them. */
function checkVolumes({ findings }: Deployment, objects: readonly Fields[]): void {
  const folderOf = (volume: Fields): string =>
    ['nfs.server', 'nfs.path', 'hostPath.path']
      .map((key) => textOf(at(volume, `spec.${key}`)))
      .filter((part) => part !== '')
      .join(':')
  const volumes = objects.filter(
    (object) =>
      object['kind'] === 'PersistentVolume' && at(object, 'spec.nodeAffinity') === undefined && folderOf(object) !== '',
  )
  for (const [folder, same] of Map.groupBy(volumes, folderOf))
    if (same.length > 1) findings.add('same-volume-folder', same.map(nameOf), folder)
}

/** Pods that nothing keeps apart may get the same node, and with it the same files. */
function checkHostPaths({ findings, servers }: Deployment, pods: readonly Pod[]): void {
  const free = pods.filter(
    ({ spec }) =>
      !/"(podAntiAffinity|topologySpreadConstraints|hostPort|hostNetwork|subPathExpr)":/.test(JSON.stringify(spec)),
  )
  const kept = free.flatMap(({ place, spec }) =>
    servers
      .filter((server) => server.place === place)
      .flatMap(({ name, stateFile, dataFile }) => {
        const file = stateFile ?? dataFile
        const folder = textOf(
          at(
            listOf(spec['volumes']).find((volume) => at(volume, 'name') === file?.store.name),
            'hostPath.path',
          ),
        )
        const nodes = JSON.stringify([spec['nodeName'], spec['nodeSelector'], spec['affinity']])
        return file === undefined || folder === '' || isUnknown(file.path)
          ? []
          : [{ name, place, nodes, path: posix.join(folder, file.path) }]
      }),
  )
  for (const same of Map.groupBy(kept, ({ nodes, path }) => nodes + path).values())
    if (same.some(({ place }) => place !== same[0]!.place))
      findings.add(
        'same-host-path',
        same.map(({ name }) => name),
        same[0]!.path,
      )
}

/** Quotas, policies and the objects of other controllers may keep pods from starting, or change them. */
function mayActOnPods(object: Fields, peers: readonly Pod[]): boolean {
  const kind = textOf(object['kind'])
  const target = at(object, 'spec.scaleTargetRef.name')
  if (target !== undefined)
    return peers.some(({ place }) => place.name === target || place.name.replace(/-\d+$/, '') === target)
  if (kind === 'Namespace')
    return Object.keys(fieldsOf(at(object, 'metadata.labels'))).some((label) =>
      /pod-security.*enforce$|injection/.test(label),
    )
  return !WORKLOADS.has(kind) && !KUBERNETES_KIND.test(kind) && !/redis|valkey/i.test(kind)
}

function nameOf(object: Fields): string {
  return textOf(at(object, 'metadata.name'))
}

function podsOf(deployment: Deployment, object: Fields): Pod[] {
  const [kind, name] = [textOf(object['kind']), nameOf(object)]
  const [path, apiVersion] = WORKLOADS.get(kind) ?? []
  if (path === undefined) return []
  const template = path === '' ? object : fieldsOf(at(object, path))
  const labels = fieldsOf(at(template, 'metadata.labels'))
  const findings = new Findings()
  checkManifest(object, findings)
  if (object['apiVersion'] !== apiVersion)
    findings.add('refused-manifest', [name], `apiVersion: ${textOf(object['apiVersion'])} → ${apiVersion}`)
  else if (
    apiVersion === 'apps/v1' &&
    (at(object, 'spec.selector') === undefined || !matches(at(object, 'spec.selector.matchLabels') ?? {}, { labels }))
  )
    findings.add('refused-manifest', [name], 'spec.selector')
  if (
    listOf(at(object, 'spec.volumeClaimTemplates')).some(
      (claim) => at(claim, 'spec.resources.requests.storage') === undefined,
    )
  )
    findings.add('refused-manifest', [name], 'volumeClaimTemplates: resources.requests.storage')
  const restarts = /Job$/.test(kind) ? /^(Never|OnFailure)$/ : kind === 'Pod' ? /./ : /^Always$/
  if (!restarts.test(textOf(at(template, 'spec.restartPolicy')) || 'Always'))
    findings.add('refused-manifest', [name], 'restartPolicy')
  for (const field of [...(path === '' ? [] : otherFields(object, WORKLOAD)), ...otherFields(template, POD)])
    findings.add('unread-part', [name], field)
  const count = Number(at(object, 'spec.replicas') ?? 1)
  if (kind === 'DaemonSet' || !(count + deployment.places.length <= MAX_PODS))
    findings.add('unknown-value', [name], 'replicas')
  return Array.from({ length: count + deployment.places.length <= MAX_PODS ? Math.max(0, count) : 1 }, (_, index) => {
    const podName = kind === 'StatefulSet' ? `${name}-${index}` : count === 1 ? name : `${name}-${index + 1}`
    const place = deployment.addPlace('pod', podName, {
      networks: new Map([['', undefined]]),
      namespace: textOf(at(object, 'metadata.namespace')) || undefined,
    })
    const ofSet =
      kind === 'StatefulSet'
        ? { 'statefulset.kubernetes.io/pod-name': podName, 'apps.kubernetes.io/pod-index': index }
        : {}
    const subdomain = textOf(kind === 'StatefulSet' ? at(object, 'spec.serviceName') : at(template, 'spec.subdomain'))
    return {
      place,
      subdomain,
      keepsName: kind === 'StatefulSet' || kind === 'Pod',
      findings,
      labels: { ...labels, ...ofSet },
      spec: fieldsOf(template['spec']),
      claims: listOf(at(object, 'spec.volumeClaimTemplates')).map((claim) => nameOf(fieldsOf(claim))),
    }
  })
}

/** A pod uses only what is in its own namespace. Where one of the two names none, the command line decides. */
function checkNamespaces({ place, spec, subdomain, findings }: Pod, objects: readonly Fields[]): void {
  const mounted = listOf(spec['volumes']).flatMap((volume) => [
    ['ConfigMap', at(volume, 'configMap.name')],
    ['Secret', at(volume, 'secret.secretName')],
  ])
  for (const [kind, name] of [...mounted, ['Service', subdomain]]) {
    const spaces = objects
      .filter((object) => object['kind'] === kind && nameOf(object) === name)
      .map((object) => textOf(at(object, 'metadata.namespace')) || 'default')
    if (spaces.length > 0 && !spaces.includes(place.namespace ?? 'default'))
      findings.add(
        'unknown-value',
        [textOf(name)],
        `metadata.namespace: ${spaces[0]} ≠ ${place.namespace ?? 'default'}`,
      )
  }
}

function matches(selector: unknown, { labels }: Pick<Pod, 'labels'>): boolean {
  return Object.entries(fieldsOf(selector)).every(([key, value]) => textOf(labels[key]) === textOf(value))
}

function selects(service: Fields, pod: Pod): boolean {
  const namespace = textOf(at(service, 'metadata.namespace')) || undefined
  return (
    at(service, 'spec.selector') !== undefined &&
    matches(at(service, 'spec.selector'), pod) &&
    (namespace === undefined || pod.place.namespace === undefined || namespace === pod.place.namespace)
  )
}

/** The number of a pod's port, which may be given by its name. */
function portOf({ spec }: Pod, port: unknown): number {
  const named = listOf(spec['containers'])
    .flatMap((container) => listOf(at(container, 'ports')))
    .find((each) => at(each, 'name') === port)
  return Number(at(named, 'containerPort') ?? port)
}

function addRoutes(service: Fields, pod: Pod): void {
  const { place } = pod
  const name = nameOf(service)
  if (name === pod.subdomain) place.names.unshift(`${textOf(pod.spec['hostname']) || place.name}.${name}`)
  if (at(service, 'spec.clusterIP') === 'None') return void place.names.push(name)
  const isExposed = /^(NodePort|LoadBalancer)$/.test(textOf(at(service, 'spec.type')))
  for (const port of listOf(at(service, 'spec.ports')))
    place.routes.push({
      name,
      port: Number(at(port, 'port')),
      targetPort: at(port, 'protocol') === 'UDP' ? 0 : portOf(pod, at(port, 'targetPort') ?? at(port, 'port')),
      isExposed,
    })
}

function portsAt({ servers }: Deployment, place: Place): number[] {
  return servers
    .filter((server) => server.place === place)
    .flatMap((server) => (server.isWhole ? listeningPorts(server) : [NaN]))
}

function checkService(deployment: Deployment, service: Fields, pods: readonly Pod[]): void {
  const name = nameOf(service)
  const selected = pods.filter((pod) => selects(service, pod))
  const ports = listOf(at(service, 'spec.ports')).map((port) => Number(at(port, 'targetPort') ?? at(port, 'port')))
  const isForServers = pods.some(
    ({ subdomain, place }) =>
      portsAt(deployment, place).length > 0 &&
      (subdomain === name || ports.some((port) => portsAt(deployment, place).includes(port))),
  )
  if (selected.length === 0 && isForServers && at(service, 'spec.selector') !== undefined) {
    // An operator or a sidecar may set such a label later.
    const isSetLater =
      deployment.hasOutsiders || /role|master|primary/.test(Object.keys(fieldsOf(at(service, 'spec.selector'))).join())
    return deployment.findings.add(isSetLater ? 'unknown-value' : 'service-without-pods', [name], 'selector')
  }
  if (selected.some(({ place }) => portsAt(deployment, place).length > 0)) {
    for (const field of otherFields(service, SERVICE)) deployment.findings.add('unread-part', [name], field)
  }
  for (const { place } of selected) {
    const [listening, targets] = [
      portsAt(deployment, place),
      place.routes.filter((route) => route.name === name).map(({ targetPort }) => targetPort),
    ]
    const isKnown =
      listening.length > 0 &&
      targets.length > 0 &&
      !place.hasOthers &&
      !listening.some(Number.isNaN) &&
      !isUnknown(name)
    if (isKnown && !targets.some((port) => listening.includes(port)))
      deployment.findings.add('service-without-pods', [name], `${targets[0] || 'targetPort'} ≠ ${listening[0]}`)
  }
}

/** Unless a policy is seen to let all peers in at each port of a server, and to leave connections out alone, DNS among them, it may keep them apart. */
function blocksPeers(deployment: Deployment, policy: Fields, pod: Pod, peers: readonly Pod[]): boolean {
  const hasPort = (rule: unknown, port: number): boolean =>
    at(rule, 'ports') === undefined ||
    listOf(at(rule, 'ports')).some(
      (each) =>
        (at(each, 'protocol') ?? 'TCP') === 'TCP' &&
        isInRange(port, portOf(pod, at(each, 'port')), at(each, 'endPort')),
    )
  const isFor = (from: unknown, peer: Pod): boolean =>
    Object.keys(fieldsOf(from)).join() === 'podSelector' &&
    at(from, 'podSelector.matchExpressions') === undefined &&
    matches(at(from, 'podSelector.matchLabels') ?? {}, peer)
  const letsIn = (rule: unknown, peer: Pod): boolean =>
    at(rule, 'from') === undefined || listOf(at(rule, 'from')).some((from) => isFor(from, peer))
  const limitsEgress =
    listOf(at(policy, 'spec.policyTypes')).includes('Egress') || at(policy, 'spec.egress') !== undefined
  const isOpen = (port: number): boolean => {
    const rules = listOf(at(policy, 'spec.ingress')).filter((rule) => hasPort(rule, port))
    return peers.every((peer) => rules.some((rule) => letsIn(rule, peer)))
  }
  return (limitsEgress && peers.includes(pod)) || !portsAt(deployment, pod.place).every(isOpen)
}

function isInRange(port: number, first: number, last: unknown): boolean {
  return port >= first && port <= Number(last ?? first)
}
