import { BlockList, isIP } from 'node:net'
import { posix } from 'node:path'
import { anyOf } from '../../../shared/text-patterns.ts'
import type { DeployFile } from '../../deploy-data.ts'
import type { Deployment } from '../deployment.ts'
import { hostPath, openedPath, shownPath } from '../opened-files.ts'
import { isUnknown, unsetVariable } from '../unknown.ts'
import {
  at,
  type Fields,
  fieldsOf,
  listOf,
  merged,
  textOf,
  variablesOf,
  volumeOf,
  withVariables,
} from './compose-values.ts'
import { COMPOSE_FILE, COMPOSE_NETWORK, COMPOSE_SERVICE, COMPOSE_VOLUME, otherFields } from './known-fields.ts'
import { type Docker, newService, type Service } from './services.ts'
import { documentsOf } from './yaml-file.ts'

const MAX_EXTENDS = 8
const MAX_COPIES = 100
const SERVICE_KEY = anyOf(
  /^(x-.*|annotations|attach|blkio_config|build|cap_(add|drop)|cgroup(_parent)?|command|configs|container_name)$/,
  /^(cpu.*|credential_spec|depends_on|deploy|develop|device.*|dns.*|dockerfile|domainname|driver_opts|entrypoint)$/,
  /^(env_file|environment|expose|external_links|extra_hosts|gpus|group_add|healthcheck|hostname|image|init|ipc)$/,
  /^(isolation|label_file|labels|links|log.*|mac_address|mem.*|models|net|network_mode|networks|oom_.*|pid)$/,
  /^(pids_limit|platform|ports|(post|pre)_st(art|op)|privileged|profiles|provider|pull_.*|read_only|restart)$/,
  /^(runtime|scale|secrets|security_opt|shm_size|stdin_open|stop_.*|storage_opt|sysctls|tmpfs|tty|ulimits)$/,
  /^(use_api_socket|user|userns_mode|uts|volume_driver|volumes|volumes_from|working_dir)$/,
)

/** Follows the services of a compose file, with its override file and its `.env`. */
export function followCompose(docker: Docker, file: DeployFile): void {
  const { deployment } = docker
  const path = openedPath(file.path)
  const folder = posix.dirname(path)
  const compose = withOverride(deployment, path)
  const variables = new Map([['PWD', folder], ...environmentVariables(deployment, file)])
  const networks = fieldsOf(withVariables(compose['networks'], variables, unsetVariable))
  for (const key of compose['services'] === undefined && compose['include'] === undefined
    ? []
    : otherFields(compose, COMPOSE_FILE))
    deployment.findings.add('unread-part', [file.path], key)
  deployment.opened.near = folder
  deployment.hasOutsiders ||=
    compose['include'] !== undefined || Object.values(networks).some((network) => Boolean(at(network, 'external')))
  // The first form of the file has its services at the top.
  const written = Object.entries(fieldsOf(compose['services'] ?? compose)).filter(([, fields]) =>
    compose['services'] === undefined
      ? (at(fields, 'image') ?? at(fields, 'build')) !== undefined
      : fieldsOf(fields) === fields,
  )
  if (compose['services'] === undefined && written.length > 0) deployment.findings.add('old-compose', [file.path])
  const services = written.flatMap(([name, fields]) =>
    copiesOf(serviceOf(deployment, { name, file, compose, variables }, fieldsOf(fields))),
  )
  const isSharing = ({ fields }: Service): number => Number(textOf(fields['network_mode']).includes(':'))
  for (const service of services.toSorted((a, b) => isSharing(a) - isSharing(b))) {
    const place = docker.place(service)
    if (place.name === service.name) place.names.push(textOf(service.fields['x-service']))
    checkSubnets(service, networks)
    checkNames(deployment, service, services, compose)
    for (const field of unreadFields(service, services, compose))
      service.findings.add('unread-part', [service.name], field)
  }
  for (const [name = '', alias] of services.flatMap(({ fields }) =>
    listOf(fields['links']).map((link) => textOf(link).split(':')),
  )) {
    if (alias !== undefined)
      for (const place of deployment.places) if (place.names.includes(name)) place.names.push(alias)
  }
  const isWaitedFor = ({ name }: Service): number =>
    Number(
      services.some(
        ({ fields }) => at(fieldsOf(fields['depends_on'])[name], 'condition') === 'service_completed_successfully',
      ),
    )
  for (const service of services.toSorted((a, b) => isWaitedFor(b) - isWaitedFor(a))) docker.start(service, services)
  for (const service of services)
    if (!deployment.others.has(service.name)) checkDependencies(deployment, service, services)
}

