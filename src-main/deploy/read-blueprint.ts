import { greatest } from '../shared/extremes.ts'
import { SLOT_COUNT } from '../shared/key-slot.ts'
import { replyBytes, type RespValue } from '../resp/reply-value.ts'
import { type ClusterNodeLine, parseClusterNodes } from '../client/replies/nodes.ts'
import { countSlots } from '../shared/slots.ts'
import { infoFields } from '../client/replies/info.ts'
import { ConnectFailure, failureOfReply } from '../client/connect-failure.ts'
import { fieldMap } from '../client/commands/key-spec.ts'
import { NodeConnection, type NodeConnectionOptions } from '../client/node-connection.ts'
import type { OperationPlan } from '../trib/plan/operation-plan.ts'
import { type Blueprint, DEFAULT_SETTINGS, DEFAULT_VERSION, DeployRefusal, plannedBlueprint } from './blueprint.ts'
import { carrySettings, SETTING_NAMES } from './carried-settings.ts'
import { deployMessages } from './messages.ts'
import { warnIf } from './warnings.ts'

const ASK_TIMEOUT_MS = 10_000
const ASKED = [...SETTING_NAMES, 'port', 'tls-port', 'tls-auth-clients']
/** The commands that operators usually disable. CONFIG GET does not show rename-command. */
const GUARDED_COMMANDS = [
  'FLUSHALL',
  'FLUSHDB',
  'KEYS',
  'CONFIG',
  'DEBUG',
  'SHUTDOWN',
  'SAVE',
  'BGSAVE',
  'BGREWRITEAOF',
  'MONITOR',
  'EVAL',
  'SCRIPT',
  'MODULE',
  'REPLICAOF',
  'SLAVEOF',
  'MIGRATE',
  'DEL',
  'RENAME',
]
/** These are compiled into the server. */
const BUILT_IN_MODULES = new Set(['lua', 'vectorset'])

/** The shape and settings of a running cluster, as one of its nodes has them. @throws ConnectFailure, DeployRefusal */
export async function readBlueprint(options: NodeConnectionOptions): Promise<Blueprint> {
  const connection = await NodeConnection.open({ ...options, commandTimeoutMs: ASK_TIMEOUT_MS })
  try {
    // A server that wants a login closes the connection at a long command, and may drop the replies before it.
    const [nodes] = await connection.pipeline([['CLUSTER', 'NODES']])
    if (nodes!.type === 'error')
      throw (
        failureOfReply(nodes!.message, options.address) ??
        new ConnectFailure('refused', options.address, nodes!.message)
      )
    const [hello, server, memory, modules, commands, ...replies] = await connection.pipeline([
      ['HELLO'],
      ['INFO', 'server'],
      ['INFO', 'memory'],
      ['INFO', 'modules'],
      ['COMMAND', 'INFO', ...GUARDED_COMMANDS],
      ...ASKED.map((name) => ['CONFIG', 'GET', name]),
    ])
    const config = new Map(ASKED.map((name, at) => [name, replyBytes(fieldMap(replies[at]).get(name))]))
    const info = infoFields(server)
    const program = programOf(server!.type === 'error' ? versionFields(hello) : info)
    const { lines: settings, left } = carrySettings(config, program.server)
    const moduleNames = modulesOf(replyBytes(modules) ?? '')
    const hasTls = options.path?.speaksTls === true || Number(config.get('tls-port')) > 0
    const lines = parseClusterNodes(replyBytes(nodes) ?? '')
    const shards = checkedShards(shardsOf(lines))
    const renamed = GUARDED_COMMANDS.filter(
      (_, at) => commands!.type === 'array' && commands!.items[at]?.type === 'nil',
    )
    const failed = lines.filter(isFailedEmptyPrimary)
    return {
      ...program,
      shards,
      // Hosted servers often don't allow CONFIG.
      settings: settings.length > 0 ? settings : DEFAULT_SETTINGS,
      needsPassword: (options.credentials?.password ?? '') !== '',
      tls: hasTls
        ? { authClients: /^(no|optional)$/.exec(config.get('tls-auth-clients') ?? '')?.[0] ?? 'yes' }
        : undefined,
      ...(await readMemory(options, lines, usedBytesOf(memory))),
      warnings: [
        ...program.warnings,
        ...warnIf(
          [server, memory, modules].some((reply) => reply!.type === 'error'),
          'info-unread',
          `${program.server} ${program.version}`,
        ),
        ...warnIf(settings.length === 0, 'settings-unread'),
        ...warnIf(left.length > 0, 'settings-left', left.join(', ')),
        ...warnIf(renamed.length > 0, 'commands-renamed', renamed.join(', ')),
        ...warnIf(failed.length > 0, 'failed-nodes', failed.map(addressText).join(', ')),
        ...warnIf(moduleNames.length > 0, 'modules', moduleNames.join(', ')),
        ...warnIf(Number(config.get('tls-port')) > 0 && Number(config.get('port')) > 0, 'tls-only'),
      ],
    }
  } finally {
    connection.close()
  }
}

