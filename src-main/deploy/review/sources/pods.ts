import { posix } from 'node:path'
import { anyOf } from '../../../shared/text-patterns.ts'
import { listeningPorts, type Place } from '../deployment.ts'
import { isWithin, type Mount, Store } from '../file-tree.ts'
import { Findings } from '../findings.ts'
import type { Image } from '../images.ts'
import type { Machine } from '../machine.ts'
import { filled, unknown } from '../unknown.ts'
import { at, type Fields, fieldsOf, listOf, textOf } from './compose-values.ts'
import { type Container, followContainer, MAKES_CLUSTER, STARTS_SERVER, WELL_KNOWN } from './container.ts'
import { CONTAINER, otherFields } from './known-fields.ts'
import { type Docker, imageOrLocalBuild } from './services.ts'

export interface Pod {
  readonly place: Place
  readonly spec: Fields
  readonly labels: Fields
  /** The Service under which it has a name of its own. */
  readonly subdomain: string
  /** The volumes that its StatefulSet claims for it. */
  readonly claims: readonly string[]
  /** Whether the pod that replaces it has the same name. */
  readonly keepsName: boolean
  /** About its workload. They count if it is about Redis. */
  readonly findings: Findings
}

const CONTAINER_KEY = anyOf(
  /^(name|image|imagePullPolicy|command|args|workingDir|ports|env|envFrom|resources|resizePolicy|restartPolicy.*)$/,
  /^(volumeMounts|volumeDevices|(liveness|readiness|startup)Probe|lifecycle|terminationMessage.*|securityContext)$/,
  /^(stdin|stdinOnce|tty)$/,
)

const PROBES = ['readinessProbe', 'livenessProbe', 'startupProbe']
const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  m: 1e-3,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
}

type Volume = Omit<Mount, 'target' | 'source'>

/** Follows a pod's init containers and then its containers. @param objects all that the manifests hold */
export function followPod(docker: Docker, pod: Pod, objects: readonly Fields[]): void {
  const { place, spec } = pod
  const volumes = new Map<string, Volume>([
    ...listOf(spec['volumes']).map(
      (volume) => [textOf(at(volume, 'name')), volumeOf(docker, fieldsOf(volume), objects)] as const,
    ),
    ...pod.claims.map((name) => [name, { store: new Store(name, () => true), isPersistent: true }] as const),
  ])
  const [first, containers] = [listOf(spec['initContainers']), listOf(spec['containers'])]
  const unseen: string[] = []
  for (const container of [...first, ...containers].map(fieldsOf)) {
    const name =
      containers.length === 1 && container === containers[0] ? place.name : `${place.name}/${textOf(container['name'])}`
    const isInit = first.includes(container)
    const setup = setupOf(docker, pod, { name, container, isInit }, volumes, objects)
    const { image, words, mounts } = setup
    const hadOthers = place.hasOthers
    const machine = followContainer(docker.deployment, setup)
    if (!pod.keepsName) checkPodName(docker.deployment.findings, container, machine)
    // What an init container that is not understood leaves in a volume is not known, but it listens on no port afterwards.
    if (isInit && (words.length === 0 || machine.findings.all.length > 0))
      for (const { store } of mounts) store.unknownPlaces.push('/')
    // The pod starts only if its init containers succeed, and is ready only if its sidecars are.
    const isDoubtful = isInit
      ? words.length === 0 ||
        machine.findings.size > 0 ||
        machine.isHeld ||
        machine.pings.length > 0 ||
        machine.hasMaybeStopped
      : container['readinessProbe'] !== undefined && !WELL_KNOWN.test(image.name)
    if (isDoubtful && !machine.isInvolved) unseen.push(name)
    if (isInit && machine.files.reads.length > 0) docker.deployment.others.delete(name)
    if (isInit) place.hasOthers = hadOthers
    else if (machine.servers.length > 0 || docker.machine(place.name)?.setup.place !== place)
      docker.remember(place.name, machine)
    if (machine.servers.length > 0)
      checkHttpProbes(docker.deployment.findings, name, container, machine.servers.flatMap(listeningPorts))
  }
  if (docker.deployment.servers.some((server) => server.place === place))
    for (const name of unseen)
      docker.deployment.findings.add('run-time-step', [place.name], `container ${name.slice(place.name.length + 1)}`)
}

