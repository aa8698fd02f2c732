import { describe, expect, it } from 'vitest'
import { readTextFile } from '../../../../src-renderer/ui/read-text-file.ts'

describe('a file that its user chose', () => {
  it('is read as the spreadsheet saved it', async () => {
    const text = 'clé;忠\r\n'
    const littleEndian = Buffer.from(`\ufeff${text}`, 'utf16le')
    expect(await readTextFile(new Blob([text]))).toBe(text)
    expect(await readTextFile(new Blob([`\ufeff${text}`]))).toBe(text)
    expect(await readTextFile(new Blob([littleEndian]))).toBe(text)
    expect(await readTextFile(new Blob([Buffer.from(littleEndian).swap16()]))).toBe(text)
  })
})
