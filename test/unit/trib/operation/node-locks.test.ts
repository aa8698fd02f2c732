import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { isUnderWay, lockNodes } from '../../../../src-main/trib/operation/node-locks.ts'

let folder: string
let former: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-locks-'))
  former = join(folder, 'former')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const heldIn = (where: string): string[] => readdirSync(join(where, 'locks')).sort()

describe('the nodes of an operation', () => {
  it('are held until it ends, each once', () => {
    const free = lockNodes(folder, ['b', 'a', 'b'], 'one')
    expect(heldIn(folder)).toEqual(['a', 'b'])
    expect(JSON.parse(readFileSync(join(folder, 'locks', 'a'), 'utf8'))).toMatchObject({
      operationId: 'one',
      pid: process.pid,
    })
    if (process.platform !== 'win32') expect(statSync(join(folder, 'locks', 'a')).mode & 0o777).toBe(0o600)
    free()
    expect(heldIn(folder)).toEqual([])
    free()
  })

  it('are refused to another operation, which then holds none of them', () => {
    lockNodes(folder, ['b'], 'one')
    expect(() => lockNodes(folder, ['a', 'b', 'c'], 'two')).toThrow(
      expect.objectContaining({
        code: 'LOCKED',
        lines: [
          `[ERR] Operation one (process ${process.pid} on this machine) is changing this cluster. Wait for it to end, or stop it first.`,
        ],
      }),
    )
    expect(heldIn(folder)).toEqual(['b'])
  })

  it('are refused, too, while an earlier release holds them in its own folder', () => {
    const free = lockNodes(former, ['a'], 'old')
    expect(() => lockNodes(folder, ['a'], 'new', former)).toThrow('Operation old')
    lockNodes(folder, ['b'], 'new', former)()
    free()
    lockNodes(folder, ['a'], 'new', former)()
    expect(heldIn(folder)).toEqual([])
  })

  it.each([
    ['the process is gone', { pid: 2 ** 22 + 12345, operationId: 'dead' }],
    ['its number has gone to another process', { pid: process.pid, startedAt: 'another boot 1', operationId: 'dead' }],
    ['the disk was full', undefined],
  ])('are free where %s', (_, holder) => {
    lockNodes(folder, ['a'], 'dead')
    writeFileSync(join(folder, 'locks', 'a'), JSON.stringify(holder) ?? '')
    lockNodes(folder, ['a'], 'two')
    expect(JSON.parse(readFileSync(join(folder, 'locks', 'a'), 'utf8'))).toMatchObject({ operationId: 'two' })
  })

  it('are not worked with where they cannot be locked', () => {
    expect(() => lockNodes(folder, ['no/folder'], 'one')).toThrow('ENOENT')
  })
})

it('an operation is under way as long as it holds its nodes, and no other is', () => {
  const free = lockNodes(folder, ['a'], 'one')
  expect([isUnderWay(folder, 'one', ['a']), isUnderWay(folder, 'two', ['a']), isUnderWay(folder, 'one', [])]).toEqual([
    true,
    false,
    false,
  ])
  free()
  expect(isUnderWay(folder, 'one', ['a'])).toBe(false)
})
