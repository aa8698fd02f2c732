import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { Primary } from './instance.ts'
import { addPrimary, addReplica, addSentinel, type Refusal, refusalText } from './instances.ts'
import { applyPrimaryChange, type PrimaryOptions, renameCommand } from './primary-changes.ts'
import type { SentinelSettings } from './state.ts'
import type { Step } from './step.ts'

/** What loading needs to know of files. */
export interface ScriptFiles {
  isExecutable(path: Bytes): boolean
}

/** Why a line can't be read, in Redis's words. */
export class SettingError extends Error {
  override readonly name = 'SettingError'
}

/** Read before the primaries, because they depend on these. */
const FIRST = new Set([
  'announce-ip',
  'announce-port',
  'deny-scripts-reconfig',
  'sentinel-user',
  'sentinel-pass',
  'current-epoch',
  'myid',
  'resolve-hostnames',
  'announce-hostnames',
])

/** Where a line belongs in the order of reading: settings for all, then primaries, then what is said of them (queueSentinelConfig). */
export function readingRank(words: readonly Bytes[]): number {
  const option = asciiLower(words[0] ?? '')
  return FIRST.has(option) ? 0 : option === 'monitor' ? 1 : 2
}

/**
 * Takes in one `sentinel` line of the configuration file, given without that word (sentinelHandleConfiguration).
 * @throws SettingError
 */
export function loadSetting(step: Step, words: readonly Bytes[], files: ScriptFiles): void {
  const [written, ...values] = words
  const option = asciiLower(written ?? '')
  const general = GENERAL.get(option)
  const ofPrimary = OF_PRIMARY.get(option)
  if (option === 'monitor' && values.length === 4) monitor(step, values)
  else if (general !== undefined && values.length === 1) general(step, values[0]!)
  else if (option === 'known-sentinel' && values.length === 3)
    return // The old form without an id is of no use.
  else if (ofPrimary !== undefined && values.length === ofPrimary.wordCount + 1)
    ofPrimary.load({ step, files, primary: knownPrimary(step, values[0]!) }, ...values.slice(1))
  else throw new SettingError('Unrecognized sentinel configuration statement.')
}

function monitor(step: Step, [name, host, port, quorum]: readonly Bytes[]): void {
  if (atoi(quorum!) <= 0) throw new SettingError('Quorum must be 1 or greater.')
  checkAdded(addPrimary(step, name!, host!, atoi(port!), atoi(quorum!)), 'primary')
}

function knownPrimary(step: Step, name: Bytes): Primary {
  const primary = step.state.primaries.get(name)
  if (primary === undefined) throw new SettingError('No such master with specified name.')
  return primary
}

function checkAdded(added: object | Refusal, kind: 'primary' | 'replica' | 'sentinel'): void {
  if (typeof added === 'string') throw new SettingError(refusalText(added, kind))
}

const set =
  (name: keyof SentinelSettings) =>
  (step: Step, value: Bytes): void =>
    void Object.assign(step.state.settings, { [name]: value })
const setFlag =
  (name: keyof SentinelSettings, refusal: Bytes) =>
  (step: Step, value: Bytes): void => {
    const flag = asciiLower(value)
    if (flag !== 'yes' && flag !== 'no') throw new SettingError(refusal)
    Object.assign(step.state.settings, { [name]: flag === 'yes' })
  }

/** Lines with one value that concern all primaries. */
const GENERAL: ReadonlyMap<string, (step: Step, value: Bytes) => void> = new Map([
  ['announce-ip', set('announceIp')],
  ['announce-port', (step, value) => void (step.state.settings.announcePort = atoi(value))],
  ['sentinel-user', set('sentinelUser')],
  ['sentinel-pass', set('sentinelPassword')],
  [
    'deny-scripts-reconfig',
    setFlag('deniesScriptsReconfig', 'Please specify yes or no for the deny-scripts-reconfig options.'),
  ],
  ['resolve-hostnames', setFlag('resolvesHostnames', 'Please specify yes or no for the resolve-hostnames option.')],
  ['announce-hostnames', setFlag('announcesHostnames', 'Please specify yes or no for the announce-hostnames option.')],
  ['current-epoch', (step, value) => raiseEpoch(step, epochOf(value))],
  [
    'myid',
    (step, value) => {
      if (value.length !== 40) throw new SettingError('Malformed Sentinel id in myid option.')
      step.state.myId = value
    },
  ],
])

