import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { decompress } from '../../../../src-main/keys/formats/decompress.ts'

const gunzip = (...parts: Buffer[]) => decompress(Buffer.concat(parts), 'gzip').toString()

it('reads several members of gzip, and padding after them', () => {
  expect(gunzip(gzipSync('a'), gzipSync('b'), Buffer.alloc(4))).toBe('ab')
})

it('hides no data that follows gzip', () => {
  expect(() => gunzip(gzipSync('a'), Buffer.from('\0\0\0\0SIGNATURE'))).toThrow('more data follows')
})
