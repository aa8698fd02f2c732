import { posix } from 'node:path'
import type { Machine, Programs } from '../machine.ts'
import { serverPrograms } from '../programs/programs.ts'
import type { Call, Status } from '../shell/call.ts'
import { print, printUnknown } from '../shell/text-tools.ts'
import { isUnknown } from '../unknown.ts'
import { COMPOSE_SERVICE, DOCKER_RUN_OPTION, otherFields } from './known-fields.ts'
import { type Docker, newService } from './services.ts'

/* What the user's scripts do with docker and kubectl. */

const WITHOUT_VALUE =
  /^(-[ditTPq]+|--(detach|rm|interactive|tty|stdin|privileged|init|read-only|no-deps|publish-all|no-TTY|quiet))$/
const LONG_NAMES: Readonly<Record<string, string>> = {
  '-p': '--publish',
  '-v': '--volume',
  '-e': '--env',
  '-w': '--workdir',
  '-h': '--hostname',
  '-u': '--user',
  '-l': '--label',
  '-m': '--memory',
  '--net': '--network',
}

/** The options before the first operand, and the words from there on. */
function leadingOptions(args: readonly string[]): {
  readonly values: (name: string) => string[]
  readonly names: string[]
  readonly rest: string[]
} {
  const options: (readonly [string, string])[] = []
  const rest = [...args]
  while (/^-./.test(rest[0] ?? '') && rest[0] !== '--') {
    const [, name = '', value] = /^([^=]*)(?:=([^]*))?$/.exec(rest.shift()!) ?? []
    options.push([LONG_NAMES[name] ?? name, value ?? (WITHOUT_VALUE.test(name) ? '' : (rest.shift() ?? ''))])
  }
  return {
    values: (wanted) => options.filter(([name]) => name === wanted).map(([, value]) => value),
    names: options.map(([name]) => name),
    rest,
  }
}

/** The programs of the user's own machine. */
export function hostPrograms(docker: Docker): Programs {
  return (name, machine) =>
    /^(docker|podman)(-compose)?$|^(kubectl|oc)$/.test(name)
      ? (call) => followDocker(docker, machine, call)
      : serverPrograms(name, machine)
}

function followDocker(docker: Docker, machine: Machine, call: Call): Status {
  let words = leadingOptions(call.args).rest
  const isCompose = call.program.endsWith('compose') || words[0] === 'compose'
  if (words[0] === 'compose' || words[0] === 'container') words = leadingOptions(words.slice(1)).rest
  const options = leadingOptions(words.slice(1))
  const { values, rest } = options
  const isDocker = /docker|podman/.test(call.program)
  if (words[0] === 'run' && isDocker && !isCompose) return run(docker, machine, call, options)
  const inner = docker.machine(rest[0] ?? '')
  if (words[0] === 'inspect' && inner !== undefined && call.args.some((arg) => arg.includes('IPAddress')))
    return print(call, `${inner.setup.place.ip}\n`)
  if (words[0] === 'cp') return copyInto(docker, call, rest)
  if (words[0] !== 'exec' && words[0] !== 'run') return printUnknown(call)
  const command = rest.includes('--') && !isDocker ? rest.slice(rest.indexOf('--') + 1) : rest.slice(1)
  if (command.length === 0) return undefined
  const host =
    inner ??
    docker.deployment.servers
      .map(({ startedBy }) => docker.machine(startedBy ?? ''))
      .find((each) => each !== undefined && isUnknown(rest[0] ?? '')) ??
    machine
  const before = docker.deployment.creations.length + docker.deployment.roleCommands.length
  const status = host.follow([...(values('--env').length === 0 ? [] : ['env', ...values('--env')]), ...command], call)
  machine.isInvolved ||= docker.deployment.creations.length + docker.deployment.roleCommands.length > before
  if (machine.isInvolved && host !== machine) host.report()
  return status
}

function copyInto(docker: Docker, { files, scope }: Call, [source = '', target = '']: readonly string[]): Status {
  const [name = '', path] = target.split(':')
  const inner = docker.machine(name)?.files
  if (inner !== undefined && path !== undefined)
    inner.copy(
      files,
      posix.resolve(scope.folder, source),
      posix.resolve('/', path, inner.hasFolder(posix.resolve('/', path)) ? posix.basename(source) : ''),
    )
  return true
}

function run(
  docker: Docker,
  machine: Machine,
  call: Call,
  { values, names, rest: [image = '', ...command] }: ReturnType<typeof leadingOptions>,
): Status {
  const { deployment } = docker
  const [network = 'bridge'] = values('--network')
  const name = values('--name')[0] ?? `${image.replace(/^.*\/|:.*/g, '')}-${deployment.places.length + 1}`
  if (docker.machine(name)?.setup.name === name) return true
  const mounts = values('--mount').map((mount) => ({
    source: /(?:source|src)=([^,]*)/.exec(mount)?.[1],
    target: /(?:target|dst|destination)=([^,]*)/.exec(mount)?.[1],
  }))
  // Compose puts its project's name before those of its networks.
  const known = deployment.places
    .flatMap(({ networks }) => [...networks.keys()])
    .find((each) => network.endsWith(`_${each}`))
  const fields = {
    image,
    ports: values('--publish'),
    volumes: [...values('--volume'), ...mounts],
    environment: values('--env'),
    env_file: values('--env-file'),
    hostname: values('--hostname')[0],
    extra_hosts: values('--add-host'),
    mem_limit: values('--memory').at(-1),
    restart: values('--restart').at(-1),
    init: values('--init').length > 0,
    working_dir: values('--workdir')[0],
    entrypoint: values('--entrypoint')[0],
    command: command.length === 0 ? undefined : command,
    stdin_open: call.args.some((arg) => /^-[dt]*i[dt]*$|^--interactive$/.test(arg)),
    ...(network === 'host' || network.includes(':')
      ? { network_mode: network }
      : { networks: { [known ?? network]: { ipv4_address: values('--ip')[0], aliases: values('--network-alias') } } }),
  }
  const before = deployment.servers.length + deployment.creations.length
  const service = newService(name, fields, call.scope.folder, call.scope.environment)
  for (const option of names) if (!DOCKER_RUN_OPTION.test(option)) service.findings.add('unread-part', [name], option)
  for (const field of otherFields({ restart: fields.restart, mem_limit: fields.mem_limit }, COMPOSE_SERVICE))
    service.findings.add('unread-part', [name], field)
  // In Docker's own bridge, only links give names.
  if (network === 'bridge') docker.place(service).names.length = 0
  for (const [linked = '', alias = linked] of values('--link').map((link) => link.split(':')))
    docker.machine(linked)?.setup.place.names.push(alias)
  docker.start(service)
  machine.isInvolved ||= deployment.servers.length + deployment.creations.length > before
  return printUnknown(call) ?? true
}
