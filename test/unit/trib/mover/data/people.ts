import type { Bytes } from '../../../../../src-main/shared/bytes.ts'
import { keySlot } from '../../../../../src-main/shared/key-slot.ts'
import { Seeded } from '../../../../tools/fuzz/seeded.ts'
import { drawValue, PHRASES } from '../../../../tools/support/people-data/people-values.ts'
import type { DataServer } from './data-server.ts'

/** Hash tags, and the slots they lead to. */
export const TAGS = ['user:1', 'user:2', 'user:3'] as const
export const SLOTS = TAGS.map(keySlot) as [number, number, number]

const asBytes = (word: string | number | Buffer): Bytes =>
  typeof word === 'number' ? String(word) : Buffer.from(word as string).toString('latin1')

/** The name of a key of people's, as it goes over the wire. */
export function keyOf(tag: string, phrase: string): Bytes {
  return asBytes(`{${tag}}:${phrase}`)
}

/** Strings that stay, named by what people write. @returns their names */
export function writeTexts(server: DataServer, tag: string, count = PHRASES.length): Bytes[] {
  return PHRASES.slice(0, count).map((phrase) => {
    const key = keyOf(tag, phrase)
    server.run('SET', key, asBytes(`${phrase}, ${phrase}`))
    return key
  })
}

/** Values of every type, some of which end. */
export function writeEveryKind(server: DataServer, tag: string, seed: number): void {
  const random = new Seeded(seed)
  for (let i = 0; i < 40; i++) {
    const name = Buffer.from(`{${tag}}:${random.pick(PHRASES)}:${i}`)
    for (const words of drawValue(random, name, false)) server.run(...words.map(asBytes))
    if (i % 4 === 0) server.run('PEXPIREAT', asBytes(name), String(server.clock.nowMs() + 1000 + i))
  }
}

/** Each key of a server with its value, as DUMP gives it, and its end. */
export function contentOf(server: DataServer): Map<Bytes, readonly [dump: Bytes, endsAtMs: number | undefined]> {
  return new Map(
    [...server.db.slots.entries()].map(({ key, expiresAtMs }) => [
      key,
      [server.run('DUMP', key), expiresAtMs === undefined ? undefined : Number(expiresAtMs)],
    ]),
  )
}
