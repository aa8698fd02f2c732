import { posix } from 'node:path'
import { asciiLower } from '../../../shared/ascii.ts'
import type { Deployment, Place } from '../deployment.ts'
import { FileTree, isWithin, type Mount, Store } from '../file-tree.ts'
import { Findings } from '../findings.ts'
import { type Image, imageNamed, soundsLikeServer } from '../images.ts'
import type { Machine } from '../machine.ts'
import { hostPath, OPENED, shownPath } from '../opened-files.ts'
import { isUnknown, unknown } from '../unknown.ts'
import {
  at,
  environmentOf,
  type Fields,
  fieldsOf,
  listOf,
  publicationsOf,
  textOf,
  variablesOf,
  volumeOf,
  wordsOf,
} from './compose-values.ts'
import { followContainer, MAKES_CLUSTER, STARTS_SERVER } from './container.ts'
import { builtImage, DOCKERFILE } from './dockerfile.ts'
import type { RestartPolicy } from './second-start.ts'

const PUBLIC_EXAMPLE = /^(k8s\.gcr\.io|registry\.k8s\.io|gcr\.io\/google[_-]\w+)\//

/** A service of a compose file, or a `docker run` in the same terms. */
export interface Service {
  readonly name: string
  readonly fields: Fields
  /** From which its relative paths count. */
  readonly folder: string
  /** The variables of the user's shell and of `.env`. */
  readonly variables: ReadonlyMap<string, string>
  /** Whether the user may give it variables that no file names. */
  readonly hasOtherVariables?: boolean
  /** Whether the user may give it mounts that no file names. */
  readonly hasOtherMounts?: boolean
  /** What was found while it was read. It counts if the service is about Redis. */
  readonly findings: Findings
}

/** The containers and volumes of one Docker. */
export class Docker {
  readonly deployment: Deployment
  readonly #machineIp: string | undefined
  readonly #machines = new Map<string, Machine>()
  readonly #places = new Map<string, Place>()
  readonly #volumes = new Map<string, Store>()

  /** @param machineIp where the files are for several machines, the address of this one */
  constructor(deployment: Deployment, machineIp?: string) {
    this.#machineIp = machineIp
    this.deployment = deployment
  }

