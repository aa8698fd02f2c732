import { allDirectives } from '../engine/check-config.ts'
import type { Directive } from '../engine/config/directive.ts'
import { anyOf } from '../shared/text-patterns.ts'
import type { Blueprint } from './blueprint.ts'

/** Written even where they have their defaults, because those who deploy look for them, or because Redis 6.2 has another default. */
const ALWAYS = [
  'cluster-node-timeout',
  'cluster-require-full-coverage',
  'cluster-migration-barrier',
  'appendonly',
  'appendfsync',
  'save',
  'maxmemory',
  'maxmemory-policy',
  'min-replicas-to-write',
  'min-replicas-max-lag',
  'notify-keyspace-events',
  'acl-pubsub-default',
]
/** The table has the defaults of Redis, and Valkey has others for these. */
const OTHER_IN_VALKEY = /^(lazyfree-|replica-lazy-flush$|repl-backlog-size$)/
/** Addresses, files, logins, logs and the start of syncs are the export's own. */
const OWN = anyOf(
  /^tls-(cluster|replication|auth-clients)$|port$|announce-(ip|hostname|human-nodename)$|^bind|^unixsocket/,
  /(?<!dh-params-)file(name)?$|dir(name)?$|^syslog-|-from-log$|^repl-diskless-sync/,
  /^(protected-mode|cluster-enabled|replicaof|daemonize|supervised|databases|always-show-logo|rdb-del-sync-files)$/,
)
/** These suit one node, machine or build, or would keep the export's scripts from failing over. */
const LEFT = anyOf(
  /^io-threads|cpulist$|^oom-score|^enable-|^shutdown-on|^tls-dh-params-file$/,
  /^(max-new-|locale-collate$|cluster-compatibility-sample-ratio$|replica-full-sync-buffer-limit$)/,
  /^(activedefrag|socket-mark-id|ignore-warnings|replica-priority|replica-announced|replica-serve-stale-data|cluster-replica-no-failover|cluster-preferred-endpoint-type)$/,
)
/** Lines that would defeat the export's guards. */
const UNSAFE_LINES = new Set([
  // A replica that has restarted stands for election however old its keys are, and its primary then copies it.
  'cluster-replica-validity-factor 0',
  // create-cluster.sh can't see a replica that waits with the only keys.
  'acllog-max-len 0',
  // A former primary whose successor has gained a slot deletes its keys when it returns.
  'cluster-allow-replica-migration no',
  // A replica empties itself before it has the new keys, and may be elected so.
  'repl-diskless-load flushdb',
  'repl-diskless-load flush-before-load',
])
/** A server's words go into files that others run. These can't be more than one line. */
const PLAIN_VALUE = /^[\w .%$:!+@=-]{0,200}$/
/** Before 7.0, each line of these takes one group of words. */
const GROUPS: Readonly<Record<string, RegExp>> = {
  save: /\d+ \d+/g,
  'client-output-buffer-limit': /[a-z]+ \d+ \d+ \d+/g,
}

type Setting = Pick<Directive, 'name' | 'alias' | 'defaultValue' | 'multi'>

const SETTINGS: readonly Setting[] = [
  ...ALWAYS.map((name) => allDirectives.find((directive) => directive.name === name)!),
  { name: 'cluster-databases', defaultValue: '1' },
  ...allDirectives.filter(
    ({ name, sensitive, hidden }) => !ALWAYS.includes(name) && !OWN.test(name) && !sensitive && !hidden,
  ),
]

/** What to ask the source for. Redis 6.2 knows some settings only by their older names. */
export const SETTING_NAMES: readonly string[] = SETTINGS.flatMap(namesOf)

/** The lines that give an export the source's settings, and the names of those that it does not get. */
export function carrySettings(
  values: ReadonlyMap<string, string | undefined>,
  server: Blueprint['server'],
): { lines: string[]; left: string[] } {
  const lines: string[] = []
  const left: string[] = []
  for (const setting of SETTINGS) {
    const name = namesOf(setting).find((each) => values.get(each) !== undefined)
    if (name === undefined) continue
    const value = values.get(name)!
    if (
      value === (setting.defaultValue ?? '') &&
      !ALWAYS.includes(setting.name) &&
      !(server === 'valkey' && OTHER_IN_VALKEY.test(name))
    )
      continue
    if (LEFT.test(setting.name) || UNSAFE_LINES.has(`${setting.name} ${value}`) || !PLAIN_VALUE.test(value))
      left.push(name)
    else lines.push(...wordsOf(setting, value).map((words) => `${name} ${words}`))
  }
  return { lines, left }
}

function namesOf({ name, alias }: Setting): string[] {
  return alias === undefined ? [name] : [name, alias]
}

function wordsOf({ name, multi }: Setting, value: string): string[] {
  if (value === '') return ['""']
  const group = GROUPS[name]
  if (group !== undefined) return value.match(group) ?? []
  return [multi || /^[\w-]+$/.test(value) ? value : `"${value}"`]
}
