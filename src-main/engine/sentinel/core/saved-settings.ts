import type { Bytes } from '../../../shared/bytes.ts'
import { quoted } from '../../../shared/quoting/quoted.ts'
import { announcedHost, isSameAddress } from './address.ts'
import { currentAddress, type Primary } from './instance.ts'
import type { SentinelState } from './state.ts'

/** A setting for the configuration file, with at most one line. A setting with several lines comes several times. */
export interface SavedSetting {
  /** `sentinel` and the name of the option. */
  readonly name: Bytes
  /** Without `isForced`, a line only replaces one that the file already has. */
  readonly lines: readonly { readonly line: Bytes; readonly isForced: boolean }[]
}

/** Options of a primary. Their lines are removed from the file if no primary needs them any more. */
const PRIMARY_OPTIONS = [
  'monitor',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
  'notification-script',
  'client-reconfig-script',
  'auth-pass',
  'auth-user',
  'config-epoch',
  'leader-epoch',
  'known-replica',
  'known-sentinel',
  'rename-command',
  'master-reboot-down-after-period',
]

/**
 * The whole state as lines of the configuration file, in the order in which Redis writes them (rewriteConfigSentinelOption). So a sentinel
 * knows after a restart what it knew before, and either program can open the other's file.
 */
export function savedSettings(state: SentinelState): SavedSetting[] {
  const { settings } = state
  return [
    line('myid', state.myId),
    flag('deny-scripts-reconfig', settings.deniesScriptsReconfig, true),
    flag('resolve-hostnames', settings.resolvesHostnames, false),
    flag('announce-hostnames', settings.announcesHostnames, false),
    ...[...state.primaries.values()].flatMap((primary) => ofPrimary(state, primary)),
    line('current-epoch', state.currentEpoch),
    // Redis always quotes this one.
    settings.announceIp === ''
      ? nothing('announce-ip')
      : {
          name: 'sentinel announce-ip',
          lines: [{ line: `sentinel announce-ip ${quoted(settings.announceIp)}`, isForced: true }],
        },
    lineUnless(0, 'announce-port', settings.announcePort),
    lineUnless('', 'sentinel-user', settings.sentinelUser),
    lineUnless('', 'sentinel-pass', settings.sentinelPassword),
    ...PRIMARY_OPTIONS.map(nothing),
  ]
}

function ofPrimary(state: SentinelState, primary: Primary): SavedSetting[] {
  const { name, failoverTimeoutMs, parallelSyncs } = primary
  const { settings, periods } = state
  const address = currentAddress(primary)
  return [
    line('monitor', name, announcedHost(settings, address), address.port, primary.quorum),
    lineUnless(periods.defaultDownAfter, 'down-after-milliseconds', primary.downAfterMs, name),
    lineUnless(periods.defaultFailoverTimeout, 'failover-timeout', failoverTimeoutMs, name),
    lineUnless(1, 'parallel-syncs', parallelSyncs, name),
    lineUnless('', 'notification-script', primary.notificationScript, name),
    lineUnless('', 'client-reconfig-script', primary.clientReconfigScript, name),
    lineUnless('', 'auth-pass', primary.authPassword, name),
    lineUnless('', 'auth-user', primary.authUser, name),
    lineUnless(0, 'master-reboot-down-after-period', primary.rebootDownAfterMs, name),
    line('config-epoch', name, primary.configEpoch),
    line('leader-epoch', name, primary.leaderEpoch),
    ...knownInstances(state, primary),
    ...[...primary.renamedCommands.values()].map(({ from, to }) => line('rename-command', name, from, to)),
  ]
}

function knownInstances({ settings }: SentinelState, primary: Primary): SavedSetting[] {
  const current = currentAddress(primary)
  const replicas = [...primary.replicas.values()].map((replica) => {
    // The promoted replica is written as the primary, so the old primary takes its place as a replica.
    const address = isSameAddress(replica.address, current) ? primary.address : replica.address
    return line('known-replica', primary.name, announcedHost(settings, address), address.port)
  })
  const sentinels = [...primary.sentinels.values()].map(({ address, runId }) => {
    return line('known-sentinel', primary.name, announcedHost(settings, address), address.port, runId)
  })
  return [...replicas, ...sentinels]
}

function line(option: Bytes, ...words: readonly (Bytes | number | bigint)[]): SavedSetting {
  return {
    name: `sentinel ${option}`,
    lines: [{ line: ['sentinel', option, ...words.map(asWord)].join(' '), isForced: true }],
  }
}

/** A line for a value that is not the default. `before` stands between the option and the value. */
function lineUnless<T extends Bytes | number>(
  defaultValue: T,
  option: Bytes,
  value: T,
  ...before: readonly Bytes[]
): SavedSetting {
  return value === defaultValue ? nothing(option) : line(option, ...before, value)
}

function flag(option: Bytes, value: boolean, defaultValue: boolean): SavedSetting {
  return {
    name: `sentinel ${option}`,
    lines: [{ line: `sentinel ${option} ${value ? 'yes' : 'no'}`, isForced: value !== defaultValue }],
  }
}

function nothing(option: Bytes): SavedSetting {
  return { name: `sentinel ${option}`, lines: [] }
}

/** Quotes what would otherwise be read as several words, or as the end of the line. */
function asWord(value: Bytes | number | bigint): Bytes {
  const text = String(value)
  return /^[!-~\x80-\xff]+$/.test(text) && !/["'\\]/.test(text) ? text : quoted(text)
}
