import type { Bytes } from '../../../shared/bytes.ts'

/**
 * A Lua function for the seal of a stream of Redis 8.6 or later. Its DUMP ends with the ids that producers have sent lately (XADD IDMP),
 * which the server forgets by itself. This returns the payload up to there. It follows the layout in engine/replication/rdb/skip-object.ts.
 * XINFO STREAM FULL would need no layout, but it builds a table for every entry, and the node waits for that.
 */
export const STREAM_WITHOUT_PRODUCER_IDS: Bytes = `
local function withoutProducerIds(dump, hasReleased)
  local at = 2
  local function skip(size) at = at + size end
  local function number()
    local first = string.byte(dump, at)
    local size = first < 64 and 0 or first < 128 and 1 or first == 128 and 4 or 8
    local value = first < 128 and first % 64 or 0
    for i = 1, size do value = value * 256 + string.byte(dump, at + i) end
    skip(1 + size)
    return value
  end
  local function numbers(count) for _ = 1, count do number() end end
  local function text()
    local encoding = string.byte(dump, at) - 192
    if encoding < 0 then return skip(number()) end
    skip(1)
    if encoding < 3 then return skip(2 ^ encoding) end
    local compressedSize = number()
    number()
    skip(compressedSize)
  end
  local function ids() skip(16 * number()) end
  local function group()
    text()
    numbers(3)
    for _ = 1, number() do skip(24) number() end
    for _ = 1, number() do text() skip(16) ids() end
    if hasReleased then ids() end
  end
  for _ = 1, 2 * number() do text() end
  numbers(8)
  for _ = 1, number() do group() end
  numbers(2)
  return string.sub(dump, 1, at - 1)
end`
