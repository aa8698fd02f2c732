import { createHash } from 'node:crypto'
import { keySlot } from '../../../../../src-main/shared/key-slot.ts'
import { ownerOf } from './cluster-replies.ts'
import type { PaperNode, Session } from './paper-node.ts'
import type { Reply } from './paper-stream.ts'

const FULL = "OOM command not allowed when used memory > 'maxmemory'."

/** Values are the payloads of DUMP, and nobody looks into them. */
export function keyReply(node: PaperNode, [verb = '', ...args]: readonly string[], session: Session): Reply {
  const keys = node.keysIn(session.database)
  const [key = ''] = args
  const isAsking = session.isAsking
  session.isAsking = verb === 'ASKING'
  switch (verb) {
    case 'ASKING':
    case 'PING':
      return 'OK'
    case 'DBSIZE':
      return keys.size
    case 'DEBUG':
      return args
        .slice(1)
        .map((one) => (keys.has(one) ? createHash('sha1').update(keys.get(one)!).digest('hex') : '0'.repeat(40)))
    // Without REPLACE it is a probe, which has ended before anybody looks.
    case 'RESTORE':
    case 'RESTORE-ASKING':
      if (!node.isFull && args.includes('REPLACE')) keys.set(key, args[2]!)
      return node.isFull ? new Error(FULL) : 'OK'
    case 'MIGRATE':
      return migrate(node, args, keys)
    case 'SCAN': {
      const [at, count] = [Number(args[0]), Number(args[2])]
      if (at === 0) session.scanned = [...keys.keys()]
      const some = session.scanned.slice(at, at + count)
      return [some.length < count ? '0' : String(at + count), some.filter((one) => keys.has(one))]
    }
    case 'EXISTS':
      return elsewhere(node, key, keys, isAsking) ?? Number(keys.has(key))
    case 'TYPE':
      return elsewhere(node, key, keys, isAsking) ?? (keys.has(key) ? 'string' : 'none')
    case 'PTTL':
      return elsewhere(node, key, keys, isAsking) ?? (keys.has(key) ? -1 : -2)
    case 'PEXPIRETIME':
      return keys.has(key) ? -1 : -2
    case 'EVALSHA':
      return sealedCopyReply(node, args, keys)
    case 'DUMP':
      return elsewhere(node, key, keys, isAsking) ?? keys.get(key) ?? null
    case 'DEL':
      return elsewhere(node, key, keys, isAsking) ?? Number(keys.delete(key))
    default:
      return new Error(`ERR unknown command '${verb}', with args beginning with: '${args[0]}'`)
  }
}

/** Where the node sends clients for a key; undefined where it answers itself. */
function elsewhere(
  node: PaperNode,
  key: string,
  keys: ReadonlyMap<string, string>,
  isAsking: boolean,
): Error | undefined {
  const slot = keySlot(key)
  if (node.isAlone || (node.importing.has(slot) && isAsking)) return undefined
  if (!node.slots.has(slot)) return new Error(`MOVED ${slot} ${node.cluster.find(ownerOf(node, slot))?.name}`)
  const targetId = node.migrating.get(slot)
  return targetId === undefined || keys.has(key)
    ? undefined
    : new Error(`ASK ${slot} ${node.cluster.find(targetId)?.name}`)
}

function migrate(
  node: PaperNode,
  [, port, , database, , ...rest]: readonly string[],
  keys: Map<string, string>,
): Reply {
  const at = rest.indexOf('KEYS')
  const how = rest.slice(0, at)
  const target = node.cluster.at(Number(port))
  if (target === undefined || target.isDown) return new Error('IOERR error or timeout connecting to the client')
  const there = target.keysIn(Number(database))
  const moving = rest.slice(at + 1).filter((key) => keys.has(key))
  if (moving.length === 0) return 'NOKEY'
  const refused = target.isFull
    ? FULL
    : moving
        .map(
          (key) =>
            elsewhere(target, key, there, true)?.message ??
            (there.has(key) && !how.includes('REPLACE') ? 'BUSYKEY Target key name already exists.' : undefined),
        )
        .find((one) => one !== undefined)
  if (refused !== undefined) return new Error(`ERR Target instance replied with error: ${refused}`)
  for (const key of moving) there.set(key, keys.get(key)!)
  if (!how.includes('COPY')) for (const key of moving) keys.delete(key)
  return 'OK'
}

/** The script by which a live import places and drops its copies. Here a value is its own seal. */
function sealedCopyReply(
  node: PaperNode,
  [, , key = '', what, seal, , dump]: readonly string[],
  keys: Map<string, string>,
): Reply {
  const refusal = elsewhere(node, key, keys, false)
  if (refusal !== undefined) return refusal
  if (what === 'look') return keys.get(key) ?? ''
  if (keys.has(key) && seal !== '*' && seal !== keys.get(key)) return new Error('TAKEN')
  if (what === 'drop') return Number(keys.delete(key))
  if (node.isFull) return new Error(FULL)
  keys.set(key, dump!)
  return dump!
}
