import { anyOf } from '../../../shared/text-patterns.ts'
import { fieldsOf, textOf } from './compose-values.ts'

/*
 * The fields that the review follows, or that have no bearing on whether servers start, find each other and keep their keys.
 * Every other field is listed as not judged.
 */

/** `true` for any value, a pattern for the values that are known, or the known fields of a mapping by patterns of their names. */
type Known = true | RegExp | { readonly [names: string]: Known }

/** The paths of the fields that are not known. Lists are looked into, and a short form in place of a mapping is known. */
export function otherFields(value: unknown, known: Known, path = ''): string[] {
  if (known === true || value === null || value === undefined) return []
  if (Array.isArray(value)) return value.flatMap((item) => otherFields(item, known, path))
  if (known instanceof RegExp) {
    const texts = typeof value === 'object' ? Object.keys(value) : [textOf(value)]
    return texts.filter((text) => !known.test(text)).map((text) => `${path}: ${text}`)
  }
  return Object.entries(fieldsOf(value)).flatMap(([name, inner]) => {
    const innerKnown = Object.entries(known).find(([names]) => new RegExp(`^(${names})$`).test(name))?.[1]
    const innerPath = path === '' ? name : `${path}.${name}`
    return innerKnown === undefined ? [innerPath] : otherFields(inner, innerKnown, innerPath)
  })
}

const NO = /^false$/
const YES_OR_NO = /^(true|false|yes|no|on|off)$/i
const COUNT = /^\d+$/
const NUMBER = /^\d*\.?\d+$/
const DURATION = /^(0|(\d*\.?\d+([nuµm]?s|m|h))+)$/
const SIZE = /^(-1|\d*\.?\d+ ?[kmgt]?i?b?)$/i
const AT_LEAST_ONE = /^(?!0$)/

export const COMPOSE_FILE: Known = { 'version|name|services|networks|volumes|configs|secrets|x-.*': true }
export const COMPOSE_NETWORK: Known = {
  'ipam|name|external|attachable|labels|enable_ipv6|x-.*': true,
  driver: /^(bridge|overlay)$/,
  internal: NO,
}
export const COMPOSE_VOLUME: Known = { 'name|external|labels|x-.*': true, driver: /^local$/ }
export const COMPOSE_SERVICE: Known = {
  'image|command|entrypoint|environment|env_file|configs|secrets|ports|links|hostname|container_name|extra_hosts|profiles|working_dir|tmpfs|cap_drop': true,
  'x-.*|annotations|cap_add|cpu(?!s$).*|expose|group_add|label_file|labels|log.*|mem_swappiness|oom_.*|platform|pull_refresh_after|user': true,
  'attach|init|privileged|read_only|stdin_open|tty': YES_OR_NO,
  'mem_limit|mem_reservation|memswap_limit|shm_size': SIZE,
  cpus: NUMBER,
  restart: /^(no|always|unless-stopped|on-failure(:\d+)?)$/,
  pull_policy: /^(always|never|missing|if_not_present|build|daily|weekly|every_\w+)$/,
  stop_grace_period: DURATION,
  build: { 'context|dockerfile(_inline)?|args|target|labels|tags|cache_.*|network|no_cache|pull|platforms': true },
  volumes: {
    'source|target|read_only|bind|tmpfs|consistency': true,
    type: /^(bind|volume|tmpfs)$/,
    volume: { nocopy: true },
  },
  networks: { '.*': { 'ipv4_address|aliases|priority': true } },
  network_mode: /^(host|none)$|:/,
  depends_on: { '.*': { 'restart|required': true, condition: /^service_(started|healthy|completed_successfully)$/ } },
  healthcheck: { test: true, 'interval|timeout|start_(period|interval)': DURATION, retries: COUNT, disable: YES_OR_NO },
  deploy: {
    'labels|(update|rollback)_config': true,
    mode: /^replicated$/,
    replicas: AT_LEAST_ONE,
    resources: { 'limits|reservations': { memory: SIZE, cpus: NUMBER, pids: COUNT } },
    restart_policy: { condition: /^(none|any|on-failure)$/, 'delay|window': DURATION, max_attempts: COUNT },
  },
  scale: AT_LEAST_ONE,
  security_opt: /^no-new-privileges|unconfined$|^label/,
  stop_signal: /(TERM|INT)$/,
  // Docker refuses those that belong to the whole machine, such as vm.overcommit_memory.
  sysctls: /^net\.(core\.somaxconn|ipv4\.(tcp_|ip_local_port_range))/,
  ulimits: /^(nofile|nproc|memlock|core)$/,
}

export const DOCKER_RUN_OPTION = anyOf(
  /^-[dit]+$/,
  /^--(detach|rm|interactive|tty|privileged|init|name|publish|expose|volume|mount|env|env-file|workdir|hostname)$/,
  /^--(network|network-alias|ip|link|add-host|entrypoint|restart|label|log-.*|memory.*|cpus|user|platform|pull)$/,
  /^--(cap-add|ulimit)$/,
)
export const DOCKERFILE_KEYWORD =
  /^(FROM|ARG|ENV|WORKDIR|CMD|ENTRYPOINT|VOLUME|COPY|ADD|RUN|LABEL|MAINTAINER|EXPOSE|USER)$/
export const UNIT_KEY = anyOf(
  /^(Description|Documentation|After|Before|Wants|WantedBy|PartOf|Alias|Type|ExecStart(Pre)?|Environment(File)?)$/,
  /^(WorkingDirectory|User|Group|UMask|PIDFile|Restart(Sec)?|Timeout\w*Sec|LimitNOFILE)$/,
  /^((State|Runtime|Logs)Directory(Mode)?|NoNewPrivileges|Standard(Output|Error)|SyslogIdentifier|RemainAfterExit)$/,
)

