import { anyOf } from '../../../shared/text-patterns.ts'
import type { Findings } from '../findings.ts'
import { at, type Fields, fieldsOf, listOf, textOf } from './compose-values.ts'

/* What the API server refuses in the types, names and numbers of an object. A path has no indexes: `spec.ports.name`. */

type Test = (value: unknown) => boolean

const isText: Test = (value) => typeof value === 'string'
const isMapping: Test = (value) => fieldsOf(value) === value
const matching =
  (pattern: RegExp): Test =>
  (value) =>
    typeof value === 'string' && pattern.test(value)
const between =
  (least: number, most: number): Test =>
  (value) =>
    Number.isInteger(value) && Number(value) >= least && Number(value) <= most
const isPort = between(1, 65_535)
const isDnsLabel = matching(/^(?!-)[-a-z\d]{1,63}(?<!-)$/)
const isDnsName: Test = (value) =>
  isText(value) &&
  textOf(value).length <= 253 &&
  textOf(value)
    .split('.')
    .every(matching(/^(?!-)[-a-z\d]+(?<!-)$/))
const isPortName = matching(/^(?!-|.*--)(?=.*[a-z])[-a-z\d]{1,15}(?<!-)$/)
const isLabelValue = matching(/^(?![-_.])[-\w.]{0,63}(?<![-_.])$/)
const isLabelKey = matching(/^([-a-z\d.]+\/)?(?![-_.])[-\w.]{1,63}(?<![-_.])$/)
const isFileName = matching(/^(?!\.$|\.\.)[-\w.]{1,253}$/)
const isBase64: Test = (value) =>
  isText(value) && /^[A-Za-z\d+/]*={0,2}$/.test(withoutLineEnds(value)) && withoutLineEnds(value).length % 4 === 0

/** Mappings whose keys the user chooses. These tables match paths that begin with the object's kind, and the first match counts. */
const MAPPINGS: readonly (readonly [path: RegExp, key: Test, value: Test])[] = [
  [/\.(labels|matchLabels|nodeSelector)$|^(Service|ReplicationController)\.spec\.selector$/, isLabelKey, isLabelValue],
  [/\.annotations$/, (key) => isLabelKey(textOf(key).replace(/[A-Z]/g, 'a')), isText],
  [/^Secret\.data$|\.binaryData$/, isFileName, isBase64],
  [/^\w+\.(data|stringData)$/, isFileName, isText],
]

const VALUES: readonly (readonly [path: RegExp, test: Test])[] = [
  [/^Service\.metadata\.name$/, (name) => isDnsLabel(name) && /^[a-z]/.test(textOf(name))],
  // A pod's label holds this name and a hash of up to 10 characters.
  [/^StatefulSet\.metadata\.name$/, (name) => isDnsLabel(name) && textOf(name).length <= 52],
  [/^(Namespace|Job)\.metadata\.name$/, (name) => isDnsName(name) && isLabelValue(name)],
  [/^\w+\.metadata\.name$/, isDnsName],
  [
    /\.(metadata\.namespace|hostname|subdomain|serviceName)$|^Service\.spec\.ports\.name$|ontainers\.ports\.name$/,
    (name) => name === '' || isDnsLabel(name),
  ],
  [/(ontainers|\.volumes|\.volumeClaimTemplates\.metadata)\.name$/, isDnsLabel],
  [/\.containerPort$|^Service\.spec\.ports\.port$/, isPort],
  [/\.(targetPort|port)$/, (port) => isPort(port) || isPortName(port)],
  [/\.(defaultMode|items\.mode)$/, between(0, 0o777)],
  [
    anyOf(
      /\.(replicas|\w+Seconds|\w+Threshold|\w+Limit(?<!sizeLimit)|runAs(User|Group)|fsGroup|supplementalGroups)$/,
      /\.((node|host|end)Port|weight|maxSkew|partition|completions|parallelism|seconds|ttlSecondsAfterFinished)$/,
    ),
    Number.isInteger,
  ],
  [
    anyOf(
      /\.(readOnly\w*|optional|runAsNonRoot|privileged|allowPrivilegeEscalation|stdin(Once)?|tty)$/,
      /\.(host(Network|PID|IPC)|publishNotReadyAddresses|automountServiceAccountToken|enableServiceLinks)$/,
      /\.(shareProcessNamespace|immutable)$/,
    ),
    (value) => typeof value === 'boolean',
  ],
  [/\.protocol$/, matching(/^(TCP|UDP|SCTP|)$/)],
  [
    anyOf(
      /\.(\w*[nN]ame|namespace|image|key|value|values|path|\w+Path(?<!hostPath)|workingDir|clusterIP|exec\.command)$/,
      /\.(operator|effect|topologyKey|\w+Policy(?<!RetentionPolicy|resizePolicy|FailurePolicy|successPolicy)|type)$/,
      /\.(medium|accessModes|add|drop)$/,
    ),
    isText,
  ],
  [
    anyOf(
      /\.(metadata|spec|template|selector|resources|requests|limits|securityContext|affinity|\w+Probe|exec)$/,
      /\.(valueFrom|\w+Ref|configMap|secret|emptyDir|hostPath|persistentVolumeClaim|\w*[cC]ontainers|ports|env)$/,
      /\.(envFrom|volumes|volumeMounts|tolerations|imagePullSecrets)$/,
    ),
    isMapping,
  ],
]

