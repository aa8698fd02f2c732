import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import { errorText } from '../../shared/error.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import type { TypedValue } from '../formats/format-data.ts'
import { WHOLE_BYTES } from '../formats/limits.ts'
import { bytesFromTyped } from '../formats/typed-value.ts'
import { valueMessages } from '../messages/value.ts'
import {
  type Check,
  type CheckedWrite,
  doneIfCounted,
  hasType,
  replyIs,
  writeChecked,
  writeOnce,
} from './checked-write.ts'
import { duplicate } from './duplicate.ts'
import { accepted, bytesOf, type Command, KeyLine, numberOf, ValueRefusal } from './key-line.ts'
import { changeItem, removeItem } from './list-edits.ts'
import { fieldTtls } from './member-pages.ts'
import { rename } from './rename.ts'
import { DELETIONS, isBarred } from './rights.ts'
import { applyStreamEdit } from './stream-edits.ts'
import type { Edit, EditOutcome, NewMember, Place } from './value-data.ts'

const SCORE = /^[+-]?(inf|(\d+\.?\d*|\.\d+)(e[+-]?\d+)?)$/i

/** @throws ValueRefusal, ConnectFailure: nothing was changed then */
export async function applyEdit(line: KeyLine, edit: Edit): Promise<EditOutcome> {
  const { key } = line
  switch (edit.kind) {
    case 'create':
      return create(line, edit.member, edit.ttlMs)
    case 'add': {
      const { checks, writes } = addition(key, edit.member)
      return writeChecked(line, { checks: [hasType(key, edit.member.type), ...checks], writes })
    }
    case 'change':
      return change(line, edit.place, edit.version, valueOf(edit.value))
    case 'remove':
      return remove(line, edit)
    case 'score': {
      const name = bytesFromExact(edit.name)
      return writeChecked(line, {
        checks: [hasType(key, 'zset'), replyIs(['ZSCORE', key, name], edit.seenScore, 'changed')],
        writes: [['ZADD', key, 'XX', scoreOf(edit.score), name]],
      })
    }
    case 'expire':
      return expire(line, edit.field, edit.ttlMs)
    case 'duplicate':
      return duplicate(line, new KeyLine(line.cluster, bytesFromExact(edit.to)))
    case 'rename':
      return rename(line, bytesFromExact(edit.to))
    case 'delete':
      return writeOnce(
        line,
        DELETIONS.map((name) => [name, key]),
        doneIfCounted,
      )
    default:
      return applyStreamEdit(line, edit)
  }
}

function create(line: KeyLine, member: NewMember, ttlMs: number | undefined): Promise<EditOutcome> {
  const { key } = line
  const checks = [replyIs(['TYPE', key], 'none', 'exists')]
  if (member.type === 'string')
    return writeChecked(line, {
      checks,
      writes: [['SET', key, valueOf(member.value), 'NX', ...(ttlMs === undefined ? [] : ['PX', String(ttlMs)])]],
    })
  // In a transaction, the expiry is set also if the first write fails. That does no harm, for then there is no key.
  const expiry = ttlMs === undefined ? [] : [['PEXPIRE', key, String(ttlMs)]]
  return writeChecked(line, { checks, writes: [...addition(key, member).writes, ...expiry] })
}

function addition(key: Bytes, member: NewMember): CheckedWrite {
  if (member.type === 'stream')
    return {
      checks: [],
      writes: [
        ['XADD', key, member.id, ...member.fields.flatMap(({ name, value }) => [bytesFromExact(name), valueOf(value)])],
      ],
    }
  const value = valueOf(member.value)
  switch (member.type) {
    case 'string':
      return { checks: [replyIs(['TYPE', key], 'none', 'exists')], writes: [['SET', key, value, 'NX']] }
    case 'hash':
      return {
        checks: [replyIs(['HEXISTS', key, bytesFromExact(member.name)], '0', 'exists')],
        writes: [['HSET', key, bytesFromExact(member.name), value]],
      }
    case 'list':
      return { checks: [], writes: [[member.end === 'head' ? 'LPUSH' : 'RPUSH', key, value]] }
    case 'set':
      return { checks: [replyIs(['SISMEMBER', key, value], '0', 'exists')], writes: [['SADD', key, value]] }
    case 'zset':
      return {
        checks: [replyIs(['ZSCORE', key, value], undefined, 'exists')],
        writes: [['ZADD', key, 'NX', scoreOf(member.score), value]],
      }
  }
}

