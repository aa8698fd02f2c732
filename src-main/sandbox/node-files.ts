import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { asciiLower } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import { splitInlineArguments } from '../shared/quoting/inline.ts'
import { textFromBytes } from '../shared/text.ts'
import type { NodeAddress } from '../shared/address.ts'
import type { ConfigFile, Setting } from './modes/mode.ts'

/*
 * The configuration files in the folders of nodes that have some. The nodes rewrite them, too: read them anew each time.
 */

const NAMES = { server: 'redis.conf', sentinel: 'sentinel.conf' } as const
const LOGINS_FILE = 'logins.conf'
/** The `cluster-config-file` of a cluster's nodes, in which each keeps what it knows of the others. */
export const CLUSTER_FILE = 'nodes.conf'
/** Both names that the setting has had. */
const REPLICA_OF = ['replicaof', 'slaveof']

/** The path of the node's configuration file; undefined if it has none. */
export function configFileIn(folder: string): string | undefined {
  return Object.values(NAMES)
    .map((name) => join(folder, name))
    .find((path) => existsSync(path))
}

export function isSentinelFolder(folder: string): boolean {
  return existsSync(join(folder, NAMES.sentinel))
}

export function writeConfigFile(folder: string, kind: ConfigFile['kind'], settings: readonly Setting[]): void {
  writeSettings(join(folder, NAMES[kind]), settings)
}

/** For the passwords of a node whose other settings are on its command line. @returns the file's path */
export function writeLoginsFile(folder: string, settings: readonly Setting[]): string {
  const path = join(folder, LOGINS_FILE)
  writeSettings(path, settings)
  return path
}

function writeSettings(path: string, settings: readonly Setting[]): void {
  const lines = settings.map(([name, value]) => `${name} ${value === '' ? '""' : value}\n`)
  writeFileSync(path, lines.join(''), { encoding: 'latin1', mode: 0o600 })
}

/** The password that the node asks of its clients; undefined if it asks for none. */
export function passwordIn(folder: string): string | undefined {
  const [password = ''] = settingIn(folder, ['requirepass']) ?? []
  return password === '' ? undefined : textFromBytes(password)
}

/** The server from which the node copies when it starts; undefined for a primary. */
export function primaryIn(folder: string): NodeAddress | undefined {
  const [host, port] = settingIn(folder, REPLICA_OF) ?? []
  return host === undefined || asciiLower(host) === 'no' ? undefined : { host, port: Number(port) }
}

/** What a sentinel's file says about the primary of that name. */
export interface Watched {
  readonly primary: NodeAddress
  /** Counts the failovers that ended. */
  readonly epoch: number
  /** Of the last failover for which it voted. It is higher than `epoch` while that failover runs. */
  readonly votedEpoch: number
}

/** Undefined for nodes that are no sentinels, and if the sentinel doesn't watch that name. */
export function watchedIn(folder: string, name: string): Watched | undefined {
  if (!isSentinelFolder(folder)) return undefined
  const valuesOf = (what: string): readonly Bytes[] =>
    linesIn(folder)
      .find(([word, each, of]) => word === 'sentinel' && each === what && of === name)
      ?.slice(3) ?? []
  const [host, port] = valuesOf('monitor')
  const [[epoch = 0], [votedEpoch = 0]] = [valuesOf('config-epoch'), valuesOf('leader-epoch')]
  return host === undefined
    ? undefined
    : { primary: { host, port: Number(port) }, epoch: Number(epoch), votedEpoch: Number(votedEpoch) }
}

/** Makes a sentinel that doesn't run watch another server under that name. */
export function setWatchedIn(folder: string, name: string, { host, port }: NodeAddress): void {
  change(join(folder, NAMES.sentinel), (lines) =>
    lines.flatMap((line) => {
      const [word, what, of, ...values] = splitInlineArguments(line) ?? []
      if (word !== 'sentinel' || of !== name) return line
      if (what === 'monitor') return `sentinel monitor ${name} ${host} ${port} ${values[2]}`
      return /^known-(?:replica|slave)$/.test(what ?? '') && values[1] === String(port) ? [] : line
    }),
  )
}

/** Changes from whom the node copies when it starts next. Everything else in its file stays as it is. */
export function setPrimaryIn(folder: string, primary: NodeAddress | undefined): void {
  change(join(folder, NAMES.server), (lines) => {
    const others = lines.filter((line) => !REPLICA_OF.includes(asciiLower(splitInlineArguments(line)?.[0] ?? '')))
    return primary === undefined ? others : [`slaveof ${primary.host} ${primary.port}`, ...others]
  })
}

/** Writes a file anew, as a whole. */
function change(path: string, edit: (lines: readonly Bytes[]) => readonly Bytes[]): void {
  writeFileSync(`${path}.new`, edit(readFileSync(path, 'latin1').split('\n')).join('\n'), {
    encoding: 'latin1',
    mode: 0o600,
  })
  renameSync(`${path}.new`, path)
}

/** The words after the setting's name, in its last line. */
function settingIn(folder: string, names: readonly string[]): readonly Bytes[] | undefined {
  return linesIn(folder)
    .findLast(([name = '']) => names.includes(asciiLower(name)))
    ?.slice(1)
}

/** Each line of the node's configuration file as words; none if it has no file. */
function linesIn(folder: string): readonly (readonly Bytes[])[] {
  const path = configFileIn(folder)
  return path === undefined
    ? []
    : readFileSync(path, 'latin1')
        .split('\n')
        .map((line) => splitInlineArguments(line) ?? [])
}
