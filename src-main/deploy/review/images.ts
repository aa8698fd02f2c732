import { asciiLower } from '../../shared/ascii.ts'
import { Store } from './file-tree.ts'
import { type ServerVersion, versionOfTag } from './settings/versions.ts'

/** What a container gets from its image. */
export interface Image {
  /** As it was written; for a built image, its base. */
  readonly name: string
  /** `system` is a Linux without a server, `other` an image about which nothing is known. */
  readonly family:
    'official' | 'bitnami' | 'bitnami-cluster' | 'bitnami-sentinel' | 'stack' | 'grokzen' | 'system' | 'other'
  readonly version: ServerVersion | undefined
  readonly hasModules: boolean
  readonly entrypoint: readonly string[]
  readonly command: readonly string[]
  readonly environment: ReadonlyMap<string, string>
  readonly folder: string
  readonly files: Store
}

const FAMILIES: readonly (readonly [Image['family'], RegExp])[] = [
  ['bitnami-cluster', /(^|\/)bitnami\w*\/(redis|valkey)-cluster$/],
  ['bitnami-sentinel', /(^|\/)bitnami\w*\/(redis|valkey)-sentinel$/],
  ['bitnami', /(^|\/)bitnami\w*\/(redis|valkey)$/],
  ['stack', /(^|\/)redis\/redis-stack(-server)?$/],
  ['grokzen', /(^|\/)grokzen\/redis-cluster$/],
  // The examples of Kubernetes have an image of their own with this name.
  ['other', /^(k8s\.gcr\.io|registry\.k8s\.io)\//],
  // Also from a mirror, whose host name has a dot or a port.
  [
    'official',
    /^([^/]*[.:][^/]*\/|(.*\/)?(library|amd64|arm\w+)\/)?redis$|(^|\/)valkey\/valkey(-bundle|-extensions)?$/,
  ],
  ['system', /(^|\/)(ubuntu|debian|alpine|busybox|centos|fedora|rockylinux|almalinux|amazonlinux|bash)$/],
]

const COMMANDS: Partial<Record<Image['family'], readonly string[]>> = {
  bitnami: ['/opt/bitnami/scripts/run.sh'],
  'bitnami-cluster': ['/opt/bitnami/scripts/run.sh'],
  'bitnami-sentinel': ['/opt/bitnami/scripts/run.sh'],
  stack: ['/entrypoint.sh'],
  grokzen: ['redis-cluster'],
}
/** Stands for the file that Bitnami's image makes for its sentinel. */
export const BITNAMI_SENTINEL_FILE = '/opt/bitnami/sentinel.conf'
const STANDARD_FOLDERS = [
  '/data',
  '/tmp',
  '/etc',
  '/home',
  '/mnt',
  '/opt',
  '/root',
  '/run',
  '/srv',
  '/dev',
  '/usr/local/bin',
  '/usr/local/etc',
  '/usr/bin',
  '/var/lib',
  '/var/log',
  '/var/run',
  '/var/tmp',
]
/** Where the official images have files of their own. */
const SYSTEM_PLACES =
  /^\/(s?bin|lib|proc|sys|dev|run|var\/run|usr\/(s?bin|lib|share|local\/(bin|lib))|etc\/ssl)\/|^\/etc\/(?!.*(redis|valkey|sentinel))[^/]*$/
/** Where no image has any. */
const EMPTY_PLACES = /^\/(tmp|data|opt\/bitnami\/[\w-]+\/mounted-etc)\/|^\/redis-stack\.conf$/

/** What a tag without a number stands for, in families that do not follow the newest server. */
const LATEST_TAGS: Readonly<Record<string, string>> = { stack: '7.4', grokzen: '7.2' }

/** An image from a registry, by its name. */
export function imageNamed(name: string): Image {
  const [, path = '', tag = ''] = /^(.*?)(?::([^:/@]*))?(?:@.*)?$/.exec(asciiLower(name)) ?? []
  const family = FAMILIES.find(([, pattern]) => pattern.test(path))?.[0] ?? 'other'
  const server = /valkey[^/]*$/.test(path) ? 'valkey' : 'redis'
  const version =
    family === 'other' || family === 'system' || tag.includes('⟦')
      ? undefined
      : versionOfTag(server, /^\d/.test(tag) ? tag : (LATEST_TAGS[family] ?? ''))
  const files = new Store(name, (file) => (family === 'official' ? !SYSTEM_PLACES.test(file) : EMPTY_PLACES.test(file)))
  for (const folder of STANDARD_FOLDERS) files.addFolder(folder)
  return {
    name,
    family,
    version,
    files,
    hasModules:
      family === 'stack' || /bundle|extensions/.test(path) || (server === 'redis' && (version?.number ?? 0) >= 800),
    entrypoint: family === 'official' || family === 'grokzen' ? ['docker-entrypoint.sh'] : [],
    command: family === 'official' ? [`${server}-server`] : (COMMANDS[family] ?? []),
    environment: new Map(),
    folder: family === 'official' ? '/data' : '/',
  }
}

export function isServerImage({ family }: Image): boolean {
  return family !== 'system' && family !== 'other'
}

/** Whether a name suggests a server, and not a tool or an application that uses one. */
export function soundsLikeServer(name: string): boolean {
  return (
    /redis|valkey|keydb|dragonfly|sentinel|kvrocks/i.test(name) &&
    !/insight|commander|exporter|redis[-_]?stat\b|admin|proxy|client|\b(ui|gui|web|app|api|php|nginx|demo)\b|manager|monitor|operator|bench|backup|dashboard/i.test(
      name.replaceAll('_', '-'),
    )
  )
}