/** What a container is started with. Its findings hold what is wrong with its part of the manifest. */
function setupOf(
  docker: Docker,
  pod: Pod,
  { name, container, isInit }: { readonly name: string; readonly container: Fields; readonly isInit: boolean },
  volumes: ReadonlyMap<string, Volume>,
  objects: readonly Fields[],
): Container {
  const { place, spec } = pod
  const findings = new Findings()
  findings.addAll(pod.findings)
  const { image, dockerfile } = imageOrLocalBuild(
    docker.deployment,
    name,
    textOf(container['image']),
    findings,
    container['command'] === undefined,
  )
  const { environment, hasOtherVariables } = environmentOf(pod, container, objects)
  const words = wordsOf(container, image, environment)
  for (const field of [
    ...refusedFields(container, spec, words[0] ?? ''),
    ...refusedResources(container),
    ...missingKeys(container, objects),
    ...(image.family === 'official' && dockerfile === '' ? refusedUser(container, spec) : []),
  ])
    findings.add('refused-manifest', [name], field)
  checkUnreadParts(findings, name, container, spec)
  const startsNothing = dockerfile !== '' && words.length === 0 && image.family === 'system'
  if (startsNothing) findings.add('no-server-found', [name])
  const mounts = mountsOf(container, volumes, (volume) =>
    findings.add('refused-manifest', [name], `volumeMounts: ${volume}`),
  )
  return {
    name,
    image,
    place,
    words,
    environment,
    hasOtherVariables,
    mounts,
    findings,
    hostname: textOf(spec['hostname']) || place.name,
    folder: textOf(container['workingDir']) || undefined,
    isInteractive: false,
    keepsHostname: pod.keepsName || textOf(spec['hostname']) !== '',
    hasInit: false,
    restartPolicy: restartPolicyOf(container, spec, isInit),
    probes: PROBES.map((field) => ({ field, words: probeOf(container, container[field]) })),
    memoryLimitBytes: amountOf(container, 'limits.memory') || NaN,
    readOnlyField:
      at(container, 'securityContext.readOnlyRootFilesystem') === true ? 'readOnlyRootFilesystem' : undefined,
    isSuspect:
      startsNothing ||
      [words.join(' '), dockerfile].some((text) => STARTS_SERVER.test(text) || MAKES_CLUSTER.test(text)),
  }
}

/** `command` replaces the image's entrypoint and its command; `args` only the latter. */
function wordsOf(container: Fields, image: Image, environment: ReadonlyMap<string, string>): string[] {
  const [command, args] = ['command', 'args'].map((key) =>
    container[key] === undefined
      ? undefined
      : listOf(container[key]).map((word) => withReferences(textOf(word), environment)),
  )
  return [...(command ?? image.entrypoint), ...(args ?? (command === undefined ? image.command : []))]
}

function restartPolicyOf(container: Fields, spec: Fields, isInit: boolean): 'always' | 'never' {
  const policy = container['restartPolicy'] ?? (isInit ? '' : (spec['restartPolicy'] ?? 'Always'))
  return policy === 'Always' ? 'always' : 'never'
}

function checkUnreadParts(findings: Findings, name: string, container: Fields, spec: Fields): void {
  for (const field of unreadFields(container, spec)) findings.add('unread-part', [name], field)
  if (!onlySleeps(at(container, 'lifecycle.preStop'))) findings.add('run-time-step', [name], 'preStop')
}

/** Here a pod has its workload's name, so a path with that name in it may also be a fixed one. */
function checkPodName(findings: Findings, container: Fields, { servers, setup, findings: own }: Machine): void {
  const isGiven = listOf(container['env']).some(
    (variable) => at(variable, 'valueFrom.fieldRef.fieldPath') === 'metadata.name',
  )
  const isInPath = servers
    .flatMap(({ dataFile, stateFile }) => [dataFile, stateFile])
    .some((file) => file?.isPersistent === true && file.seenPath.includes(setup.place.name))
  if (isGiven && isInPath && !own.has('named-after-container'))
    findings.add('unread-part', [setup.name], 'fieldRef: metadata.name')
}

function checkHttpProbes(findings: Findings, name: string, container: Fields, serverPorts: readonly number[]): void {
  for (const field of PROBES.filter((each) => at(container[each], 'httpGet') !== undefined)) {
    const port = portNumberOf(container, at(container[field], 'httpGet.port'))
    if (port > 0 && serverPorts.includes(port)) findings.add('http-probe', [name], port)
    else findings.add('run-time-step', [name], field)
  }
}

/** Keys that the API server refuses have been reported. */
function unreadFields(container: Fields, spec: Fields): string[] {
  const isRoot = (at(container, 'securityContext.runAsUser') ?? at(spec, 'securityContext.runAsUser') ?? 0) === 0
  return [
    ...otherFields(Object.fromEntries(Object.entries(container).filter(([key]) => CONTAINER_KEY.test(key))), CONTAINER),
    ...Object.keys(fieldsOf(container['lifecycle'])).filter((hook) => hook !== 'preStop'),
    // An entrypoint that starts as root needs capabilities to become the server's user.
    ...(isRoot && at(container, 'securityContext.capabilities.drop') !== undefined
      ? ['securityContext.capabilities.drop']
      : []),
  ]
}