async function change(line: KeyLine, place: Place, version: string, value: Bytes): Promise<EditOutcome> {
  const { key } = line
  if (place.type === 'stream') throw new ValueRefusal(valueMessages.streamEntriesFixed)
  if (place.type === 'array' || place.type === 'vectorset') throw new ValueRefusal(valueMessages.onlyShown)
  if (!(parseInt(version, 10) <= WHOLE_BYTES)) throw new ValueRefusal(valueMessages.notReadWhole)
  const checks = isUnchanged(key, place, version)
  if (place.type === 'string') return writeChecked(line, { checks, writes: [['SET', key, value, 'XX', 'KEEPTTL']] })
  if (place.type === 'ReJSON-RL') return changeDocument(line, checks, value)
  if (place.type === 'list') return changeItem(line, { index: place.index, version, checks }, value)
  return writeChecked(line, await namedChange(line, place, checks, value))
}

/** Some modules drop the key's expiry when they replace a whole document, so that is set again. */
async function changeDocument(line: KeyLine, checks: readonly Check[], value: Bytes): Promise<EditOutcome> {
  const { key } = line
  // Kvrocks knows only `$` as the root, which RedisJSON 1 would take for the name of a member.
  const root = (await line.ask(['JSON.TYPE', key, '.']))[0]!
  const write = ['JSON.SET', key, root.type === 'error' && root.message.includes("Expected '$'") ? '$' : '.', value]
  const lasts = replyIs(['PTTL', key], '-1', 'changed')
  if (numberOf(await line.read(lasts.command))! < 0)
    return writeChecked(line, { checks: [...checks, lasts], writes: [write] })
  const asking = ['PEXPIRETIME', key]
  const expiresAtMs = bytesOf(await line.read(asking))
  return writeChecked(line, {
    checks: [...checks, { ...lasts, isDenied: true }, replyIs(asking, expiresAtMs, 'changed')],
    writes: [write, ['PEXPIREAT', key, expiresAtMs]],
  })
}

async function namedChange(
  line: KeyLine,
  place: Extract<Place, { type: 'hash' | 'set' | 'zset' }>,
  checks: readonly Check[],
  value: Bytes,
): Promise<CheckedWrite> {
  const { key } = line
  const name = bytesFromExact(place.name)
  if (place.type === 'hash') {
    // HSET drops the field's expiry, so that is set again.
    const asking = ['HPEXPIRETIME', key, 'FIELDS', '1', name]
    const expiresAtMs = await fieldExpiry(line, name, asking)
    const expiry =
      expiresAtMs !== undefined && expiresAtMs > 0
        ? [['HPEXPIREAT', key, String(expiresAtMs), 'FIELDS', '1', name]]
        : []
    return {
      checks: expiresAtMs === undefined ? checks : [...checks, replyIs(asking, String(expiresAtMs), 'changed')],
      writes: [['HSET', key, name, value], ...expiry],
    }
  }
  if (value === name) return { checks, writes: [] }
  // The new member comes first: without its only member, the key would go, and its expiry with it.
  if (place.type === 'set')
    return {
      checks: [...checks, replyIs(['SISMEMBER', key, value], '0', 'exists')],
      writes: [
        ['SADD', key, value],
        ['SREM', key, name],
      ],
    }
  const score = replyBytes(await line.read(['ZSCORE', key, name])) ?? '0'
  return {
    checks: [
      ...checks,
      replyIs(['ZSCORE', key, name], score, 'changed'),
      replyIs(['ZSCORE', key, value], undefined, 'exists'),
    ],
    writes: [
      ['ZADD', key, score, value],
      ['ZREM', key, name],
    ],
  }
}

