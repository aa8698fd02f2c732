import type { CommandTrace, NodeAddress, Topology, TopologyNode } from '../../../src-main/contract/model.ts'
import { majorityOf } from '../topology/replication/sentinel-look.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import { type Scene, sentinelsIn, serverAt } from './trial-scene.ts'
import type { Step, TrialFacts } from './trial-step.ts'

export type TrialStep = Step<TrialStepId>

export type TrialStepId =
  | 'shrinkBacklog'
  | 'barReplica'
  | 'cutLinks'
  | 'fillBacklog'
  | 'healFull'
  | 'heal'
  | 'restoreBacklog'
  | 'writeToReplica'
  | 'writeToPrimary'
  | 'readCopy'
  | 'refuseStale'
  | 'readRefused'
  | 'serveStale'
  | 'setPassword'
  | 'forgetPassword'
  | 'lockedOut'
  | 'givePassword'
  | 'dropPassword'
  | 'writeSoonGone'
  | 'readExpired'
  | 'countExpired'
  | 'writeOld'
  | 'writeNew'
  | 'readOld'
  | 'readNew'
  | 'hangPrimary'
  | 'awaitDecision'
  | 'awaitReturn'
  | 'stopSentinel'
  | 'hangAlone'
  | 'awaitRecovery'
  | 'startSentinels'

type Steps = readonly TrialStep[]

const KEY = 'slotscope:try'
/** Written on purpose, so that no key is left behind. */
const SHORT_LIFE = 'EX 600'
const SMALL_BACKLOG = 16_384
const PAUSE_BEYOND_MS = 20_000

/** Makes a step that is done when its command was typed, and answered as expected. */
function typed(id: TrialStepId, at: NodeAddress, command: string, expected: RegExp = /./): TrialStep {
  return { id, at, command, isDone: ({ traces }) => traces.some((trace) => isAnswer(trace, at, command, expected)) }
}

/** Whether a trace is the first word of this command, sent to this server, with an answer that matches. */
function isAnswer({ hops, command }: CommandTrace, at: NodeAddress, wanted: string, expected: RegExp): boolean {
  const last = hops.at(-1)
  const [name = '', key = ''] = wanted.toLowerCase().split(' ')
  if (last === undefined || last.node.port !== at.port || !command.toLowerCase().startsWith(`${name} ${key}`.trim()))
    return false
  const { reply } = last
  return expected.test(
    reply.kind === 'reply' ? reply.summary : reply.kind === 'error' ? `${reply.code} ${reply.message}` : '',
  )
}

function isFollowing(node: TopologyNode | undefined): boolean {
  return node?.replication?.link?.state === 'connected'
}

/**
 * Cuts a replica off in a way that heals without knowing any secret: it logs in as nobody, or with a password where none is needed, and
 * its primary then closes all links. The other replicas come back at once.
 */
function cut({ primary, replica, hasPassword }: Scene): Steps {
  const isAway = ({ topology }: TrialFacts): boolean => !isFollowing(serverAt(topology, replica))
  return [
    typed('barReplica', replica, `CONFIG SET ${hasPassword ? 'masteruser' : 'masterauth'} nobody`, /OK/),
    { id: 'cutLinks', at: primary, command: 'CLIENT KILL TYPE replica', isDone: isAway },
  ]
}

function heal({ replica, hasPassword, username }: Scene, id: TrialStepId = 'heal'): TrialStep {
  const value = hasPassword && username !== undefined ? username : '""'
  return {
    id,
    at: replica,
    command: `CONFIG SET ${hasPassword ? 'masteruser' : 'masterauth'} ${value}`,
    isDone: ({ topology }) => isFollowing(serverAt(topology, replica)),
  }
}

export function overflowSteps(scene: Scene): Steps {
  const { primary, replica, backlogBytes } = scene
  const sizeIs =
    (bytes: number) =>
    ({ topology }: TrialFacts): boolean =>
      serverAt(topology, primary)?.replication?.backlog?.sizeBytes === bytes
  return [
    {
      id: 'shrinkBacklog',
      at: primary,
      command: `CONFIG SET repl-backlog-size ${SMALL_BACKLOG}`,
      isDone: sizeIs(SMALL_BACKLOG),
    },
    ...cut(scene),
    {
      id: 'fillBacklog',
      at: primary,
      command: `EVAL "for i = 1, 300 do redis.call('SET', KEYS[1], string.rep('x', 1000), 'EX', 600) end" 1 ${KEY}`,
      isDone: ({ topology }) => serverAt(topology, replica)?.replication?.link?.next?.how === 'full',
    },
    heal(scene, 'healFull'),
    {
      id: 'restoreBacklog',
      at: primary,
      command: `CONFIG SET repl-backlog-size ${backlogBytes}`,
      isDone: sizeIs(backlogBytes),
    },
  ]
}

export function readOnlySteps({ primary, replica }: Scene): Steps {
  return [
    typed('writeToReplica', replica, `SET ${KEY} hello`, /READONLY/),
    typed('writeToPrimary', primary, `SET ${KEY} hello ${SHORT_LIFE}`, /OK/),
    typed('readCopy', replica, `GET ${KEY}`, /hello/),
  ]
}