const LISTS = anyOf(
  /\.(containers|initContainers|command|args|ports|env|envFrom|volumes|volumeMounts|volumeClaimTemplates)$/,
  /\.(accessModes|items|sources|tolerations|imagePullSecrets|matchExpressions|values|add|drop|supplementalGroups)$/,
  /\.(topologySpreadConstraints)$/,
)

/** The fields that a mapping must have. */
const REQUIRED: readonly (readonly [path: RegExp, fields: readonly string[]])[] = [
  [/ontainers$/, ['name', 'image']],
  [/ontainers\.ports$/, ['containerPort']],
  [/\.(env|volumes)$/, ['name']],
  [/\.volumeMounts$/, ['name', 'mountPath']],
  [/KeyRef$/, ['key']],
  [/\.items$/, ['key', 'path']],
  [/^Service\.spec\.ports$/, ['port']],
  [/(\.volumeClaimTemplates|^PersistentVolume(Claim)?)\.spec$/, ['accessModes']],
  [/\.persistentVolumeClaim$/, ['claimName']],
]

/** The field by which the items of a list must differ. */
const UNIQUE: readonly (readonly [path: RegExp, field: string])[] = [
  [/(ontainers|\.volumes|\.ports)$/, 'name'],
  [/\.volumeMounts$/, 'mountPath'],
]