function onlySleeps(hook: unknown): boolean {
  return (
    hook === undefined ||
    at(hook, 'sleep') !== undefined ||
    /^([\w/]*sh -c )?[\w/]*sleep \d+$/.test(listOf(at(hook, 'exec.command')).join(' '))
  )
}

/** A pod doesn't start with a variable from a key that its ConfigMap or Secret lacks. */
function missingKeys(container: Fields, objects: readonly Fields[]): string[] {
  return (
    [
      ['ConfigMap', 'configMapKeyRef'],
      ['Secret', 'secretKeyRef'],
    ] as const
  ).flatMap(([kind, field]) => {
    const references = listOf(container['env'])
      .map((variable) => at(variable, `valueFrom.${field}`))
      .filter((each) => each !== undefined && at(each, 'optional') !== true)
    return references
      .filter((each) => entriesOf(objects, kind, at(each, 'name'))?.has(textOf(at(each, 'key'))) === false)
      .map((each) => `${field}: ${textOf(at(each, 'key'))}`)
  })
}

/** What the API server refuses in a container, or what keeps its program from being run. */
function refusedFields(container: Fields, spec: Fields, program: string): string[] {
  const texts = [
    ...listOf(container['command']),
    ...listOf(container['args']),
    ...listOf(container['env']).map((variable) => at(variable, 'value') ?? ''),
  ]
  const mount = listOf(container['volumeMounts']).find((each) =>
    isWithin(program, posix.resolve('/', textOf(at(each, 'mountPath')))),
  )
  const configMap = at(
    listOf(spec['volumes']).find((volume) => mount !== undefined && at(volume, 'name') === at(mount, 'name')),
    'configMap',
  )
  const mayRun =
    configMap === undefined ||
    at(configMap, 'defaultMode') !== undefined ||
    listOf(at(configMap, 'items')).some((item) => at(item, 'mode') !== undefined)
  return [
    ...Object.keys(container).filter((key) => !CONTAINER_KEY.test(key)),
    ...(texts.every((text) => typeof text === 'string')
      ? []
      : [`command, args, env: ${texts.some((text) => typeof text === 'boolean') ? 'yes → "yes"' : '1 → "1"'}`]),
    ...(mayRun ? [] : ['configMap.defaultMode: 0755']),
  ]
}

function amountOf(container: Fields, resource: string): number {
  const [, number, unit = ''] = /^([\d.]+)(\w*)$/.exec(textOf(at(container, `resources.${resource}`))) ?? []
  return Number(number) * (UNITS[unit] ?? NaN)
}

function refusedResources(container: Fields): string[] {
  return ['cpu', 'memory']
    .filter((name) => amountOf(container, `requests.${name}`) > amountOf(container, `limits.${name}`))
    .map((name) => `resources.requests.${name} > limits`)
}

/** The official images start as root. */
function refusedUser(container: Fields, spec: Fields): string[] {
  const [isNonRoot, user] = ['runAsNonRoot', 'runAsUser'].map(
    (key) => at(container, `securityContext.${key}`) ?? at(spec, `securityContext.${key}`),
  )
  return isNonRoot === true && (user ?? 0) === 0 ? ['securityContext.runAsUser'] : []
}

/** A port may be given by its name. */
function portNumberOf(container: Fields, port: unknown): number {
  return port === undefined
    ? NaN
    : Number(
        at(
          listOf(container['ports']).find((each) => at(each, 'name') === port),
          'containerPort',
        ) ?? port,
      )
}

/** A probe as a command. One that only connects is as good as a PING. */
function probeOf(container: Fields, probe: unknown): string[] {
  const port = at(probe, 'tcpSocket.port')
  const ping = `redis-cli -p ${portNumberOf(container, port)}`
  return port === undefined
    ? listOf(at(probe, 'exec.command')).map(textOf)
    : ['sh', '-c', `${ping} ping || ${ping} --tls ping`]
}

/** `$(NAME)` in arguments and variables. */
function withReferences(text: string, environment: ReadonlyMap<string, string>): string {
  return text
    .replace(/\$\$|\$\(([\w.-]+)\)/g, (whole, name?: string) =>
      name === undefined ? '$' : (environment.get(name) ?? whole),
    )
    .slice(0, 1_000_000)
}