  /** The container with this name, also as Compose or Kubernetes number it. */
  machine(name: string): Machine | undefined {
    return (
      this.#machines.get(name) ??
      [...this.#machines].find(([own]) =>
        name
          .replace(/[-_]\d+$/, '')
          .replace(/^.*\//, '')
          .endsWith(own),
      )?.[1]
    )
  }

  remember(name: string, machine: Machine): void {
    this.#machines.set(name, machine)
  }

  /** What a volume holds from earlier is not known, but a first start finds no state in it. */
  volume(name: string): Store {
    if (!this.#volumes.has(name))
      this.#volumes.set(name, new Store(name, (path) => /(nodes[^/]*\.conf|\.(rdb|aof|pid))$|\/\.[^/]*$/.test(path)))
    return this.#volumes.get(name)!
  }

  /** Gives a service its network. All have theirs before the first starts, for they look each other up. */
  place({ name, fields, findings }: Service): Place {
    const mode = textOf(fields['network_mode'])
    const shared = mode === 'host' ? this.deployment.host : this.#places.get(mode.replace(/^(service|container):/, ''))
    if (shared === undefined && mode.includes(':')) findings.add('unread-part', [name], `network_mode: ${mode}`)
    const place = this.#places.get(name) ?? shared ?? this.#ownPlace(name, fields, findings)
    for (const each of [name, textOf(fields['container_name'])]) this.#places.set(each || name, place)
    return place
  }

  /** @param others the other services, of which one may build this one's image */
  start(service: Service, others: readonly Service[] = []): void {
    const { name, fields, findings } = service
    const { image, dockerfile } = this.#imageOf(service, others)
    const entrypoint = wordsOf(fields['entrypoint'])
    const words = [
      ...(entrypoint ?? image.entrypoint),
      ...(wordsOf(fields['command']) ?? (entrypoint === undefined ? image.command : [])),
    ]
    const environmentFiles = [fields['env_file'] ?? []]
      .flat()
      .map((entry) =>
        this.deployment.opened.files.get(hostPath(service.folder, textOf(entry) || textOf(at(entry, 'path')))),
      )
    const mounts = this.#mountsOf(service)
    const test = at(fields, 'healthcheck.test')
    const machine = followContainer(this.deployment, {
      name,
      image,
      words,
      mounts,
      findings,
      place: this.place(service),
      hostname: textOf(fields['hostname']) || name,
      keepsHostname: textOf(fields['hostname']) !== '' || fields['network_mode'] === 'host',
      environment: new Map([
        ...environmentFiles.flatMap((file) => [...variablesOf(file?.text ?? '')]),
        ...environmentOf(fields['environment'], service.variables),
      ]),
      hasOtherVariables: service.hasOtherVariables === true || environmentFiles.includes(undefined),
      folder: textOf(fields['working_dir']) || undefined,
      isInteractive: fields['stdin_open'] === true,
      hasOtherMounts: service.hasOtherMounts,
      hasInit: fields['init'] === true,
      restartPolicy: restartPolicyOf(fields),
      memoryLimitBytes: sizeBytesOf(at(fields, 'deploy.resources.limits.memory') ?? fields['mem_limit']),
      readOnlyField: fields['read_only'] === true ? 'read_only' : undefined,
      probes: [
        {
          field: 'healthcheck',
          words:
            typeof test === 'string'
              ? ['sh', '-c', test]
              : listOf(test)
                  .map(textOf)
                  .flatMap((word) => (word === 'CMD-SHELL' ? ['sh', '-c'] : word === 'CMD' ? [] : word)),
        },
      ],
      isSuspect:
        findings.has('missing-file') ||
        [words.join(' '), dockerfile].some((text) => STARTS_SERVER.test(text) || MAKES_CLUSTER.test(text)) ||
        mounts.some(
          ({ source }) =>
            /(redis|valkey|sentinel)[^/]*\.conf$/.test(source) &&
            image.family === 'other' &&
            !/proxy|nginx/.test(image.name),
        ),
    })
    for (const each of [name, textOf(fields['container_name'])]) this.remember(each || name, machine)
  }

  #ownPlace(name: string, fields: Fields, findings: Findings): Place {
    const listed = listOf(fields['networks']).map((network) => [textOf(network), undefined] as const)
    const mapped = Object.entries(fieldsOf(fields['networks'])).map(
      ([network, how]) => [network, textOf(at(how, 'ipv4_address')) || undefined] as const,
    )
    const networks =
      listed.length + mapped.length === 0 && fields['network_mode'] !== 'none'
        ? [['default', undefined] as const]
        : [...listed, ...mapped]
    const aliases = Object.values(fieldsOf(fields['networks'])).flatMap((how) => listOf(at(how, 'aliases')))
    const ports = listOf(fields['ports']).map((entry) => ({ entry, published: publicationsOf(entry) }))
    for (const { entry } of ports.filter(({ published }) => published === undefined))
      findings.addUnknown(name, 'ports', JSON.stringify(entry))
    return this.deployment.addPlace('container', name, {
      machineIp: this.#machineIp,
      networks: new Map(
        networks.map(([network, ip]) => [
          this.#machineIp === undefined ? network : `${this.#machineIp}/${network}`,
          ip,
        ]),
      ),
      names: [
        name,
        ...[fields['container_name'], fields['hostname'], ...aliases].map(textOf).filter((each) => each !== ''),
      ],
      published: ports.flatMap(({ published }) => published ?? []),
      profiles: listOf(fields['profiles']).join(),
      copyOf: at(fields, 'deploy.replicas') === undefined ? undefined : textOf(fields['x-service']),
      hasUnknownPorts: ports.some(({ published }) => published === undefined),
      extraHosts: [
        ...listOf(fields['extra_hosts']).map((entry) => textOf(entry).split(/[:=]/)[0]!),
        ...Object.keys(fieldsOf(fields['extra_hosts'])),
      ],
    })
  }

  #mountsOf({ name, fields, folder }: Service): Mount[] {
    const volumes = [
      ...listOf(fields['volumes']),
      ...[fields['tmpfs'] ?? []].flat().map((path) => ({ type: 'tmpfs', target: textOf(path).split(':')[0] })),
    ].map((entry) => ({ ...volumeOf(entry), isPersistent: at(entry, 'type') !== 'tmpfs' }))
    return volumes
      .filter(({ target }) => target !== '')
      .map(({ source, target, isReadOnly, isPersistent }) => {
        // After `down`, the next `up` gets a new volume in place of one without a name.
        const mount = { target: posix.resolve('/', target), isReadOnly, isPersistent: isPersistent && source !== '' }
        if (/[/\\]|^[.~]/.test(source) || isUnknown(source))
          return { ...mount, store: this.deployment.opened, source: hostPath(folder, source) }
        return { ...mount, store: this.volume(source || `${name}:${target}`), source: '/' }
      })
  }

  #imageOf(service: Service, others: readonly Service[]): { readonly image: Image; readonly dockerfile: string } {
    const { name, findings } = service
    const imageName = textOf(service.fields['image'])
    const builder = [service, ...others].find(
      ({ fields }) =>
        fields['build'] !== undefined &&
        textOf(fields['image']) === imageName &&
        (imageName !== '' || fields === service.fields),
    )
    // Where Compose builds the Dockerfile for one service, an image of another name comes from elsewhere.
    const built = others.filter(({ fields }) => fields['build'] !== undefined).map(dockerfilePathOf)
    if (builder === undefined && serverDockerfiles(this.deployment).some(({ path }) => built.includes(path)))
      return { image: imageNamed(imageName || unknown('image')), dockerfile: '' }
    if (builder === undefined)
      return imageOrLocalBuild(
        this.deployment,
        name,
        imageName,
        findings,
        service.fields['entrypoint'] === undefined && service.fields['command'] === undefined,
      )
    const build = builder.fields['build']
    const [context, path] = [contextOf(builder), dockerfilePathOf(builder)]
    const files = new FileTree(this.deployment.opened)
    const file = isWithin(path, OPENED)
      ? (files.read(path) ?? files.read(path.replace(/Dockerfile$/, 'dockerfile')))
      : undefined
    const text = textOf(at(build, 'dockerfile_inline')) || file?.text
    if (file?.origin !== undefined) this.deployment.used.add(file.origin)
    if (text === undefined) {
      findings.add('missing-file', [name], shownPath(path))
      return { image: imageNamed(soundsLikeServer(imageName) ? unknown(imageName) : name), dockerfile: '' }
    }
    return {
      image: builtImage(this.deployment, {
        name,
        text,
        context,
        args: environmentOf(at(build, 'args'), builder.variables),
        target: textOf(at(build, 'target')),
        findings,
      }),
      dockerfile: text,
    }
  }
}

