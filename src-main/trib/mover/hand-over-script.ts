import type { Bytes } from '../../shared/bytes.ts'

/** In an error of these scripts: the source has deleted keys. Only their last command comes after that, so after any other error it has all. */
export const KEYS_DELETED = 'KEYSDELETED'
/** In an error: the node got its first key with an expiry after the keys were read. */
export const TTLS_CAME = 'keys were given a time to live'
/** Lua passes only so many arguments. */
export const KEYS_IN_ONE_DEL = 1000
/**
 * The start of both scripts. Their last argument is a deadline in milliseconds. Before Redis 5, a script that has read the time may only
 * write if its writes are replicated instead of the script itself.
 */
const IN_TIME = `if not redis.replicate_commands() then return redis.error_reply('ERR effects replication is needed') end
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
if now >= tonumber(ARGV[#ARGV]) then return redis.error_reply('ERR the hand-over has come too late') end`

/**
 * The end of both scripts: deletes `keys`, then opens the slot. The order matters, because in an open slot DEL of several keys fails as
 * soon as one of them has expired. So it first tries whether the source will open the slot at all. Once the first key is deleted, the slot
 * is opened whatever happens: the copies are the only ones then, and keys that could not be deleted follow by MIGRATE.
 */
const DELETE_AND_OPEN = `
local slot, owner = ARGV[1], ARGV[2]
local opened = redis.pcall('CLUSTER', 'SETSLOT', slot, 'MIGRATING', owner)
if opened.err then return redis.error_reply('ERR ' .. opened.err) end
redis.call('CLUSTER', 'SETSLOT', slot, 'STABLE')
local deleted = 0
for first = 1, #keys, ${KEYS_IN_ONE_DEL} do
  local reply = redis.pcall('DEL', unpack(keys, first, math.min(first + ${KEYS_IN_ONE_DEL - 1}, #keys)))
  if type(reply) == 'number' then deleted = deleted + reply elseif deleted == 0 then return redis.error_reply('ERR ' .. reply.err) end
end
opened = redis.pcall('CLUSTER', 'SETSLOT', slot, 'MIGRATING', owner)
if opened.err then return redis.error_reply('${KEYS_DELETED} ' .. opened.err) end
return deleted
`

/**
 * Hands over a slot whose keys have been copied to its new owner: deletes the keys and opens the slot, but only if the source still has
 * exactly what was copied. A fingerprint shows that, so neither keys nor values have to be sent again.
 *
 * ARGV: slot, new owner, number of copied keys, the fingerprint of the copies, and 'ends' if the fingerprint includes expiry times.
 * It may leave them out as long as no key of the node has an expiry.
 * Returns the number of deleted keys, nil if something has changed, or an error. After nil, or an error without KEYS_DELETED, nothing
 * was done.
 */
export const HAND_OVER_SAME_SCRIPT: Bytes = `
${IN_TIME}
local count = tonumber(ARGV[3])
local timeless = string.find(redis.call('INFO', 'keyspace'), 'expires=0', 1, true)
if not timeless and ARGV[5] ~= 'ends' then return false end
local keys = redis.call('CLUSTER', 'GETKEYSINSLOT', ARGV[1], count + 1)
if #keys ~= count then return false end
local values, ends = {}, {}
for before = 0, count - 1, 1000 do
  local texts = redis.call('MGET', unpack(keys, before + 1, math.min(before + 1000, count)))
  for i = 1, #texts do values[before + i] = texts[i] or redis.call('DUMP', keys[before + i]) or '' end
end
if ARGV[5] == 'ends' then
  for i = 1, count do ends[i] = timeless and '-1' or string.format('%.0f', redis.call('PEXPIRETIME', keys[i])) end
end
if redis.sha1hex(cmsgpack.pack({ keys, values, ends })) ~= ARGV[4] then return false end
${DELETE_AND_OPEN}`

/**
 * The same for a slot in which something has changed. Compares the value and the expiry time (PEXPIRETIME) of each copied key, and stops
 * before it changes anything if one differs. Keys that have expired since they were copied count as unchanged, because their copies expire,
 * too. WATCH and MULTI would also do, but WATCH compares each key with all those watched before it.
 *
 * KEYS: the copied keys, strings first. ARGV: slot, new owner, number of strings, then each key's value or DUMP payload, then each key's
 * expiry time in milliseconds (-1: none). The expiry times may be left out if no key of the node has one.
 * Returns the number of deleted keys, the positions of the keys that changed (starting at 1), or an error.
 */
export const HAND_OVER_SCRIPT: Bytes = `
${IN_TIME}
local keys, count, texts, given = KEYS, #KEYS, tonumber(ARGV[3]), 3
local timeless = string.find(redis.call('INFO', 'keyspace'), 'expires=0', 1, true)
local ends = #ARGV > given + count + 1
if not timeless and not ends then return redis.error_reply('ERR ${TTLS_CAME}') end
local differs = {}
for first = 1, texts, 1000 do
  local last = math.min(first + 999, texts)
  local values = redis.call('MGET', unpack(keys, first, last))
  for i = first, last do if values[i - first + 1] ~= ARGV[given + i] then differs[i] = true end end
end
for i = texts + 1, count do if redis.call('DUMP', keys[i]) ~= ARGV[given + i] then differs[i] = true end end
if ends then
  for i = 1, count do
    local copied = ARGV[given + count + i]
    local at = timeless and '-1' or string.format('%.0f', redis.call('PEXPIRETIME', keys[i]))
    if at == '-2' and copied ~= '-1' and tonumber(copied) <= now then differs[i] = nil
    elseif at ~= copied then differs[i] = true end
  end
end
if next(differs) then
  local changed = {}
  for i = 1, count do if differs[i] then changed[#changed + 1] = i end end
  return changed
end
${DELETE_AND_OPEN}`
