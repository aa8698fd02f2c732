import type { Seeded } from '../../fuzz/seeded.ts'

/** One command, its words as they go over the wire. */
export type Words = readonly (string | number | Buffer)[]

/** What people write, in many scripts, with the bytes that trip programs up: A0 (à, 忠), 85 (…), quotes, line ends, NUL. */
export const PHRASES: readonly string[] = [
  'Orà',
  'Россия',
  '忠誠',
  'größer',
  'नमस्ते',
  'مرحبا',
  'שלום',
  'ไทย',
  '한국어',
  'ελληνικά',
  '🙂👍🏽',
  'a b',
  '"quoted"',
  "it's",
  'line\r\nend',
  'nul\0byte',
  '{}',
  '{open',
  'close}',
  '*',
  '[a-z]?',
  ' lead',
  'trail ',
  '\u00a0',
  '-1',
  '0',
]
const WORDS_IN_BATCH = 500

export function randomBytes(random: Seeded, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length)
  for (let i = 0; i < length; i++) bytes[i] = random.uint32() >>> 24
  return bytes
}

/** A word, a number, a JSON text, bytes, or nothing at all. */
function drawText(random: Seeded): string | Buffer {
  const choice = random.below(12)
  if (choice === 0) return ''
  if (choice < 3) return String(random.uint32() - 2 ** 31)
  if (choice < 5) return randomBytes(random, 1 + random.below(60))
  if (choice < 8) return JSON.stringify({ name: random.pick(PHRASES), id: random.hex(16), roles: ['reader'] })
  return `${random.pick(PHRASES)} ${random.hex(4 + random.below(30))}`
}

/** Small collections are packed, large ones are tables and trees: both sides of every limit, and now and then far beyond. */
function drawCount(random: Seeded): number {
  return random.below(40) === 0 ? 2000 : random.pick([1, 1, 2, 3, 5, 8, 20, 130, 520])
}

type Maker = (random: Seeded, name: Buffer, hasFieldExpiry: boolean) => Words[]

/** A command for each 500 members or pairs. */
function batches(verb: string, name: Buffer, words: readonly (string | number | Buffer)[]): Words[] {
  const commands: Words[] = []
  for (let first = 0; first < words.length; first += WORDS_IN_BATCH)
    commands.push([verb, name, ...words.slice(first, first + WORDS_IN_BATCH)])
  return commands
}

const MAKERS: Readonly<Record<string, Maker>> = {
  string: (random, name) => [['SET', name, drawText(random)]],
  appended: (random, name) => [
    ['SET', name, 'a'],
    ['APPEND', name, random.hex(random.below(100))],
  ],
  bits: (random, name) => [['SETBIT', name, random.below(5000), 1]],
  counted: (random, name) => [['PFADD', name, ...Array.from({ length: drawCount(random) }, () => random.hex(8))]],
  list: (random, name) =>
    batches(
      'RPUSH',
      name,
      Array.from({ length: drawCount(random) }, () => drawText(random)),
    ),
  numbers: (random, name) =>
    batches(
      'SADD',
      name,
      Array.from({ length: drawCount(random) }, () => random.uint32()),
    ),
  set: (random, name) =>
    batches(
      'SADD',
      name,
      Array.from({ length: drawCount(random) }, () => drawText(random)),
    ),
  sorted: (random, name) =>
    batches(
      'ZADD',
      name,
      Array.from({ length: drawCount(random) }, () => [random.uint32() / 1000, drawText(random)]).flat(),
    ),
  hash: (random, name) =>
    batches('HSET', name, Array.from({ length: drawCount(random) }, (_, i) => [`field-${i}`, drawText(random)]).flat()),
  fields(random, name, hasFieldExpiry) {
    const commands: Words[] = [
      ['HSET', name, 'token', random.hex(32), 'name', random.pick(PHRASES), 'seen', random.uint32()],
    ]
    // Far enough away that none is over before a test is.
    if (hasFieldExpiry) commands.push(['HEXPIRE', name, 3600 + random.below(100_000), 'FIELDS', 1, 'token'])
    return commands
  },
  stream(random, name) {
    const count = random.pick([1, 3, 3, 150])
    const commands: Words[] = Array.from({ length: count }, (_, i) => [
      'XADD',
      name,
      `${1000 + i}-${random.below(3)}`,
      'event',
      drawText(random),
      'n',
      i,
    ])
    commands.push(['XGROUP', 'CREATE', name, random.pick(PHRASES), '0'], ['XGROUP', 'CREATE', name, 'workers', '0'])
    if (count > 3) commands.push(['XDEL', name, '1000-0'], ['XTRIM', name, 'MAXLEN', 100])
    // What is pending is still there: of entries that are gone, a server that writes a stream anew as commands keeps no trace.
    commands.push(['XREADGROUP', 'GROUP', 'workers', random.pick(PHRASES), 'COUNT', 2, 'STREAMS', name, '>'])
    return commands
  },
}
const KINDS = Object.keys(MAKERS)

/** Commands that make a value of any type, in any encoding. */
export function drawValue(random: Seeded, name: Buffer, hasFieldExpiry: boolean): Words[] {
  return MAKERS[random.pick(KINDS)]!(random, name, hasFieldExpiry)
}
