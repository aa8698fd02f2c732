import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { lockNodes } from '../../../../src-main/trib/operation/node-locks.ts'

const DEAD = { pid: 2 ** 22 + 1, operationId: 'dead' }

it('a lock that a killed process left goes to one of two who find it at the same moment', () => {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-locks-'))
  try {
    mkdirSync(join(folder, 'locks'))
    writeFileSync(join(folder, 'locks', 'a'), JSON.stringify(DEAD))
    const kill = vi.spyOn(process, 'kill').mockImplementation(() => {
      kill.mockRestore()
      lockNodes(folder, ['a'], 'quicker')
      throw new Error('ESRCH')
    })
    expect(() => lockNodes(folder, ['a'], 'slower')).toThrow('Operation quicker')
    expect(JSON.parse(readFileSync(join(folder, 'locks', 'a'), 'utf8'))).toMatchObject({ operationId: 'quicker' })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})
