type Word = string | number

/** A cluster client, or one server. */
interface Client {
  call(name: string, ...args: Word[]): Promise<unknown>
}

/** A value of one type: how it is written, and how it is asked for so that every server answers the same. */
interface Sample {
  readonly write: (key: string, i: number) => readonly [string, ...Word[]]
  readonly read: (key: string, i: number) => readonly [string, ...Word[]]
  readonly expected: (i: number) => unknown
}

const SAMPLES: readonly Sample[] = [
  { write: (key, i) => ['set', key, `value-${i}`], read: (key) => ['get', key], expected: (i) => `value-${i}` },
  {
    write: (key, i) => ['hset', key, 'a', i, 'b', '\r\n\0'],
    read: (key) => ['hmget', key, 'a', 'b', 'c'],
    expected: (i) => [String(i), '\r\n\0', null],
  },
  {
    write: (key, i) => ['rpush', key, i, 'x', 'x'],
    read: (key) => ['lrange', key, 0, -1],
    expected: (i) => [String(i), 'x', 'x'],
  },
  {
    write: (key, i) => ['sadd', key, i, 'm'],
    read: (key, i) => ['smismember', key, i, 'm', 'n'],
    expected: () => [1, 1, 0],
  },
  {
    write: (key, i) => ['zadd', key, 1.5, `of ${i}`, '-inf', 'least'],
    read: (key) => ['zrange', key, 0, -1, 'withscores'],
    expected: (i) => ['least', '-inf', `of ${i}`, '1.5'],
  },
  {
    write: (key, i) => ['xadd', key, '1-1', 'field', i],
    read: (key) => ['xrange', key, '-', '+'],
    expected: (i) => [['1-1', ['field', String(i)]]],
  },
]
/** As many keys are on their way at once. */
const BATCH = 500
const DAY_MS = 86_400_000

/** So that each type comes with and without. */
function isMortal(i: number): boolean {
  return i % 5 === 0
}

/** Writes a value of each type in turn; every fifth key lives for a day. */
export async function writeSamples(client: Client, keys: readonly string[]): Promise<void> {
  await inBatches(keys, async (key, i) => {
    await client.call(...SAMPLES[i % SAMPLES.length]!.write(key, i))
    if (isMortal(i)) await client.call('pexpire', key, DAY_MS)
  })
}

/** Names the keys whose value or expiry is not what `writeSamples` gave them, and what is there. */
export async function wrongSamples(client: Client, keys: readonly string[]): Promise<string[]> {
  const faults = await inBatches(keys, async (key, i) => {
    const { read, expected } = SAMPLES[i % SAMPLES.length]!
    const [value, leftMs] = await Promise.all([client.call(...read(key, i)), client.call('pttl', key).then(Number)])
    const isExpiryRight = isMortal(i) ? leftMs > DAY_MS / 2 && leftMs <= DAY_MS : leftMs === -1
    return isExpiryRight && JSON.stringify(value) === JSON.stringify(expected(i))
      ? []
      : [`${key}: ${JSON.stringify(value)}, ${leftMs} ms left`]
  })
  return faults.flat()
}

async function inBatches<T>(keys: readonly string[], act: (key: string, i: number) => Promise<T>): Promise<T[]> {
  const results: T[] = []
  for (let first = 0; first < keys.length; first += BATCH)
    results.push(...(await Promise.all(keys.slice(first, first + BATCH).map((key, i) => act(key, first + i)))))
  return results
}
