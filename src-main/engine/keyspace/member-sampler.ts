import type { Bytes } from '../../shared/bytes.ts'
import type { Random } from '../ports/random.ts'

/**
 * Draws members of a Map or Set in constant time, with equal chances for all. JavaScript's collections can't be entered at a random position,
 * so a large one creates this at its first draw and keeps it up to date from then on.
 */
export class MemberSampler {
  private readonly members: Bytes[]
  private readonly positions = new Map<Bytes, number>()

  constructor(members: Iterable<Bytes>) {
    this.members = [...members]
    this.members.forEach((member, position) => this.positions.set(member, position))
  }

  /** A random member, with equal chances for all. There must be at least one. */
  pick(random: Random): Bytes {
    return this.members[random.below(this.members.length)]!
  }

  /** Call when the collection has gained a new member. */
  add(member: Bytes): void {
    this.positions.set(member, this.members.length)
    this.members.push(member)
  }

  /** Call when the collection has lost a member. The last member takes its position. */
  remove(member: Bytes): void {
    const position = this.positions.get(member)
    if (position === undefined) return
    const last = this.members.pop()!
    if (last !== member) {
      this.members[position] = last
      this.positions.set(last, position)
    }
    this.positions.delete(member)
  }
}

/** In a smaller collection, walking to a random position costs less than keeping a sampler. */
export const SAMPLER_FROM_SIZE = 128

/** The element at a position, found by walking there. For small collections. */
export function elementAt<T>(elements: Iterable<T>, position: number): T {
  let at = 0
  for (const element of elements) if (at++ === position) return element
  throw new RangeError(`no element at ${position}`)
}

/** What `drawDistinct` needs from a set or hash. */
export interface Drawable {
  readonly size: number
  members(): Iterable<Bytes>
  pick(): Bytes
}

/** Draws `count` different members in no particular order, or all if there are fewer (SRANDMEMBER and the like with a positive count). */
export function drawDistinct(source: Drawable, count: number, random: Random): Bytes[] {
  if (count >= source.size) return [...source.members()]
  if (count * 3 > source.size) return shuffledStart([...source.members()], count, random)
  // With few draws from many members, a draw seldom repeats an earlier one.
  const drawn = new Set<Bytes>()
  while (drawn.size < count) drawn.add(source.pick())
  return [...drawn]
}

function shuffledStart(members: Bytes[], count: number, random: Random): Bytes[] {
  for (let at = 0; at < count; at++) {
    const other = at + random.below(members.length - at)
    const member = members[other]!
    members[other] = members[at]!
    members[at] = member
  }
  return members.slice(0, count)
}