function isFailedEmptyPrimary({ role, slotRanges, flags }: ClusterNodeLine): boolean {
  const hasFailed = flags.has('fail') || flags.has('fail?')
  return role === 'primary' && slotRanges.length === 0 && hasFailed && !flags.has('noaddr')
}

/** @param ownBytes what the node that gave the lines uses */
async function readMemory(
  options: NodeConnectionOptions,
  lines: readonly ClusterNodeLine[],
  ownBytes: number | undefined,
): Promise<Pick<Blueprint, 'usedBytes' | 'unmeasured'>> {
  const others = lines.filter(({ slotRanges, flags }) => slotRanges.length > 0 && !flags.has('myself'))
  const answers = await Promise.allSettled(
    others.map(async ({ address }) => {
      const connection = await NodeConnection.open({ ...options, address, commandTimeoutMs: ASK_TIMEOUT_MS })
      return usedBytesOf((await connection.pipeline([['INFO', 'memory']]).finally(() => connection.close()))[0])
    }),
  )
  const sizes = answers.map((answer) => (answer.status === 'fulfilled' ? answer.value : undefined))
  return {
    usedBytes: greatest([ownBytes, ...sizes].map((bytes) => bytes ?? 0)),
    unmeasured: others.filter((_, at) => sizes[at] === undefined).map(addressText),
  }
}

function usedBytesOf(info: RespValue | undefined): number | undefined {
  const digits = infoFields(info)
    .get('used_memory')
    ?.match(/^\d{1,15}$/)?.[0]
  return digits === undefined ? undefined : Number(digits)
}

/** It goes into the README, so it keeps only the characters of an address. */
function addressText({ address }: ClusterNodeLine): string {
  return `${address.host.replaceAll(/[^\w.:-]/g, '')}:${address.port}`
}

/** The cluster that a saved plan of `trib create` would make. @throws DeployRefusal */
export function blueprintOfPlan({ kind, nodes, steps }: OperationPlan): Blueprint {
  if (kind !== 'create') throw new DeployRefusal(deployMessages.notACreatePlan)
  const shards = steps
    .flatMap((step) => (step.do === 'add-slots' ? [step] : []))
    .map(({ nodeId, ranges }) => ({
      slotRanges: ranges,
      replicaCount: steps.filter(
        (step) =>
          step.do === 'replicate' && step.primaryId === nodeId && nodes.some((node) => node.nodeId === step.nodeId),
      ).length,
    }))
  return { ...plannedBlueprint(1, 0), shards: checkedShards(shards) }
}

function shardsOf(lines: readonly ClusterNodeLine[]): Blueprint['shards'] {
  const primaries = lines
    .filter(({ role, slotRanges }) => role === 'primary' && slotRanges.length > 0)
    .sort((a, b) => a.slotRanges[0]![0] - b.slotRanges[0]![0])
  return primaries.map(({ nodeId, slotRanges }) => ({
    slotRanges,
    replicaCount: lines.filter(({ primaryId, flags }) => primaryId === nodeId && !flags.has('noaddr')).length,
  }))
}

function checkedShards(shards: Blueprint['shards']): Blueprint['shards'] {
  const ranges = shards.flatMap(({ slotRanges }) => slotRanges)
  const isSound =
    ranges.every((range) => Array.isArray(range) && range.every(Number.isInteger)) &&
    ranges.toSorted((a, b) => a[0] - b[0]).every(([first], at, sorted) => first === (sorted[at - 1]?.[1] ?? -1) + 1)
  if (!isSound || countSlots(ranges) !== SLOT_COUNT) throw new DeployRefusal(deployMessages.slotsNotCovered(SLOT_COUNT))
  return shards
}

/** What INFO would say of the version. No ACL rule can deny HELLO. */
function versionFields(hello: RespValue | undefined): Map<string, string> {
  const fields = fieldMap(hello)
  return new Map([[`${replyBytes(fields.get('server'))}_version`, replyBytes(fields.get('version')) ?? '']])
}

function programOf(info: ReadonlyMap<string, string>): Pick<Blueprint, 'server' | 'version' | 'warnings'> {
  const server = info.has('valkey_version') ? 'valkey' : 'redis'
  const version = /^\d{1,3}\.\d{1,3}\.\d{1,3}/.exec(info.get(`${server}_version`) ?? '')?.[0] ?? DEFAULT_VERSION
  const isBefore = (other: string): boolean => version.localeCompare(other, 'en', { numeric: true }) < 0
  // The images of an early 7.2, and of the version that built-in nodes state, lack security fixes.
  const isEarlyPatch =
    info.get('server_name') === 'slotscope' || (server === 'redis' && !isBefore('7.2.0') && isBefore(DEFAULT_VERSION))
  return {
    server,
    version: isEarlyPatch || isBefore('6.2.0') ? DEFAULT_VERSION : version,
    warnings: warnIf(isBefore('6.2.0'), 'old-server', version),
  }
}

function modulesOf(info: string): string[] {
  return [...info.matchAll(/^module:name=([\w.-]{1,60}),/gm)]
    .map(([, name]) => name!)
    .filter((name) => !BUILT_IN_MODULES.has(name))
}
