import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import type { Seeded } from '../../fuzz/seeded.ts'
import type { NewType } from '../kind-data.ts'
import { drawNewValue } from './new-values.ts'
import { drawValue, PHRASES, randomBytes, type Words } from './people-values.ts'
import { tagOfSlot } from './slot-tags.ts'

/** A key, and how it comes to be. */
export interface PeopleKey {
  readonly name: Buffer
  readonly slot: number
  readonly database: number
  readonly commands: readonly Words[]
}

export interface PeopleOptions {
  /** Slots in which most of the keys are to be; the first few are the crowded ones. */
  readonly slots: readonly number[]
  /** How many databases there are. */
  readonly databases: number
  /** Redis 7.4 and Valkey 9 let single fields of a hash expire. */
  readonly hasFieldExpiry: boolean
  /** What only the newest servers have; none unless named. */
  readonly newTypes?: readonly NewType[]
  /** Expiry times count from here. */
  readonly nowMs: number
  /** About how many keys. */
  readonly keyCount: number
}

const MAX_IN_CROWD = 2500
/** Some of them are large. */
const MAX_OF_EVERY_KIND = 250
const OF_EACH_NEW_TYPE = 12

/** Data as people have it: the same seed and options give the same keys, their expiry times apart, which are drawn from `nowMs` on. */
export function drawPeopleKeys(random: Seeded, options: PeopleOptions): PeopleKey[] {
  const draws = new Draws(random, options)
  const keys = [
    ...draws.sessions(Math.round(options.keyCount * 0.3)),
    ...draws.crowds(Math.round(options.keyCount * 0.5)),
    ...draws.caches(Math.round(options.keyCount * 0.1)),
    ...draws.ofEveryKind(Math.min(Math.round(options.keyCount * 0.1), MAX_OF_EVERY_KIND)),
    ...draws.large(),
    ...draws.ofNewTypes(),
  ]
  // A name drawn twice would be written over, or with another type's command.
  return [...new Map(keys.map((key) => [`${key.database} ${key.name.toString('latin1')}`, key])).values()]
}

class Draws {
  private readonly random: Seeded
  private readonly options: PeopleOptions

  constructor(random: Seeded, options: PeopleOptions) {
    this.random = random
    this.options = options
  }

  /** Logins that end by the second, a third of them within the next twenty. */
  sessions(count: number): PeopleKey[] {
    return Array.from({ length: count }, () => {
      const name = Buffer.from(`{${this.tag()}}:session:${this.random.hex(12)}`)
      const expiry = this.expiry(this.random.below(3) === 0 ? 20_000 : 300_000)
      if (this.random.below(3) > 0) return this.key(name, [['SET', name, this.random.hex(40), 'PXAT', expiry]])
      return this.key(name, [
        ['HSET', name, 'user', this.random.pick(PHRASES), 'token', this.random.hex(32)],
        ['PEXPIREAT', name, expiry],
      ])
    })
  }

  caches(count: number): PeopleKey[] {
    return Array.from({ length: count }, (_, i) => {
      const name = Buffer.from(`cache:{${this.tag()}}:${this.random.pick(PHRASES)}:${i}`)
      const body = Buffer.alloc(50 + this.random.below(1500), this.random.hex(8))
      return this.key(name, [
        this.random.below(4) === 0 ? ['SET', name, body] : ['SET', name, body, 'PXAT', this.expiry(60_000)],
      ])
    })
  }

  /** Thousands of keys with one hash tag. */
  crowds(count: number): PeopleKey[] {
    const keys: PeopleKey[] = []
    for (const slot of this.options.slots) {
      if (keys.length >= count) break
      keys.push(...this.crowd(tagOfSlot(slot), Math.min(count - keys.length, MAX_IN_CROWD)))
    }
    return keys
  }

  private crowd(tag: string, count: number): PeopleKey[] {
    // At thirty seconds some end while anybody looks at them.
    const mostMs = this.random.pick([undefined, 30_000, 30_000, 300_000])
    return Array.from({ length: count }, (_, i) => {
      const name = Buffer.from(`{${tag}}:item:${i}`)
      return this.key(
        name,
        [['SET', name, `value-${i}`, ...(mostMs === undefined ? [] : ['PXAT', this.expiry(mostMs)])]],
        0,
      )
    })
  }

  ofEveryKind(count: number): PeopleKey[] {
    return Array.from({ length: count }, (_, i) => {
      const name = this.anyName(i)
      const commands = drawValue(this.random, name, this.options.hasFieldExpiry)
      if (this.random.below(4) === 0) commands.push(['PEXPIREAT', name, this.expiry(200_000)])
      return this.key(name, commands)
    })
  }

  /** Some hundred kilobytes up to a megabyte, a value of no length, and the key whose name has none. */
  large(): PeopleKey[] {
    const big = Array.from({ length: this.random.below(4) }, (_, i) => {
      const name = Buffer.from(`{${this.tag()}}:picture:${i}`)
      return this.key(name, [['SET', name, randomBytes(this.random, 1000 * (100 + this.random.below(900)))]])
    })
    const empty = Buffer.from(`{${this.tag()}}:empty`)
    const nameless = Buffer.alloc(0)
    return [
      ...big,
      this.key(empty, [['SET', empty, '']]),
      ...(this.random.below(4) === 0 ? [this.key(nameless, [['SET', nameless, 'no name']])] : []),
    ]
  }

  /** One of each in the first slots, which move first, and some anywhere. */
  ofNewTypes(): PeopleKey[] {
    return (this.options.newTypes ?? []).flatMap((type) =>
      Array.from({ length: OF_EACH_NEW_TYPE }, (_, i) => {
        const name = Buffer.from(
          `{${i < 2 ? tagOfSlot(this.options.slots[i] ?? 0) : this.tag()}}:${type}:${this.random.hex(8)}`,
        )
        return this.key(name, [
          ...drawNewValue(this.random, name, type),
          ...(i % 4 === 3 ? [['PEXPIREAT', name, this.expiry(200_000)]] : []),
        ])
      }),
    )
  }

  private anyName(i: number): Buffer {
    const choice = this.random.below(6)
    if (choice === 0)
      return Buffer.concat([randomBytes(this.random, 1 + this.random.below(30)), Buffer.from(String(i))])
    if (choice === 1) return Buffer.from(`${this.random.pick(PHRASES)}${this.random.pick(PHRASES)}${i}`)
    return Buffer.from(`{${this.tag()}}:${this.random.pick(PHRASES)}:${i}`)
  }

  private tag(): string {
    return tagOfSlot(this.random.pick(this.options.slots))
  }

  private expiry(mostMs: number): number {
    return this.options.nowMs + 1000 + this.random.below(mostMs)
  }

  private key(
    name: Buffer,
    commands: readonly Words[],
    database = this.random.below(3) === 0 ? this.random.below(this.options.databases) : 0,
  ): PeopleKey {
    return { name, slot: keySlot(name.toString('latin1')), database, commands }
  }
}
