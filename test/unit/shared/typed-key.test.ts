import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { slotCommand } from '../../../src-main/cli/slot.ts'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { splitInlineArguments } from '../../../src-main/shared/quoting/inline.ts'
import { bytesFromText } from '../../../src-main/shared/text.ts'
import { crcWalk } from '../../../src-main/lab/crc-steps.ts'
import { namesForSlot } from '../../../src-main/lab/key-for-slot.ts'
import { keyFromTyped, offsetInTyped, typedFromKey } from '../../../src-main/shared/quoting/typed-key.ts'
import { slotCalls } from '../../../src-main/services/slot.ts'
import type { Connections } from '../../../src-main/services/connections.ts'
import { capture } from '../trib/capture.ts'

const JAVA = '\xac\xed\x00\x05t\x00\x01k'
const TYPED = String.raw`"\xac\xed\x00\x05t\x00\x01k"`

describe('a key as people type it', () => {
  it.each([
    [TYPED, JAVA],
    [` ${TYPED} `, JAVA],
    [String.raw`'it\'s'`, "it's"],
    ['""', ''],
    ['"a b"', 'a b'],
    ['a b', 'a b'],
    ['"a" "b"', '"a" "b"'],
    ['"a', '"a'],
    [String.raw`\xac`, String.raw`\xac`],
    ['ü', '\xc3\xbc'],
  ])('%s', (typed, key) => expect(keyFromTyped(typed)).toBe(key))

  it('comes back from every key, and a terminal reads what stands in quotes alike', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 12 }), (bytes) => {
        const key = Buffer.from(bytes).toString('latin1')
        const typed = typedFromKey(key)
        expect(keyFromTyped(typed)).toBe(key)
        if (typed.startsWith('"')) expect(splitInlineArguments(bytesFromText(typed))).toEqual([key])
      }),
    )
    expect(typedFromKey('"k"')).toBe(String.raw`"\"k\""`)
    expect(typedFromKey('"')).toBe(String.raw`"\""`)
    expect(typedFromKey('caf\xc3\xa9')).toBe('café')
  })

  it('has its hash tag where it was typed', async () => {
    const typed = String.raw`"\x01ü\n{tag}x"`
    const [answer] = await slotCalls({} as Connections)['slot.lookup'](
      { keys: [typed] },
      { sessionId: '', emit: () => undefined },
    )
    expect(answer).toMatchObject({ slot: keySlot('tag'), tag: { text: 'tag' } })
    expect(typed.slice(answer!.tag!.start, answer!.tag!.end)).toBe('tag')
    expect(offsetInTyped('ü{a}', 3)).toBe(2)
  })
})

describe('slots of keys that terminals show in quotes', () => {
  it('are those of the bytes, in slotscope slot and in the lab', async () => {
    const { stdout } = await capture(slotCommand, [TYPED])
    expect(stdout).toContain(`${TYPED}\n  slot   ${keySlot(JAVA)}\n`)
    expect(crcWalk(keyFromTyped(TYPED)).slot).toBe(keySlot(JAVA))
  })

  it('are found for a prefix in quotes', () => {
    const { keys } = namesForSlot(77, String.raw`"\xac\xed"`, 2)
    expect(keys.map((key) => [keyFromTyped(key).startsWith('\xac\xed'), keySlot(keyFromTyped(key))])).toEqual([
      [true, 77],
      [true, 77],
    ])
  })
})
