import type { ExportWarning, ExportWarningCode } from './export-data.ts'

const TEXTS: Readonly<Record<ExportWarningCode, (detail: string) => string>> = {
  'aof-added': () =>
    'The source has no append-only file. The export has one, because a primary that restarts without its keys empties its replicas, too.',
  'no-persistence': () =>
    'Nothing is kept on disk. A shard loses all its keys when its nodes stop together, or when its primary restarts before a replica has taken over.',
  'no-password': () => 'There is no password. Whoever reaches a node can read and change everything.',
  'tls-only': () => 'The source also takes connections without TLS. The export takes only TLS.',
  'info-unread': (program) =>
    `The source does not allow INFO, so its modules and its memory in use were not read. The export is for ${program}: check that this fits the source.`,
  'settings-unread': () => 'The source does not allow CONFIG GET, so the export has default settings.',
  'settings-left': (names) => `The source has changed these settings, and the export keeps their defaults: ${names}.`,
  modules: (names) =>
    `The source has these modules: ${names}. The export has no loadmodule lines, so it has only those that its image loads.`,
  'old-server': (version) =>
    `The scripts need Redis 6.2 or newer. The source has ${version}, so the export does not keep its version.`,
  'maxmemory-added': (size) =>
    `No maxmemory was set. The export sets ${size}, half of a pod's memory; beyond that, maxmemory-policy applies.`,
  'commands-renamed': (names) =>
    `The source has renamed or disabled these commands, and the export allows them: ${names}. Add your rename-command lines, but not for ACL, CLIENT, CLUSTER, CONFIG, INFO or SHUTDOWN, which the scripts need.`,
  'failed-nodes': (addresses) =>
    `These nodes of the source have failed and are in no shard, so the export may have too few replicas: ${addresses}. Export again when they are back.`,
  'memory-unread': (addresses) =>
    `The memory in use could not be read from these primaries, so the pods may be too small: ${addresses}.`,
  'memory-exceeded': (size) =>
    `A primary of the source uses ${size}, which is more than the export's maxmemory. With those keys, it would evict some or refuse writes.`,
  'no-replica': () => 'A shard without a replica is down while its primary restarts.',
  'min-replicas': (count) =>
    `min-replicas-to-write is ${count}, so a shard with no more replicas than that refuses writes while one of its nodes restarts.`,
  'few-primaries': () => 'With fewer than 3 primaries, there is no majority to replace one that fails.',
  'one-machine': () =>
    'All nodes are on one machine, so the cluster does not survive its loss. Give three or more addresses to spread them.',
  'no-majority': (host) =>
    `${host} has half of the primaries or more, so no replica takes over when it fails. Give three or more addresses.`,
  'shared-hosts': () => 'A primary and its replica may run on one host, and then fail together.',
}

/** The warning, as a list of one, if its condition holds. */
export function warnIf(holds: boolean, code: ExportWarningCode, detail = ''): ExportWarning[] {
  return holds ? [{ code, detail, text: TEXTS[code](detail) }] : []
}