/** @returns undefined if the server has no expiry of fields */
async function fieldExpiry(line: KeyLine, name: Bytes, asking: Command): Promise<number | undefined> {
  const [reply] = await line.ask(asking)
  if (reply!.type === 'error' && reply!.message.includes('WRONGTYPE')) return undefined
  if (isBarred(reply!)) {
    // Only a field that has an expiry needs the command.
    const [ttlMs] = await fieldTtls(line, [name])
    if (ttlMs === undefined ? reply!.type === 'error' && reply!.message.startsWith('ERR') : ttlMs < 0) return undefined
  }
  return numberOf(replyItems(accepted(reply!))?.[0])
}

function remove(line: KeyLine, { place, version, seenScore }: Extract<Edit, { kind: 'remove' }>): Promise<EditOutcome> {
  const { key } = line
  if (place.type === 'string' || place.type === 'ReJSON-RL') throw new ValueRefusal(valueMessages.stringHasNoMembers)
  if (place.type === 'array' || place.type === 'vectorset') throw new ValueRefusal(valueMessages.onlyShown)
  if (place.type === 'stream') return writeOnce(line, [['XDEL', key, place.id]], doneIfCounted)
  const checks = isUnchanged(key, place, version)
  if (place.type === 'list') return removeItem(line, { index: place.index, version, checks })
  const name = bytesFromExact(place.name)
  if (place.type === 'zset' && seenScore !== undefined)
    checks.push(replyIs(['ZSCORE', key, name], seenScore, 'changed'))
  return writeChecked(line, {
    checks,
    writes: [[{ hash: 'HDEL', set: 'SREM', zset: 'ZREM' }[place.type], key, name]],
  })
}

function isUnchanged(
  key: Bytes,
  place: Exclude<Place, { type: 'stream' | 'array' | 'vectorset' }>,
  version: string,
): Check[] {
  const hasVersion = (command: Command): Check => ({ command, version, otherwise: 'changed' })
  // The length comes first, so that a value that has become huge is not read.
  const hasLength = (command: Command): Check => replyIs(command, String(parseInt(version, 10)), 'changed')
  const typed = hasType(key, place.type)
  if (place.type === 'string') return [typed, hasLength(['STRLEN', key]), hasVersion(['GET', key])]
  if (place.type === 'ReJSON-RL') return [typed, hasVersion(['JSON.GET', key])]
  if (place.type === 'list') return [typed, hasVersion(['LINDEX', key, String(place.index)])]
  const name = bytesFromExact(place.name)
  if (place.type === 'hash')
    return [
      typed,
      replyIs(['HEXISTS', key, name], '1', 'gone'),
      hasLength(['HSTRLEN', key, name]),
      hasVersion(['HGET', key, name]),
    ]
  if (place.type === 'set') return [typed, replyIs(['SISMEMBER', key, name], '1', 'gone')]
  return [typed, { command: ['ZSCORE', key, name], version: '', isDenied: true, otherwise: 'gone' }]
}

async function expire(line: KeyLine, field: string | undefined, ttlMs: number | undefined): Promise<EditOutcome> {
  const { key } = line
  if (field !== undefined) {
    const fields = ['FIELDS', '1', bytesFromExact(field)]
    const command = ttlMs === undefined ? ['HPERSIST', key, ...fields] : ['HPEXPIRE', key, String(ttlMs), ...fields]
    return writeOnce(line, [command], (reply) =>
      (numberOf(replyItems(accepted(reply))?.[0]) ?? -2) === -2 ? 'gone' : 'done',
    )
  }
  if (ttlMs !== undefined)
    return writeOnce(
      line,
      [['PEXPIRE', key, String(ttlMs)], ...(ttlMs % 1000 === 0 ? [['EXPIRE', key, String(ttlMs / 1000)]] : [])],
      doneIfCounted,
    )
  const outcome = await writeOnce(line, [['PERSIST', key]], doneIfCounted)
  // PERSIST also answers 0 for a key that has no expiry.
  return outcome === 'gone' ? doneIfCounted(await line.read(['EXISTS', key])) : outcome
}

function scoreOf(text: string): Bytes {
  if (!SCORE.test(text)) throw new ValueRefusal(valueMessages.badScore)
  return text
}

function valueOf(typed: TypedValue): Bytes {
  try {
    return bytesFromTyped(typed)
  } catch (error) {
    throw new ValueRefusal(errorText(error))
  }
}