/** The entries of a ConfigMap or a Secret; undefined if it is not among the files. */
function entriesOf(
  objects: readonly Fields[],
  kind: 'ConfigMap' | 'Secret',
  name: unknown,
): Map<string, string> | undefined {
  const object = objects.find((each) => each['kind'] === kind && at(each, 'metadata.name') === name)
  if (object === undefined) return undefined
  const data = Object.entries(fieldsOf(object['data'])).map(
    ([key, value]) =>
      [key, kind === 'Secret' ? Buffer.from(textOf(value), 'base64').toString() : textOf(value)] as const,
  )
  return new Map([
    ...data,
    ...Object.entries(fieldsOf(object['stringData'])).map(([key, value]) => [key, textOf(value)] as const),
  ])
}

function environmentOf(
  { place, labels }: Pod,
  container: Fields,
  objects: readonly Fields[],
): { readonly environment: Map<string, string>; readonly hasOtherVariables: boolean } {
  const sources = listOf(container['envFrom']).map(
    (from) =>
      entriesOf(objects, 'ConfigMap', at(from, 'configMapRef.name') ?? null) ??
      entriesOf(objects, 'Secret', at(from, 'secretRef.name') ?? null),
  )
  const environment = new Map(sources.flatMap((entries) => [...(entries ?? [])]))
  const ofPod = new Map([
    ['status.podIP', place.ip],
    ['metadata.name', place.name],
    ['metadata.namespace', place.namespace ?? 'default'],
    ...Object.entries(labels).map(([key, value]) => [`metadata.labels['${key}']`, textOf(value)] as const),
  ])
  for (const variable of listOf(container['env'])) {
    const [name, from] = [textOf(at(variable, 'name')), at(variable, 'valueFrom')]
    const [kind, reference] =
      at(from, 'secretKeyRef') === undefined
        ? (['ConfigMap', at(from, 'configMapKeyRef')] as const)
        : (['Secret', at(from, 'secretKeyRef')] as const)
    const [source, key] = [textOf(at(reference, 'name')), textOf(at(reference, 'key'))]
    const referenced =
      ofPod.get(textOf(at(from, 'fieldRef.fieldPath'))) ??
      entriesOf(objects, kind, source)?.get(key) ??
      (kind === 'Secret' && at(reference, 'optional') !== true ? filled : String)(
        unknown(reference === undefined ? name : `${source} ${key}`),
      )
    environment.set(name, from === undefined ? withReferences(textOf(at(variable, 'value')), environment) : referenced)
  }
  return { environment, hasOtherVariables: sources.includes(undefined) }
}

function volumeOf(docker: Docker, volume: Fields, objects: readonly Fields[]): Volume {
  if (volume['persistentVolumeClaim'] !== undefined)
    return { store: docker.volume(textOf(at(volume, 'persistentVolumeClaim.claimName'))), isPersistent: true }
  const name = textOf(volume['name'])
  const sources = volume['projected'] === undefined ? [volume] : listOf(at(volume, 'projected.sources')).map(fieldsOf)
  const isGiven = sources.some((source) => source['configMap'] !== undefined || source['secret'] !== undefined)
  if (!isGiven)
    return {
      store: new Store(name, () => volume['emptyDir'] !== undefined),
      isPersistent: volume['emptyDir'] === undefined,
    }
  const store = new Store(name, () => true)
  for (const { configMap, secret } of sources) {
    const owner = textOf(at(configMap ?? secret, 'name') ?? at(secret, 'secretName'))
    const entries = entriesOf(objects, configMap === undefined ? 'Secret' : 'ConfigMap', owner)
    const items = listOf(at(configMap ?? secret, 'items'))
    if (entries === undefined) store.unknownPlaces.push('/')
    for (const [key, text] of entries ?? []) {
      const path =
        items.length === 0
          ? key
          : at(
              items.find((item) => at(item, 'key') === key),
              'path',
            )
      if (path !== undefined) store.put(posix.resolve('/', textOf(path)), { text, origin: `${owner}/${key}` })
    }
  }
  return { store, isReadOnly: true }
}

function mountsOf(container: Fields, volumes: ReadonlyMap<string, Volume>, onMissing: (name: string) => void): Mount[] {
  return listOf(container['volumeMounts']).flatMap((mount) => {
    const volume = volumes.get(textOf(at(mount, 'name')))
    if (volume === undefined) onMissing(textOf(at(mount, 'name')))
    const paths = {
      target: posix.resolve('/', textOf(at(mount, 'mountPath'))),
      source: posix.resolve('/', textOf(at(mount, 'subPath'))),
    }
    return volume === undefined
      ? []
      : [{ ...volume, ...paths, isReadOnly: volume.isReadOnly === true || at(mount, 'readOnly') === true }]
  })
}
