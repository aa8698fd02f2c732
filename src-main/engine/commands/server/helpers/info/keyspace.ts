import type { Keyspace } from '../../../../keyspace/keyspace.ts'
import type { CommandContext } from '../../../context.ts'

/** The average TTL is taken from this many keys. */
const SAMPLED_KEYS = 32

export function keyspaceLines({ node, nowMs }: CommandContext): readonly string[] {
  return node.databases.flatMap((db, index) => {
    if (db.size === 0) return []
    const expires = db.expiries.count
    const averageMs = expires === 0 ? 0 : averageTimeLeftMs(db, nowMs)
    return [`db${index}:keys=${db.size},expires=${expires},avg_ttl=${averageMs},subexpiry=${db.fields.hashCount}`]
  })
}

function averageTimeLeftMs(db: Keyspace, nowMs: number): number {
  let sampled = 0
  let sumMs = 0
  for (const { expiresAtMs } of db.slots.entries()) {
    if (expiresAtMs === undefined) continue
    sumMs += Math.max(0, Number(expiresAtMs) - nowMs)
    if (++sampled === SAMPLED_KEYS) break
  }
  return sampled === 0 ? 0 : Math.round(sumMs / sampled)
}
