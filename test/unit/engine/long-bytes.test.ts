import { describe, expect, it } from 'vitest'
import { isTooLongToHold, LONGEST_BYTES } from '../../../src-main/shared/bytes.ts'
import { LongBytes } from '../../../src-main/engine/long-bytes.ts'
import { ReplyWriter } from '../../../src-main/resp/reply-writer.ts'

/** V8 makes no copy of what is repeated until somebody reads in it. */
const HUGE = 'x'.repeat(300 * 1024 * 1024)
const LONG = 'y'.repeat(65 * 1024 * 1024)

describe('more bytes than one string holds', () => {
  it('are written part by part, requests of several huge arguments, too', () => {
    const bytes = new LongBytes()
    bytes.appendRequest(['MSET', 'a', HUGE, 'b', HUGE])
    bytes.append('+')
    const request = `*5\r\n$4\r\nMSET\r\n$1\r\na\r\n$${HUGE.length}\r\n`
    expect(bytes.length).toBeGreaterThan(LONGEST_BYTES)
    const parts: string[] = []
    const wanted = bytes.length
    bytes.drain((part) => parts.push(part))
    expect(parts[0]).toBe(request)
    expect(parts.at(-1)).toBe('+')
    expect(parts.reduce((sum, part) => sum + part.length, 0)).toBe(wanted)
    expect(bytes.length).toBe(0)
  })

  it('stay where they are when they cannot be written', () => {
    const bytes = new LongBytes()
    bytes.append('first')
    bytes.append(HUGE)
    bytes.append('last')
    const written: number[] = []
    const write =
      (limit: number) =>
      (part: string): void => {
        if (written.length === limit) throw new Error('the disk is full')
        written.push(part.length)
      }
    expect(() => bytes.drain(write(1))).toThrow('the disk is full')
    bytes.drain(write(9))
    expect(written).toEqual([5, HUGE.length, 4])
  })

  it('are a reply like any other', () => {
    const reply = new ReplyWriter()
    reply.simple('before')
    const start = reply.length
    reply.bulks([HUGE, 'short', HUGE])
    expect(reply.length - start).toBe(
      2 * HUGE.length + '*3\r\n$314572800\r\n\r\n$5\r\nshort\r\n$314572800\r\n\r\n'.length,
    )
    const length = reply.length
    reply.bulk(HUGE)
    reply.truncate(length)
    const parts: string[] = []
    reply.drain((part) => parts.push(part))
    expect(parts.map((part) => (part.length > 100 ? part.length : part))).toEqual([
      '+before\r\n*3\r\n$314572800\r\n',
      HUGE.length,
      '\r\n$5\r\nshort\r\n$314572800\r\n',
      HUGE.length,
      '\r\n',
    ])
  })

  it('that a failed command wrote are forgotten', () => {
    const reply = new ReplyWriter()
    reply.simple('before')
    const start = reply.length
    reply.bulks([HUGE, LONG])
    expect(reply.since(reply.length - 4)).toBe('yy\r\n')
    reply.truncate(start)
    reply.ok()
    expect(reply.take()).toBe('+before\r\n+OK\r\n')
  })

  it('are an error that is known as such, whether they were joined or read from a buffer', () => {
    // Node.js only throws it after it has copied half a gigabyte.
    const read = Object.assign(new Error('Cannot create a string longer than 0x1fffffe8 characters'), {
      code: 'ERR_STRING_TOO_LONG',
    })
    let joined: unknown
    try {
      expect(HUGE + HUGE).toBeUndefined()
    } catch (error) {
      joined = error
    }
    expect([joined, read, new Error('another')].map((error) => isTooLongToHold(error))).toEqual([true, true, false])
  })
})
