/** atomic: slots move as a whole, by the servers' own migration. keys: key by key. auto: atomic if both nodes offer it, else key by key. */
export const MIGRATION_CHOICES = ['auto', 'atomic', 'keys'] as const
export type MigrationChoice = (typeof MIGRATION_CHOICES)[number]

/** How slots are moved. Plain data, because a journal stores it. */
export interface MoveSettings {
  /** MIGRATE's idle timeout, in milliseconds (redis-cli: 60000). */
  readonly migrateTimeoutMs: number
  /** Keys in one MIGRATE. If undefined, the size adapts to how long the nodes take. */
  readonly batchKeys?: number | undefined
  /** Overwrite keys that the target already has with another value. */
  readonly replace: boolean
  /** Keys per second over all pairs of nodes; undefined for no limit. */
  readonly keysPerSecond?: number | undefined
  /** Absent in older journals, which means `auto`. */
  readonly migration?: MigrationChoice | undefined
  /** Also move keys that will block their node for longer than a quarter of the node timeout. */
  readonly moveBigKeys: boolean
  /** Go on although a node that gets keys evicts others to make room. */
  readonly allowsEviction?: boolean | undefined
}

export const DEFAULT_MOVE_SETTINGS: MoveSettings = { migrateTimeoutMs: 60_000, replace: false, moveBigKeys: false }
