import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readTlsSettings, UnreadableFile } from '../../../../src-main/client/transport/tls-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'slotscope-tls-files-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

it('certificates and keys are read from their files, and every server is verified unless told otherwise', () => {
  const [caFile, certFile, keyFile] = ['ca', 'cert', 'key'].map((name) => {
    writeFileSync(join(folder, name), `the ${name}`)
    return join(folder, name)
  })
  expect(readTlsSettings({ caFile, certFile, keyFile, servername: 'redis.test' })).toEqual({
    ca: Buffer.from('the ca'),
    cert: Buffer.from('the cert'),
    key: Buffer.from('the key'),
    servername: 'redis.test',
    rejectUnauthorized: true,
  })
  expect(readTlsSettings({ insecure: false }).rejectUnauthorized).toBe(true)
  expect(readTlsSettings({ insecure: true })).toEqual({
    ca: undefined,
    cert: undefined,
    key: undefined,
    servername: undefined,
    rejectUnauthorized: false,
  })
})

it('a file that cannot be read is named', () => {
  const gone = join(folder, 'gone.crt')
  expect(() => readTlsSettings({ certFile: gone })).toThrow(
    expect.objectContaining({
      name: 'UnreadableFile',
      message: expect.stringMatching(new RegExp(`^Cannot read ${gone}: ENOENT`)),
    }),
  )
  expect(() => readTlsSettings({ caFile: gone })).toThrow(UnreadableFile)
})
