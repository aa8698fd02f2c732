import { infoOf } from '../import/live/info-of.ts'
import { moveMessages } from '../messages/move.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'

/** Replicas acknowledge once a second, so a replica that is quiet for this long has a problem. */
const SILENT_S = 5

/** Valkey 8 and later change a slot's state only once all online replicas have it. They give up after 2 s with NOREPLICAS. */
export function isWithoutReplicas(error: string | undefined): boolean {
  return error?.startsWith('NOREPLICAS') === true
}

/** One of the replicas that a primary names in INFO. */
export interface ListedReplica {
  readonly host: string
  readonly port: number
  readonly isOnline: boolean
  readonly lagS: number
  /** The replication offset that it has acknowledged. */
  readonly offset: number
}

/** @param info the fields of INFO replication */
export function listedReplicas(info: ReadonlyMap<string, string>): ListedReplica[] {
  return [...info].flatMap(([field, value]) => {
    if (!/^slave\d+$/.test(field)) return []
    const facts = new Map(value.split(',').map((fact) => fact.split('=') as [string, string]))
    return [
      {
        host: facts.get('ip') ?? '',
        port: Number(facts.get('port')),
        isOnline: facts.get('state') === 'online',
        lagS: Number(facts.get('lag')),
        offset: Number(facts.get('offset')),
      },
    ]
  })
}

interface SilentReplica {
  readonly name: string
  readonly silentS: number
}

/** Replicas that count as online but have not answered for some seconds: a hung process, or a host that is gone. */
export async function silentReplicas(node: TribNode): Promise<SilentReplica[]> {
  const listed = listedReplicas(await infoOf(node, 'replication'))
  return listed
    .filter(({ isOnline, lagS }) => isOnline && lagS >= SILENT_S)
    .map(({ host, port, lagS }) => ({ name: `${host}:${port}`, silentS: lagS }))
}

/**
 * Refuses to go on if replicas have been silent for long, because waiting would not help.
 * @throws TribRefusal that names them
 */
export async function refuseSilentReplicas(node: TribNode): Promise<void> {
  const silent = await silentReplicas(node)
  if (silent.length === 0) return
  throw new TribRefusal('MOVE_FAILED', [
    ...silent.map(({ name, silentS }) => moveMessages.replicaSilent(name, node.name, silentS)),
    moveMessages.waitsForReplicas(node.name),
  ])
}
