import { callsIn } from '../../client/replies/info.ts'
import { switchoverMessages } from '../messages/switchover.ts'
import { settingOf } from '../node-settings.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import type { Info } from './servers.ts'

/*
 * A primary that asks for more replicas than exist refuses writes. Unlike CLIENT PAUSE, that outlasts a killed trib, and lets the
 * sentinels publish. The number also holds the former settings, so any later run can restore them without a journal.
 */

const COUNT = 'min-replicas-to-write'
/** With 0, the other setting has no effect. */
const LAG = 'min-replicas-max-lag'
const BLOCKED = 900_000_000
const HAD_NO_LAG = 1_000_000

/** The settings to restore, if this value of `min-replicas-to-write` is the block of a switchover. */
export function settingsBeforeBlock(count: number): (readonly [name: string, value: string])[] | undefined {
  const former = count - BLOCKED
  if (!(former >= 0 && former < 2 * HAD_NO_LAG)) return undefined
  const restored = [COUNT, String(former % HAD_NO_LAG)] as const
  return former >= HAD_NO_LAG ? [[LAG, '0'], restored] : [restored]
}

/**
 * Whether a primary has changed its data between two looks at INFO all, whatever let the write through. Expiries do not count as changes.
 * PFCOUNT does when it updates its cache, and a snapshot that ends takes off the changes that it holds.
 */
export function hasWrittenBetween(before: Info, after: Info): boolean {
  const changeCount = (info: Info): number => Number(info.get('rdb_changes_since_last_save'))
  const cacheCount = (info: Info): number => callsIn(info.get('cmdstat_pfcount'))
  return changeCount(after) - changeCount(before) > cacheCount(after) - cacheCount(before)
}

/** The commands that lift the block. None if there is no block. @throws ConnectFailure */
export async function unblockCommands(node: TribNode): Promise<string[][]> {
  const settings = settingsBeforeBlock(Number(await settingOf(node, COUNT))) ?? []
  return settings.map((setting) => ['CONFIG', 'SET', ...setting])
}

/** @throws ConnectFailure */
export async function isBlocked(node: TribNode): Promise<boolean> {
  return (await unblockCommands(node)).length > 0
}

/** The commands that make a primary refuse writes. @throws TribRefusal, ConnectFailure */
export async function blockCommands(node: TribNode): Promise<string[][]> {
  const [count, lag] = [Number(await settingOf(node, COUNT)), await settingOf(node, LAG)]
  const isSet = settingsBeforeBlock(count) !== undefined
  if (lag === undefined || !(isSet || count < HAD_NO_LAG))
    throw new TribRefusal('COMMAND_FAILED', [switchoverMessages.cannotBlock(node.name)])
  const blocking = isSet ? count : BLOCKED + count + (lag === '0' ? HAD_NO_LAG : 0)
  return [['CONFIG', 'SET', COUNT, String(blocking)], ...(lag === '0' ? [['CONFIG', 'SET', LAG, '10']] : [])]
}
