import { randomBytes } from 'node:crypto'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { inEachDatabase } from '../databases.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { mayHaveExpiries } from '../mover/far-expiries.ts'
import { migrateCommand } from '../mover/migrate-command.ts'
import { countKeys, countSelected, sendInPortions } from '../mover/slot-commands.ts'
import { canCopySlots } from '../mover/slot-copier.ts'
import { forbidsRestoring } from '../mover/target-probe.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { countsBySlot } from '../key-sample.ts'
import { namesInSlots } from '../slot-keys.ts'

/**
 * PTTL needs the right to read. TYPE passes with either right, and is there for a user who may not run PTTL. PEXPIRE needs the right to
 * write, and fails at its argument before it does.
 */
const PROBES = {
  read: [['PTTL'], ['TYPE']],
  move: [['PTTL'], ['TYPE'], ['PEXPIRE', 'slotscope:probe']],
} as const

type Access = keyof typeof PROBES

/**
 * Refuses if this user's key patterns leave out a key of these slots. A move key by key would stop there, with the slot open.
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function refuseForbiddenKeys(source: TribNode, target: TribNode, slots: readonly number[]): Promise<void> {
  const limited: TribNode[] = []
  // No pattern matches the empty key, not even `%R~*`. Only the right to all keys lets a user at it.
  for (const node of [source, target]) if ((await firstForbidden(node, [''], 'read')) !== undefined) limited.push(node)
  if (limited.length === 0) return
  for (const database of await inEachDatabase(source)) {
    for await (const portion of namesInSlots(database, countsBySlot(slots, await countSelected(database, slots))))
      await refuseForbidden(limited, [...portion.values()].flat())
  }
}

/** Whether this user may read only some keys. @throws ConnectFailure */
export async function hasKeyPatterns(node: TribNode): Promise<boolean> {
  // No prefix of ours, which a pattern such as `~s*` would cover.
  return (await firstForbidden(node, [`\x01${randomBytes(8).toString('hex')}\x01`], 'read')) !== undefined
}

/**
 * MIGRATE sends SELECT ahead of its keys. A target that refuses it stores them all the same, while the source reports an error and keeps them.
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function refuseWithoutSelect(target: TribNode): Promise<void> {
  const reply = await target.send(['SELECT', String(target.database)])
  if (reply.type !== 'error' || !reply.message.startsWith('NOPERM')) return
  throw lackOfRight('SELECT', target)
}

/** A move key by key would stop at its first key, with the slot open. @throws TribRefusal TARGET_REFUSES, ConnectFailure */
export async function refuseWithoutRestore(
  source: TribNode,
  target: TribNode,
  slots: readonly number[],
): Promise<void> {
  if (slots.length === 0 || !(await forbidsRestoring(target, slots[0]!))) return
  if ((await countKeys(source, slots)).some((count) => count > 0)) throw lackOfRight('RESTORE-ASKING', target)
}

/** Keys go by MIGRATE only once their expiry is known. @throws TribRefusal TARGET_REFUSES, ConnectFailure */
export async function refuseWithoutPttl(source: TribNode, slots: readonly number[]): Promise<void> {
  const reply = await source.send(['PTTL', ''])
  if (reply.type !== 'error' || !/^NOPERM .*'pttl'|unknown command/i.test(reply.message)) return
  for (const database of await inEachDatabase(source))
    if ((await mayHaveExpiries(database)) && (await countSelected(database, slots)).some((count) => count > 0))
      throw lackOfRight('PTTL', source)
}

/**
 * A move would stop with its slots open, and so would its rollback. Without keys, MIGRATE connects to nobody.
 * @returns a warning where slots can also be copied, which often does without it
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function refuseWithoutMigrate(
  source: TribNode,
  target: TribNode,
  slots: readonly number[],
): Promise<Message | undefined> {
  const withoutKeys = migrateCommand({ target: target.address, keys: [], timeoutMs: 1 })
  if (await passesDryRun(source, withoutKeys)) return undefined
  const reply = await source.send(withoutKeys)
  if (reply.type !== 'error' || !/^NOPERM .*'migrate'|unknown command/i.test(reply.message)) return undefined
  const lack = preflightMessages.migrateForbidden(source.name)
  if ((await canCopySlots(source)) || (await countKeys(source, slots)).every((count) => count === 0))
    return preflightMessages.mayStopOpen(lack)
  throw new TribRefusal('TARGET_REFUSES', [preflightMessages.needsMigrateRight(lack)])
}

/** Unlike the command itself, this is no write, and doesn't wait while writes are paused. @returns false also if the node won't say */
async function passesDryRun(node: TribNode, command: readonly Bytes[]): Promise<boolean> {
  const user = await node.send(['ACL', 'WHOAMI'])
  return user.type === 'bulk' && (await node.send(['ACL', 'DRYRUN', user.bytes, ...command])).type === 'simple'
}

function lackOfRight(command: string, node: TribNode): TribRefusal {
  return new TribRefusal('TARGET_REFUSES', [
    preflightMessages.commandForbidden(command, node.name, asciiLower(command)),
  ])
}

async function refuseForbidden(nodes: readonly TribNode[], keys: readonly Bytes[]): Promise<void> {
  for (const node of nodes) {
    const key = await firstForbidden(node, keys, 'move')
    if (key !== undefined)
      throw new TribRefusal('TARGET_REFUSES', [preflightMessages.keyForbidden(keyText(key), node.name)])
  }
}

/** A server checks the user's rights before it redirects. */
async function firstForbidden(node: TribNode, keys: readonly Bytes[], access: Access): Promise<Bytes | undefined> {
  for (const [command, ...rest] of PROBES[access]) {
    const replies = await sendInPortions(
      node,
      keys.map((key) => [command, key, ...rest]),
    )
    const at = replies.findIndex((reply) => reply.type === 'error' && /^NOPERM .*access .*key/s.test(reply.message))
    if (at !== -1) return keys[at]
  }
  return undefined
}