function contextOf({ folder, fields }: Service): string {
  return hostPath(folder, textOf(fields['build']) || textOf(at(fields, 'build.context')))
}

function dockerfilePathOf(service: Service): string {
  return posix.resolve(contextOf(service), textOf(at(service.fields, 'build.dockerfile')) || 'Dockerfile')
}

/** A limited number of tries counts as none. */
function restartPolicyOf(fields: Fields): RestartPolicy {
  const policy = at(fields, 'deploy.restart_policy')
  const condition =
    policy === undefined
      ? textOf(fields['restart'])
      : at(policy, 'max_attempts') === undefined
        ? textOf(at(policy, 'condition'))
        : ''
  return /^(always|unless-stopped|any)$/.test(condition) ? 'always' : condition === 'on-failure' ? condition : 'never'
}

/** A size as Docker reads it. NaN for 0, which is no limit. */
function sizeBytesOf(size: unknown): number {
  const [, number, unit = ''] = /^([\d.]+) ?([kmgt]?)i?b?$/.exec(asciiLower(textOf(size))) ?? []
  return Number(number) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit) || NaN
}

/** The Dockerfiles that are about a server. */
export function serverDockerfiles({ opened }: Deployment): { readonly path: string; readonly text: string }[] {
  const isOfServer = (text: string): boolean =>
    /^[ \t]*FROM .*(redis|valkey)/im.test(text) ||
    STARTS_SERVER.test(text) ||
    /(redis|valkey)-[\d$].*\.tar|download\.redis|redis\/archive/.test(text)
  const runsServerScript = (path: string, text: string): boolean =>
    (text.match(/[\w.-]{1,80}\.sh\b/g) ?? []).some((script) =>
      STARTS_SERVER.test(opened.files.get(posix.join(posix.dirname(path), script))?.text ?? ''),
    )
  return [...opened.files]
    .filter(([path, { text }]) => DOCKERFILE.test(path) && (isOfServer(text) || runsServerScript(path, text)))
    .map(([path, { text }]) => ({ path, text }))
}

/** Those whose paths have all words of the image's name that any of them has. Of several, those whose own file names have its last word. */
function namedAfter<File extends { readonly path: string }>(imageName: string, dockerfiles: readonly File[]): File[] {
  const partsOf = (text: string): string[] => asciiLower(text).split(/[^a-z\d]+/)
  const words = partsOf(imageName.replace(/^.*\/|[:@].*/g, '')).filter(
    (word) =>
      word !== 'redis' && word !== 'valkey' && dockerfiles.some(({ path }) => partsOf(shownPath(path)).includes(word)),
  )
  const matching = dockerfiles.filter(
    ({ path }) => words.length > 0 && words.every((word) => partsOf(shownPath(path)).includes(word)),
  )
  return matching.length === 1
    ? matching
    : matching.filter(({ path }) => partsOf(posix.basename(path)).includes(words.at(-1)!))
}

/** An image that no registry is known to have is taken for that of the only Dockerfile of a server, or the only one named after it, if its start depends on the image. */
export function imageOrLocalBuild(
  deployment: Deployment,
  name: string,
  imageName: string,
  findings: Findings,
  dependsOnImage: boolean,
): { readonly image: Image; readonly dockerfile: string } {
  const image = imageNamed(imageName || unknown('image'))
  const all =
    image.family === 'other' &&
    !PUBLIC_EXAMPLE.test(imageName) &&
    ([imageName, posix.basename(imageName)].some(soundsLikeServer) || (/cluster/.test(imageName) && !dependsOnImage))
      ? serverDockerfiles(deployment)
      : []
  const dockerfiles = all.length === 1 ? all : namedAfter(imageName, all)
  if (dockerfiles.length !== 1) return { image, dockerfile: '' }
  const { path, text } = dockerfiles[0]!
  deployment.used.add(shownPath(path))
  findings.add('taken-dockerfile', [name], `${imageName} → ${shownPath(path)}`)
  return {
    image: builtImage(deployment, { name, text, context: posix.dirname(path), args: new Map(), target: '', findings }),
    dockerfile: text,
  }
}

export function newService(
  name: string,
  fields: Fields,
  folder: string,
  variables: ReadonlyMap<string, string> = new Map(),
): Service {
  return { name, fields, folder, variables, findings: new Findings() }
}
