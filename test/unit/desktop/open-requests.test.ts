import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { requestsIn } from '../../../src-main/desktop/open-requests.ts'

const folder = mkdtempSync(join(tmpdir(), 'slotscope-open-'))
writeFileSync(join(folder, 'team.slotscope'), '{"slotscopeConnections":1}')
writeFileSync(join(folder, 'huge.json'), Buffer.alloc(4_000_001))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe('what a start asks for', () => {
  it('is an address to connect to', () => {
    for (const address of [
      'redis://127.0.0.1:7000',
      'rediss://user:a%20b@shop.example:6380/0',
      'VALKEY://127.0.0.1',
      'valkeys://[::1]:7000',
    ]) {
      expect(requestsIn(['.', '--no-sandbox', address], folder)).toEqual([{ kind: 'open-address', address }])
    }
  })

  it('is a file with connections, by its whole path or from where the app was started', () => {
    const request = { kind: 'import', text: '{"slotscopeConnections":1}' }
    expect(requestsIn(['team.slotscope', join(folder, 'team.slotscope')], folder)).toEqual([request, request])
  })

  it.each([
    'redis:',
    'redis://',
    'redis://a b',
    'http://redis.io',
    'javascript:redis://x',
    `redis://${'x'.repeat(3_000)}`,
    'missing.json',
    'huge.json',
    '--lang=en',
    '',
  ])('is nothing for %j', (argument) => {
    expect(requestsIn([argument], folder)).toEqual([])
  })
})
