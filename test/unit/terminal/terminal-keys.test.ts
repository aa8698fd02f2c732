import { describe, expect, it } from 'vitest'
import { KeyDecoder, type Key } from '../../../src-main/terminal/key-decoder.ts'

const key = (name: string): Key => ({ kind: 'key', name: name as 'enter' })
const text = (typed: string): Key => ({ kind: 'text', text: typed })
const paste = (pasted: string): Key => ({ kind: 'paste', text: pasted })

/** What comes of chunks, one after another. */
function decoded(...chunks: string[]): Key[] {
  const decoder = new KeyDecoder()
  return chunks.flatMap((chunk) => decoder.decode(chunk))
}

describe('what a terminal sends', () => {
  it.each([
    ['\r', 'enter'],
    ['\n', 'enter'],
    ['\t', 'tab'],
    ['\x7f', 'backspace'],
    ['\b', 'backspace'],
    ['\x01', 'ctrl-a'],
    ['\x1a', 'ctrl-z'],
    ['\x1b[A', 'up'],
    ['\x1b[B', 'down'],
    ['\x1b[C', 'right'],
    ['\x1b[D', 'left'],
    ['\x1b[H', 'home'],
    ['\x1b[F', 'end'],
    ['\x1b[Z', 'backtab'],
    ['\x1bOA', 'up'],
    ['\x1bOB', 'down'],
    ['\x1bOC', 'right'],
    ['\x1bOD', 'left'],
    ['\x1bOH', 'home'],
    ['\x1bOF', 'end'],
    ['\x1b[1~', 'home'],
    ['\x1b[7~', 'home'],
    ['\x1b[4~', 'end'],
    ['\x1b[8~', 'end'],
    ['\x1b[3~', 'delete'],
    ['\x1b[1;5C', 'word-right'],
    ['\x1b[1;5D', 'word-left'],
    ['\x1b[1;3C', 'word-right'],
    ['\x1b[1;3D', 'word-left'],
    ['\x1bb', 'alt-b'],
    ['\x1bf', 'alt-f'],
    ['\x1bd', 'alt-d'],
    ['\x1b\x7f', 'alt-backspace'],
    ['\x1b\b', 'alt-backspace'],
  ])('is a key: %j is %s', (sent, name) => {
    expect(decoded(sent)).toEqual([key(name)])
    expect(decoded(...sent)).toEqual([key(name)])
    expect(decoded(`a${sent}b`)).toEqual([text('a'), key(name), text('b')])
  })

  it('is text as it comes, and keys between', () => {
    expect(decoded('get é 键', '\rx')).toEqual([text('get é 键'), key('enter'), text('x')])
  })

  it.each([
    '\x1b[5;10R',
    '\x1b[?1;2c',
    '\x1b]11;rgb:0/0/0\x07',
    '\x1b]11;rgb:0/0/0\x1b\\',
    '\x1bP1$r0m\x1b\\',
    '\x1b_x\x07',
    '\x1b^x\x07',
    '\x1bXx\x07',
    '\x1bOP',
    '\x1bz',
    '\x1b[200;1~',
    '\x1b[ q',
  ])('is nothing where it is an answer or a key nobody knows: %j', (sent) => {
    expect(decoded(`a${sent}b`)).toEqual([text('a'), text('b')])
    expect(decoded(...sent, 'b')).toEqual([text('b')])
  })

  it('is the Escape key where nothing follows, or another one', () => {
    const decoder = new KeyDecoder()
    expect([decoder.decode('\x1b'), decoder.waiting, decoder.flush(), decoder.waiting, decoder.flush()]).toEqual([
      [],
      true,
      [key('escape')],
      false,
      [],
    ])
    expect([decoder.decode('\x1b[1'), decoder.waiting, decoder.flush(), decoder.decode('x')]).toEqual([
      [],
      true,
      [],
      [text('x')],
    ])
    expect(decoded('\x1b\x1b[A')).toEqual([key('escape'), key('up')])
  })

  it('is noise where a sequence never ends', () => {
    expect(decoded(`\x1b]${'x'.repeat(4094)}`, '\x07b')).toEqual([text('b')])
    expect(decoded(`\x1b]${'x'.repeat(4095)}`, 'b')).toEqual([text('b')])
  })

  it('is a paste between its marks, whatever is in it and however it is cut', () => {
    const sent = '\x1b[200~a\r\nb\rc\x1b[A\x03\x1b[201~d'
    const keys = [paste('a\nb\nc\x1b[A\x03'), text('d')]
    expect([decoded(sent), decoded(...sent), decoded(sent.slice(0, 20), sent.slice(20))]).toEqual([keys, keys, keys])
    const decoder = new KeyDecoder()
    expect([decoder.decode('\x1b[200~half'), decoder.waiting, decoder.flush(), decoder.decode('\x1b[201~')]).toEqual([
      [],
      false,
      [],
      [paste('half')],
    ])
  })
})