export function staleSteps(scene: Scene): Steps {
  const { replica } = scene
  return [
    typed('refuseStale', replica, 'CONFIG SET replica-serve-stale-data no', /OK/),
    ...cut(scene),
    typed('readRefused', replica, `GET ${KEY}`, /MASTERDOWN/),
    heal(scene),
    typed('serveStale', replica, 'CONFIG SET replica-serve-stale-data yes', /OK/),
  ]
}

/** If the servers have a password, the replica forgets it. Otherwise the primary gets one that the replica doesn't know. */
export function passwordSteps({ primary, replica, hasPassword }: Scene): Steps {
  const lockedOut: TrialStep = {
    id: 'lockedOut',
    at: primary,
    command: 'CLIENT KILL TYPE replica',
    isDone: ({ topology }) => !isFollowing(serverAt(topology, replica)),
  }
  const given = (value: string): TrialStep => ({
    id: 'givePassword',
    at: replica,
    command: `CONFIG SET masterauth ${value}`,
    isOpenEnded: value === '',
    isDone: ({ topology }) => isFollowing(serverAt(topology, replica)),
  })
  if (hasPassword) return [typed('forgetPassword', replica, 'CONFIG SET masterauth ""', /OK/), lockedOut, given('')]
  return [
    typed('setPassword', primary, 'CONFIG SET requirepass secret', /OK/),
    lockedOut,
    given('secret'),
    typed('dropPassword', primary, 'CONFIG SET requirepass ""', /OK/),
    typed('dropPassword', replica, 'CONFIG SET masterauth ""', /OK/),
  ]
}

export function expiredSteps(scene: Scene): Steps {
  const { primary, replica } = scene
  return [
    typed('writeSoonGone', primary, `SET ${KEY} hello EX 30`, /OK/),
    ...cut(scene),
    typed('readExpired', replica, `GET ${KEY}`, /nil/),
    typed('countExpired', replica, 'DBSIZE'),
    heal(scene),
  ]
}

export function lagSteps(scene: Scene): Steps {
  const { primary, replica } = scene
  return [
    typed('writeOld', primary, `SET ${KEY} old ${SHORT_LIFE}`, /OK/),
    ...cut(scene),
    typed('writeNew', primary, `SET ${KEY} new ${SHORT_LIFE}`, /OK/),
    typed('readOld', replica, `GET ${KEY}`, /old/),
    heal(scene),
    typed('readNew', replica, `GET ${KEY}`, /new/),
  ]
}

export function failoverSteps({ primary, group }: Scene): Steps {
  const pauseMs = (group?.downAfterMs ?? 0) + PAUSE_BEYOND_MS
  return [
    typed('hangPrimary', primary, `CLIENT PAUSE ${pauseMs} ALL`, /OK/),
    {
      id: 'awaitDecision',
      at: undefined,
      command: undefined,
      isDone: ({ topology }) => !isStillPrimary(topology, primary, group?.name),
    },
    {
      id: 'awaitReturn',
      at: undefined,
      command: undefined,
      isDone: ({ topology }) =>
        serverAt(topology, primary)?.role === 'replica' && isFollowing(serverAt(topology, primary)),
    },
  ]
}

/** Stops as many sentinels as it takes that the rest is no majority. */
export function quorumSteps({ primary, group }: Scene): Steps {
  const all = group?.sentinels ?? []
  const stopped = all.slice(0, all.length - majorityOf(all.length) + 1)
  const answering = (topology: Topology): ReadonlySet<string> =>
    new Set(
      sentinelsIn(topology, group?.name)
        .filter(({ opinion }) => opinion !== undefined)
        .map(displayAddress),
    )
  return [
    ...stopped.map((sentinel): TrialStep => ({
      id: 'stopSentinel',
      at: { host: sentinel.host, port: sentinel.port },
      command: 'SHUTDOWN',
      isDone: ({ topology }) => !answering(topology).has(displayAddress(sentinel)),
    })),
    {
      id: 'hangAlone',
      at: primary,
      command: `CLIENT PAUSE ${(group?.downAfterMs ?? 0) + PAUSE_BEYOND_MS / 2} ALL`,
      isDone: ({ topology }) => isSuspected(topology, group?.name),
    },
    {
      id: 'awaitRecovery',
      at: undefined,
      command: undefined,
      isDone: ({ topology }) => !isSuspected(topology, group?.name) && serverAt(topology, primary)?.health === 'ok',
    },
    {
      id: 'startSentinels',
      at: undefined,
      command: undefined,
      stopped,
      isDone: ({ topology }) => stopped.every((sentinel) => answering(topology).has(displayAddress(sentinel))),
    },
  ]
}

function isSuspected(topology: Topology, group: string | undefined): boolean {
  return sentinelsIn(topology, group).some(({ opinion }) => opinion?.isSuspected === true)
}

function isStillPrimary(topology: Topology, primary: NodeAddress, group: string | undefined): boolean {
  const primaryId = topology.sentinelGroups?.find(({ name }) => name === group)?.primaryId
  return primaryId === undefined || primaryId === serverAt(topology, primary)?.nodeId
}