interface PrimaryLine {
  readonly step: Step
  readonly files: ScriptFiles
  readonly primary: Primary
}

interface PrimarySetting {
  /** Words after the primary's name. */
  readonly wordCount: number
  load(line: PrimaryLine, ...words: readonly Bytes[]): void
}

const one = (load: (line: PrimaryLine, value: Bytes) => void): PrimarySetting => ({
  wordCount: 1,
  load: (line, value) => load(line, value!),
})
const change = ({ step, primary }: PrimaryLine, values: PrimaryOptions): void =>
  applyPrimaryChange(step, primary, { option: '', words: [], isSecret: false, values })
const time = (name: keyof PrimaryOptions) =>
  one((line, value) => {
    if (atoi(value) <= 0) throw new SettingError('negative or zero time parameter.')
    change(line, { [name]: atoi(value) })
  })
const script = (name: 'notificationScript' | 'clientReconfigScript', title: string) =>
  one((line, path) => {
    if (!line.files.isExecutable(path)) throw new SettingError(`${title} seems non existing or non executable.`)
    change(line, { [name]: path })
  })
const knownReplica: PrimarySetting = {
  wordCount: 2,
  load: ({ step, primary }, host, port) => checkAdded(addReplica(step, primary, host!, atoi(port!)), 'replica'),
}

/** Lines that name a primary. */
const OF_PRIMARY: ReadonlyMap<string, PrimarySetting> = new Map<string, PrimarySetting>([
  ['down-after-milliseconds', time('downAfterMs')],
  ['failover-timeout', time('failoverTimeoutMs')],
  ['parallel-syncs', one((line, value) => change(line, { parallelSyncs: atoi(value) }))],
  ['notification-script', script('notificationScript', 'Notification script')],
  ['client-reconfig-script', script('clientReconfigScript', 'Client reconfiguration script')],
  ['auth-pass', one((line, value) => change(line, { authPassword: value }))],
  ['auth-user', one((line, value) => change(line, { authUser: value }))],
  [
    'master-reboot-down-after-period',
    one((line, value) => {
      if (atoi(value) < 0) throw new SettingError('negative time parameter.')
      change(line, { rebootDownAfterMs: atoi(value) })
    }),
  ],
  [
    'config-epoch',
    one(({ step, primary }, value) => {
      primary.configEpoch = epochOf(value)
      raiseEpoch(step, primary.configEpoch)
    }),
  ],
  ['leader-epoch', one(({ primary }, value) => void (primary.leaderEpoch = epochOf(value)))],
  ['known-replica', knownReplica],
  ['known-slave', knownReplica],
  [
    'known-sentinel',
    {
      wordCount: 3,
      load: ({ step, primary }, host, port, runId) =>
        checkAdded(addSentinel(step, primary, runId!, host!, atoi(port!)), 'sentinel'),
    },
  ],
  [
    'rename-command',
    {
      wordCount: 2,
      load: ({ primary }, from, to) => {
        if (primary.renamedCommands.has(asciiLower(from!)))
          throw new SettingError('Same command renamed multiple times with rename-command.')
        renameCommand(primary, from!, to!)
      },
    },
  ],
])

function raiseEpoch({ state }: Step, epoch: bigint): void {
  if (epoch > state.currentEpoch) state.currentEpoch = epoch
}

/** As in C: the number that a text begins with, or 0. */
function atoi(text: Bytes): number {
  return Number(/^[ \t]*[-+]?\d+/.exec(text)?.[0] ?? 0)
}

function epochOf(text: Bytes): bigint {
  return BigInt(/^\d{1,20}/.exec(text)?.[0] ?? 0)
}