/** `.env` is mostly kept out of a repository, and made from an example beside it. What that leaves empty is for the user to fill in. */
function environmentVariables({ opened, findings }: Deployment, file: DeployFile): [string, string][] {
  const path = ['', '.example', '.sample', '.template', '.dist']
    .map((ending) => posix.join(posix.dirname(openedPath(file.path)), `.env${ending}`))
    .find((each) => opened.files.has(each))
  if (path === undefined) return []
  const variables = [...variablesOf(opened.files.get(path)!.text)]
  if (path.endsWith('/.env')) return variables
  if (variables.some(([name]) => file.text.includes(`\${${name}`) || file.text.includes(`$${name}`)))
    findings.add('taken-variables', [file.path], shownPath(path))
  return variables.filter(([, value]) => value !== '')
}

function composeAt(deployment: Deployment, path: string): Fields | undefined {
  const text = deployment.opened.files.get(path)?.text
  if (text === undefined) return undefined
  deployment.used.add(shownPath(path))
  return fieldsOf(
    documentsOf({ path: shownPath(path), text }, deployment.findings)?.reduce(
      (all, document) => merged(all, document),
      {},
    ),
  )
}

function withOverride(deployment: Deployment, path: string): Fields {
  const overrides = /\/(docker-)?compose\.ya?ml$/.test(path)
    ? ['yaml', 'yml'].map((ending) => composeAt(deployment, path.replace(/ya?ml$/, `override.${ending}`)))
    : []
  return fieldsOf(merged(composeAt(deployment, path), overrides.find((each) => each !== undefined) ?? {}))
}

interface Source {
  readonly name: string
  readonly file: DeployFile
  readonly compose: Fields
  readonly variables: ReadonlyMap<string, string>
}

function serviceOf(deployment: Deployment, { name, file, compose, variables }: Source, written: Fields): Service {
  const service = newService(name, {}, posix.dirname(openedPath(file.path)), variables)
  let fields = written
  for (let [from, depth] = [compose, 0]; fields['extends'] !== undefined; depth++) {
    const { extends: parent, ...own } = fields
    const path = textOf(at(parent, 'file'))
    from = path === '' ? from : (composeAt(deployment, hostPath(service.folder, path)) ?? {})
    const base =
      depth < MAX_EXTENDS
        ? fieldsOf(from['services'] ?? from)[textOf(parent) || textOf(at(parent, 'service'))]
        : undefined
    // The paths of a file in another folder would count from there.
    if (base === undefined || posix.dirname(posix.normalize(path)) !== '.')
      deployment.findings.add('unread-part', [name], 'extends')
    fields = fieldsOf(merged(base ?? {}, own))
  }
  const unset = (variable: string): string => (
    service.findings.add('unset-variable', [file.path], variable),
    unsetVariable(variable)
  )
  const volumes = [
    ...listOf(fields['volumes']),
    ...sharedFiles(deployment, compose, fields, 'configs', '/'),
    ...sharedFiles(deployment, compose, fields, 'secrets', '/run/secrets'),
  ]
  return { ...service, fields: fieldsOf(withVariables({ ...fields, volumes, 'x-service': name }, variables, unset)) }
}

