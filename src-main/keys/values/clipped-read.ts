import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { WHOLE_BYTES } from '../formats/limits.ts'
import { STRETCH_BYTES } from '../formats/plain-view.ts'
import { accepted, bytesOf, type Command, type KeyLine, lacksScripts, numberOf } from './key-line.ts'
import { LUA_VERSION, versionOf } from './version.ts'

/** One string of a reply. It is whole if it has as many bytes as its size says. */
export interface Clip {
  readonly bytes: Bytes
  readonly sizeBytes: number
  /** Only the wanted string has one. */
  readonly version: string
}

export interface ClipOptions {
  /** Which string of the reply is wanted whole, counted from 1. If it is too long for that, a stretch of it is. */
  readonly wanted?: number
  readonly startByte?: number
  readonly speed?: ScanSpeed | undefined
}

/** Names up to this length come whole, until the reply has used up its share. */
const NAME_BYTES = 64 * 1024
const REPLY_BYTES = 2 * 1024 * 1024
export const PREVIEW_BYTES = 200
/** Newer servers count the memory of scripts, and a full one evicts keys for what a script has left behind. */
const MAX_GARBAGE_KB = 256

/** Runs a command and shortens the long strings of its reply, each to {size, some bytes, version}. No command reads a part of a member. */
const SCRIPT = `${LUA_VERSION}
local wanted, start, count, left = tonumber(ARGV[1]), tonumber(ARGV[2]), 0, ${REPLY_BYTES}
local function clip(reply)
  if type(reply) == 'table' then for at = 1, #reply do reply[at] = clip(reply[at]) end end
  if type(reply) ~= 'string' then return reply end
  count = count + 1
  if count == wanted then
    if #reply <= ${WHOLE_BYTES} then return reply end
    return {#reply, string.sub(reply, start + 1, start + ${STRETCH_BYTES}), version(reply)}
  end
  if #reply > ${PREVIEW_BYTES} and #reply > math.min(left, ${NAME_BYTES}) then return {#reply, string.sub(reply, 1, ${PREVIEW_BYTES}), ''} end
  left = left - #reply
  return reply
end
local before = collectgarbage('count')
local clipped = clip(redis.pcall(unpack(ARGV, 3)))
if collectgarbage('count') - before > ${MAX_GARBAGE_KB} then collectgarbage() end
return clipped`

export type Clipped = Clip | undefined | readonly Clipped[]

/** Reads members, which may be of any size. A user without scripts gets them whole, and they are shortened here. @throws ValueRefusal */
export async function readClipped(
  line: KeyLine,
  command: Command,
  { wanted = 0, startByte = 0, speed }: ClipOptions = {},
): Promise<Clipped> {
  const [scripted] = await line.send(
    [['EVAL_RO', SCRIPT, '1', line.key, String(wanted), String(startByte), ...command]],
    speed,
  )
  const { reply } = lacksScripts(scripted!.reply) ? (await line.send([command], speed))[0]! : scripted!
  let count = 0
  let leftBytes = REPLY_BYTES
  const clip = (value: RespValue): Clipped => {
    const items = replyItems(value)
    const sizeBytes = numberOf(items?.[0])
    if (items !== undefined && sizeBytes === undefined) return items.map(clip)
    const bytes = replyBytes(items?.[1] ?? value)
    if (bytes === undefined) return undefined
    count++
    if (sizeBytes !== undefined) return { bytes, sizeBytes, version: bytesOf(items?.[2]) }
    if (count === wanted)
      return {
        bytes: bytes.length <= WHOLE_BYTES ? bytes : bytes.slice(startByte, startByte + STRETCH_BYTES),
        sizeBytes: bytes.length,
        version: versionOf(bytes),
      }
    const isKept = bytes.length <= Math.min(leftBytes, NAME_BYTES)
    if (isKept) leftBytes -= bytes.length
    return { bytes: isKept ? bytes : bytes.slice(0, PREVIEW_BYTES), sizeBytes: bytes.length, version: '' }
  }
  return clip(accepted(reply))
}

export function listOf(clipped: Clipped): readonly Clipped[] {
  return Array.isArray(clipped) ? clipped : []
}

export function clipOf(clipped: Clipped): Clip | undefined {
  return clipped !== undefined && 'bytes' in clipped ? clipped : undefined
}

export function clipsOf(clipped: Clipped): Clip[] {
  return listOf(clipped).flatMap((each) => clipOf(each) ?? [])
}

export function isWhole({ bytes, sizeBytes }: Clip): boolean {
  return bytes.length === sizeBytes
}