/** Reports what the API server refuses in an object of one of Kubernetes' own kinds. */
export function checkManifest(object: Fields, findings: Findings): void {
  const name = textOf(at(object, 'metadata.name'))
  const faults = [
    ...faultsIn({ ...object, status: null }, textOf(object['kind'])),
    ...(name === '' ? ['.metadata.name'] : []),
  ]
  for (const fault of faults.map((each) => each.replace(/^\w*\.(spec\.template\.(spec\.)?)?/, ''))) {
    // A tool may fill in a placeholder before the file is applied.
    findings.add(/: .*(\$[{(A-Z]|\{\{|\{"\{|<\w)/.test(fault) ? 'unknown-value' : 'refused-manifest', [name], fault)
  }
}

function faultsIn(value: unknown, path: string): string[] {
  if (value === null) return []
  const [, isKey, isValue] = MAPPINGS.find(([pattern]) => pattern.test(path)) ?? []
  if (isKey !== undefined && isValue !== undefined) {
    // The values of a Secret or a ConfigMap may be passwords.
    const shown = (key: string, inner: unknown): string =>
      /[dD]ata$/.test(path)
        ? `${path}.${key}${/^(\$[{(A-Z]|<\w)/.test(textOf(inner)) ? ': <value>' : ''}`
        : `${path}.${key}: ${JSON.stringify(inner)}`
    return isMapping(value)
      ? Object.entries(fieldsOf(value))
          .filter(([key, inner]) => !isKey(key) || !(inner === null || isValue(inner)))
          .map(([key, inner]) => shown(key, inner))
      : [path]
  }
  if (!Array.isArray(value)) return LISTS.test(path) ? [`${path} → [ ]`] : faultsInItem(value, path)
  if (!LISTS.test(path) && VALUES.some(([pattern]) => pattern.test(path))) return [path]
  const repeated = UNIQUE.filter(
    ([pattern, field]) =>
      pattern.test(path) && hasRepeats(value.map((item) => textOf(at(item, field))).filter((text) => text !== '')),
  )
  return [
    ...repeated.map(([, field]) => `${path}.${field}`),
    ...value.flatMap((item: unknown) => (item === null ? [] : faultsInItem(item, path))),
  ]
}

function faultsInItem(value: unknown, path: string): string[] {
  // The variables of a container are checked with its command.
  if (path.endsWith('.env.value')) return []
  const isValid =
    VALUES.find(([pattern]) => pattern.test(path))?.[1](value) !== false &&
    (!path.endsWith('ontainers.ports.name') || value === '' || isPortName(value))
  if (!isValid)
    return [isMapping(value) && !JSON.stringify(value).startsWith('{"{') ? path : `${path}: ${JSON.stringify(value)}`]
  if (!isMapping(value)) return []
  const fields = fieldsOf(value)
  const missing = REQUIRED.filter(([pattern]) => pattern.test(path)).flatMap(([, names]) =>
    names.filter((name) => (fields[name] ?? '') === ''),
  )
  return [
    ...[...missing, ...conflictsIn(fields, path)].map((field) => `${path}.${field}`),
    ...Object.entries(fields).flatMap(([name, inner]) => faultsIn(inner, `${path}.${name}`)),
  ]
}

/** Fields that the others of their mapping rule out, or call for. */
function conflictsIn(fields: Fields, path: string): string[] {
  const countOf = (...names: readonly string[]): number => names.filter((name) => (fields[name] ?? '') !== '').length
  if (path === 'Service.spec') return conflictsInService(fields)
  if (path.endsWith('.env')) return countOf('value', 'valueFrom') > 1 ? ['valueFrom'] : []
  if (path.endsWith('.volumes'))
    return countOf('configMap', 'secret', 'emptyDir', 'projected', 'persistentVolumeClaim', 'hostPath') > 1
      ? [Object.keys(fields).at(-1)!]
      : []
  if (path.endsWith('.volumeMounts')) return /^\/|(^|\/)\.\.(\/|$)/.test(textOf(fields['subPath'])) ? ['subPath'] : []
  if (!path.endsWith('Probe')) return []
  return [
    ...(countOf('exec', 'tcpSocket', 'httpGet', 'grpc') === 1 ? [] : ['exec']),
    ...(!path.endsWith('readinessProbe') && Number(fields['successThreshold']) > 1 ? ['successThreshold'] : []),
  ]
}

function conflictsInService(spec: Fields): string[] {
  const [type, ports, isHeadless] = [
    textOf(spec['type']) || 'ClusterIP',
    listOf(spec['ports']),
    spec['clusterIP'] === 'None',
  ]
  const isExposed = type === 'NodePort' || type === 'LoadBalancer'
  return Object.entries({
    'clusterIP: None': isHeadless && isExposed,
    ports: ports.length === 0 && !isHeadless && type !== 'ExternalName',
    'ports.name': ports.length > 1 && ports.some((port) => textOf(at(port, 'name')) === ''),
    'ports.port': hasRepeats(
      ports.map((port) => `${textOf(at(port, 'port'))}/${textOf(at(port, 'protocol')) || 'TCP'}`),
    ),
    'ports.nodePort': type === 'ClusterIP' && ports.some((port) => Number(at(port, 'nodePort')) > 0),
    externalTrafficPolicy:
      !isExposed && spec['externalIPs'] === undefined && textOf(spec['externalTrafficPolicy']) !== '',
  })
    .filter(([, isRefused]) => isRefused)
    .map(([field]) => field)
}

function hasRepeats(texts: readonly string[]): boolean {
  return new Set(texts).size < texts.length
}

function withoutLineEnds(value: unknown): string {
  return textOf(value).replace(/[\r\n]/g, '')
}