/** `configs` and `secrets` as the mounts that they are. A secret's file is often kept apart, so one that is not there is only unknown. */
function sharedFiles(
  { opened }: Deployment,
  compose: Fields,
  fields: Fields,
  key: 'configs' | 'secrets',
  folder: string,
): Fields[] {
  return listOf(fields[key]).map((entry) => {
    const name = textOf(entry) || textOf(at(entry, 'source'))
    const [file, content] = ['file', 'content'].map((part) => textOf(at(fieldsOf(compose[key])[name], part)))
    const isRead = key === 'configs' && file !== ''
    if (content)
      opened.put(`/${key}/⟦${name}⟧`, {
        text: content
          .replaceAll('$$', '$')
          .replace(/\$\{(\w+)[^}]*\}/g, (_, variable: string) => unsetVariable(variable)),
      })
    return {
      source: isRead ? `./${file}`.replace(/^\.\/\//, '/') : `/${key}/⟦${name}⟧`,
      target: posix.resolve(folder, textOf(at(entry, 'target')) || name),
      read_only: !content,
    }
  })
}

/** One service for each container of `deploy.replicas` or `scale`. */
function copiesOf(service: Service): Service[] {
  const count = Number(at(service.fields, 'deploy.replicas') ?? service.fields['scale'] ?? 1)
  if (!(count <= MAX_COPIES)) service.findings.add('unread-part', [service.name], 'deploy.replicas')
  return count > 1 && count <= MAX_COPIES
    ? Array.from({ length: count }, (_, index) => ({ ...service, name: `${service.name}-${index + 1}` }))
    : [service]
}

/** Compose starts nothing if any service has a key that it doesn't know, or names what the file doesn't declare. */
function checkNames(
  { findings }: Deployment,
  { name, fields }: Service,
  services: readonly Service[],
  compose: Fields,
): void {
  const undeclared = (key: string, names: readonly string[]): string[] =>
    names
      .filter((each) => each !== 'default' && !isUnknown(each) && !Object.hasOwn(fieldsOf(compose[key]), each))
      .map((each) => `${key}: ${each}`)
  const volumes = listOf(fields['volumes'])
    .map(volumeOf)
    .map(({ source }) => source)
    .filter((source) => /^\w[\w.-]*$/.test(source))
  const isWhole = compose['services'] !== undefined && compose['include'] === undefined
  const namesakes = services.filter(
    (other) =>
      fields['container_name'] !== undefined &&
      other.name !== name &&
      other.fields['container_name'] === fields['container_name'] &&
      other.fields['profiles'] === undefined,
  )
  // Swarm ignores container_name.
  const isNamedTwice = namesakes.some(
    (other) => other.fields['x-service'] !== fields['x-service'] || at(fields, 'deploy.replicas') === undefined,
  )
  if (namesakes.length > 0 && !isNamedTwice)
    findings.add('only-in-swarm', [name], `container_name: ${textOf(fields['container_name'])}`)
  const refused = [
    ...Object.keys(fields).filter((key) => !SERVICE_KEY.test(key)),
    ...(isWhole
      ? [
          ...undeclared('networks', keysOf(fields['networks'])),
          ...undeclared('volumes', volumes),
          ...undeclared('services', keysOf(fields['depends_on'])),
        ]
      : []),
    ...(isNamedTwice ? [`container_name: ${textOf(fields['container_name'])}`] : []),
  ]
  for (const key of refused) findings.add('refused-compose', [name], key)
}

function keysOf(value: unknown): string[] {
  return [...listOf(value).map(textOf), ...Object.keys(fieldsOf(value))]
}

