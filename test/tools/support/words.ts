import * as fc from 'fast-check'
import type { Bytes } from '../../../src-main/shared/bytes.ts'
import { bytesFromText } from '../../../src-main/shared/text.ts'

/** First and last letters of alphabets people write keys in; their UTF-8 has every byte from 80 to FF that UTF-8 can have. */
const ALPHABETS: readonly (readonly [number, number])[] = [
  [0x21, 0x7e],
  [0xa1, 0xff],
  [0x100, 0x17f],
  [0x370, 0x3ff],
  [0x400, 0x4ff],
  [0x5d0, 0x5ea],
  [0x620, 0x64a],
  [0x905, 0x939],
  [0xe01, 0xe3a],
  [0x1e00, 0x1eff],
  [0x2000, 0x206f],
  [0x3041, 0x30ff],
  [0x4e00, 0x9fff],
  [0xac00, 0xd7a3],
  [0x1f300, 0x1f64f],
]

/** Characters that quote, escape or end something somewhere: words with them need quotes on their way in. */
const SPECIAL = /["'\\#:@%~&+\-<>()*?[\]!^$]/g

const scripted = fc
  .constantFrom(...ALPHABETS)
  .chain(([min, max]) => fc.array(fc.integer({ min, max }), { minLength: 1, maxLength: 8 }))
  .map((codes) => bytesFromText(String.fromCodePoint(...codes)))
const raw = fc
  .array(fc.integer({ min: 0x80, max: 0xff }), { minLength: 1, maxLength: 8 })
  .map((codes) => String.fromCharCode(...codes))

/** Words of many scripts, and bytes that are no text at all; none needs quotes anywhere. The same seed gives the same words. */
export function plainWords(seed: number, count: number): Promise<Bytes[]> {
  const word = fc.oneof({ weight: 3, arbitrary: scripted }, raw).map((bytes) => `w${bytes.replace(SPECIAL, '')}`)
  return fc.sample(word, { seed, numRuns: count })
}

/** Any bytes, blanks, quotes and zeros included. */
export function anyBytes(seed: number, count: number): Promise<Bytes[]> {
  const bytes = fc
    .array(fc.integer({ min: 0, max: 0xff }), { minLength: 1, maxLength: 12 })
    .map((codes) => String.fromCharCode(...codes))
  return fc.sample(fc.oneof(scripted, bytes), { seed, numRuns: count })
}