const METADATA: Known = {
  'name|namespace|labels|annotations|creationTimestamp|uid|resourceVersion|generation|selfLink|finalizers|ownerReferences|managedFields': true,
}
const SECURITY_CONTEXT: Known = {
  'runAs(User|Group|NonRoot)|fsGroup.*|supplementalGroups|allowPrivilegeEscalation|privileged|capabilities|readOnlyRootFilesystem': true,
  seccompProfile: { type: /^(RuntimeDefault|Unconfined)$/ },
}
const RESOURCES: Known = { 'requests|limits': { 'cpu|memory|(ephemeral-)?storage': /^\d*\.?\d+([mkMGT]|[KMGT]i)?$/ } }
const GIVEN_FILES: Known = { 'configMap|secret': { 'name|secretName|defaultMode|items|optional': true } }

export const CONTAINER: Known = {
  'name|image|command|args|workingDir|resizePolicy|terminationMessage.*|lifecycle': true,
  'stdin|stdinOnce|tty': YES_OR_NO,
  imagePullPolicy: /^(Always|IfNotPresent|Never)$/,
  resources: RESOURCES,
  ports: { 'name|containerPort': true, protocol: /^TCP$/ },
  env: { 'name|value': true, valueFrom: { 'fieldRef|resourceFieldRef|(secret|configMap)KeyRef': true } },
  envFrom: { '(secret|configMap)Ref': true },
  volumeMounts: { 'name|mountPath|subPath|readOnly': true },
  '(liveness|readiness|startup)Probe': {
    httpGet: true,
    '(initialDelay|period|timeout|terminationGracePeriod)Seconds|(success|failure)Threshold': COUNT,
    exec: { command: true },
    tcpSocket: { port: true },
  },
  securityContext: SECURITY_CONTEXT,
}

export const POD: Known = {
  'apiVersion|kind|status': true,
  // An injected sidecar may take over the pod's connections.
  metadata: { 'name|namespace|labels|creationTimestamp': true, annotations: /^(?!.*inject)/ },
  spec: {
    'containers|initContainers|hostname|subdomain|automountServiceAccountToken|enableServiceLinks|shareProcessNamespace|imagePullSecrets': true,
    restartPolicy: /^(Always|OnFailure|Never)$/,
    terminationGracePeriodSeconds: COUNT,
    'serviceAccount(Name)?|priorityClassName|tolerations|nodeSelector|affinity|topologySpreadConstraints': true,
    volumes: {
      ...GIVEN_FILES,
      'name|emptyDir': true,
      projected: { defaultMode: true, sources: GIVEN_FILES },
      persistentVolumeClaim: { claimName: true, readOnly: NO },
    },
    securityContext: SECURITY_CONTEXT,
    hostNetwork: NO,
    dnsPolicy: /^ClusterFirst/,
    schedulerName: /^default-scheduler$/,
  },
}

export const WORKLOAD: Known = {
  'apiVersion|kind|status': true,
  metadata: METADATA,
  spec: {
    'template|replicas|serviceName': true,
    'minReadySeconds|revisionHistoryLimit|progressDeadlineSeconds|backoffLimit|ttlSecondsAfterFinished': COUNT,
    'updateStrategy|strategy': { rollingUpdate: true, type: /^(RollingUpdate|OnDelete|Recreate)$/ },
    selector: { '(?!matchExpressions).*': true },
    podManagementPolicy: /^(Parallel|OrderedReady)$/,
    'completions|parallelism': /^1$/,
    persistentVolumeClaimRetentionPolicy: { '.*': /^Retain$/ },
    volumeClaimTemplates: {
      'apiVersion|kind|metadata': true,
      spec: {
        storageClassName: true,
        resources: RESOURCES,
        accessModes: /^ReadWrite(Once|Many|OncePod)$/,
        volumeMode: /^Filesystem$/,
      },
    },
  },
}

export const SERVICE: Known = {
  'apiVersion|kind|status': true,
  metadata: METADATA,
  spec: {
    'selector|publishNotReadyAddresses|ipFamil(ies|yPolicy)|loadBalancer(IP|Class|SourceRanges)': true,
    // Which addresses and node ports there are is a setting of the cluster.
    'clusterIPs?': /^(None)?$/,
    sessionAffinity: /^(None|ClientIP)$/,
    externalTrafficPolicy: /^(Cluster|Local)$/,
    ports: {
      'name|port|targetPort|protocol|appProtocol': true,
      nodePort: /^(3[01]\d{3}|32[0-6]\d\d|327[0-5]\d|3276[0-7])$/,
    },
    type: /^(ClusterIP|NodePort|LoadBalancer)$/,
    internalTrafficPolicy: /^Cluster$/,
  },
}

export const GIVEN_DATA: Known = {
  'apiVersion|kind|data|stringData|binaryData|type|immutable': true,
  metadata: METADATA,
}

/** Kinds of objects beside the workloads. */
export const KUBERNETES_KIND = anyOf(
  /^(ConfigMap|Secret|Service|NetworkPolicy|Kustomization|Namespace|ServiceAccount|(Cluster)?Role(Binding)?)$/,
  /^(PodDisruptionBudget|PersistentVolume(Claim)?|StorageClass|Ingress|(Service|Pod)Monitor|PrometheusRule)$/,
  /^(Certificate|(Cluster)?Issuer|(Sealed|External)Secret|)$/,
)