/** What a service, or a network or volume that it uses, has beyond the known fields. Keys that Compose refuses have been reported. */
function unreadFields({ fields }: Service, services: readonly Service[], compose: Fields): string[] {
  const networks =
    fields['networks'] === undefined && fields['network_mode'] === undefined ? ['default'] : keysOf(fields['networks'])
  const volumes = listOf(fields['volumes']).map((entry) => volumeOf(entry).source)
  const declared = Object.entries(fieldsOf(compose['volumes'])).map(([key, volume]) => ({
    key,
    name: at(volume, 'name'),
  }))
  return [
    ...otherFields(
      Object.fromEntries(Object.entries(fields).filter(([key]) => SERVICE_KEY.test(key))),
      COMPOSE_SERVICE,
    ),
    ...networks.flatMap((name) =>
      otherFields(fieldsOf(compose['networks'])[name], COMPOSE_NETWORK, `networks.${name}`),
    ),
    ...volumes.flatMap((name) => otherFields(fieldsOf(compose['volumes'])[name], COMPOSE_VOLUME, `volumes.${name}`)),
    ...declared
      .filter(
        (one) =>
          volumes.includes(one.key) &&
          one.name !== undefined &&
          declared.some((other) => other !== one && other.name === one.name),
      )
      .map(({ key }) => `volumes.${key}.name`),
    ...keysOf(fields['extra_hosts'])
      .filter((entry) => services.some(({ name }) => name === entry.split(/[:=]/)[0]))
      .map((entry) => `extra_hosts: ${entry}`),
    // An entrypoint that starts as root needs capabilities to become the server's user.
    ...(fields['cap_drop'] !== undefined && fields['user'] === undefined ? ['cap_drop'] : []),
  ]
}

/** A service starts only when those that it waits for are healthy or have ended. That is known only of servers with a health check, and of steps that end. */
function checkDependencies(
  { findings, others, servers }: Deployment,
  service: Service,
  services: readonly Service[],
): void {
  const named = (name: string): Service | undefined => services.find(({ fields }) => fields['x-service'] === name)
  for (const [name, how] of Object.entries(fieldsOf(service.fields['depends_on']))) {
    const [other, condition] = [named(name), at(how, 'condition') ?? 'service_started']
    if (other === undefined || condition === 'service_started') continue
    const isServer = servers.some(({ startedBy }) => startedBy === other.name)
    const hasCheck =
      at(other.fields, 'healthcheck.test') !== undefined && at(other.fields, 'healthcheck.disable') !== true
    if (condition === 'service_healthy' ? !isServer || !hasCheck : isServer || others.has(other.name))
      findings.add('unread-part', [service.name], `depends_on: ${name}`)
  }
  const waitedFor = new Set(keysOf(service.fields['depends_on']))
  for (const name of waitedFor) for (const next of keysOf(named(name)?.fields['depends_on'])) waitedFor.add(next)
  if (waitedFor.has(textOf(service.fields['x-service'])))
    findings.add('unread-part', [service.name], `depends_on: ${textOf(service.fields['x-service'])}`)
}

/** Unless it is given, Docker takes the first address that it may assign. */
function gatewayOf(config: unknown): string {
  return (
    textOf(at(config, 'gateway')) || textOf(at(config, 'ip_range') ?? at(config, 'subnet')).replace(/\.0\/\d+$/, '.1')
  )
}

function checkSubnets({ name, fields, findings }: Service, networks: Fields): void {
  for (const [network, how] of Object.entries(fieldsOf(fields['networks']))) {
    const ip = textOf(at(how, 'ipv4_address'))
    const subnets = listOf(at(networks[network], 'ipam.config'))
      .map((config) => textOf(at(config, 'subnet')).split('/'))
      .filter(([first]) => !first!.includes(':'))
    if (
      isIP(ip) !== 4 ||
      at(networks[network], 'external') ||
      subnets.some(([first, bits]) => isIP(first!) !== 4 || !(Number(bits) <= 32))
    )
      continue
    const allowed = new BlockList()
    for (const [first, bits] of subnets) allowed.addSubnet(first!, Number(bits))
    if (!allowed.check(ip)) findings.add('outside-subnet', [name], ip)
    if (listOf(at(networks[network], 'ipam.config')).some((config) => gatewayOf(config) === ip))
      findings.add('same-address', [name, `networks.${network}.gateway`], ip)
  }
}
