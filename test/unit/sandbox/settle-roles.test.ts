import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { NodeRole } from '../../../src-main/sandbox/modes/mode.ts'
import { settleRoles } from '../../../src-main/sandbox/settle-roles.ts'

const [A, B, C, SENTINEL] = [7000, 7001, 7002, 7003]
const PORTS = [A, B, C, SENTINEL]
let root: string
const folderOf = (port: number): string => join(root, String(port))

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'slotscope-roles-'))
  for (const port of PORTS) mkdirSync(folderOf(port))
})

afterEach(() => rmSync(root, { recursive: true, force: true }))

/** A was the primary and died; B was promoted, and C follows whom it is said to. */
function leave({
  watched,
  epoch,
  voted,
  cFollows,
}: {
  watched: number
  epoch: number
  voted: number
  cFollows: number
}): void {
  writeFileSync(join(folderOf(A), 'redis.conf'), `port ${A}\n`)
  writeFileSync(join(folderOf(B), 'redis.conf'), `port ${B}\n`)
  writeFileSync(join(folderOf(C), 'redis.conf'), `port ${C}\nreplicaof 127.0.0.1 ${cFollows}\n`)
  const about = [
    `monitor mymaster 127.0.0.1 ${watched} 2`,
    `config-epoch mymaster ${epoch}`,
    `leader-epoch mymaster ${voted}`,
    `known-replica mymaster 127.0.0.1 ${B}`,
    `known-replica mymaster 127.0.0.1 ${C}`,
  ]
  writeFileSync(join(folderOf(SENTINEL), 'sentinel.conf'), about.map((line) => `sentinel ${line}\n`).join(''))
}

const fileOf = (port: number): string =>
  readFileSync(join(folderOf(port), port === SENTINEL ? 'sentinel.conf' : 'redis.conf'), 'latin1')

describe('a stopped group with sentinels starts with the new primary', () => {
  it('when the failover had ended: the old one is told to follow', () => {
    leave({ watched: B, epoch: 1, voted: 1, cFollows: B })
    // The sandbox had not noticed yet.
    settleRoles(PORTS, ['primary', 'replica', 'replica', 'sentinel'], folderOf, 'mymaster')
    expect(fileOf(A)).toContain(`slaveof 127.0.0.1 ${B}`)
    expect(fileOf(B)).toBe(`port ${B}\n`)
  })

  it('when it was stopped in the middle of the failover: the sentinels are told, too', () => {
    leave({ watched: A, epoch: 0, voted: 1, cFollows: A })
    settleRoles(PORTS, ['replica', 'primary', 'replica', 'sentinel'], folderOf, 'mymaster')
    expect(fileOf(A)).toContain(`slaveof 127.0.0.1 ${B}`)
    expect(fileOf(C)).toBe(`slaveof 127.0.0.1 ${B}\nport ${C}\n`)
    expect(fileOf(SENTINEL)).toContain(`sentinel monitor mymaster 127.0.0.1 ${B} 2\n`)
    expect(fileOf(SENTINEL)).not.toContain(`known-replica mymaster 127.0.0.1 ${B}`)
    expect(fileOf(SENTINEL)).toContain(`known-replica mymaster 127.0.0.1 ${C}`)
  })

  it.each<readonly NodeRole[]>([['primary', 'replica', 'replica', 'sentinel'], []])(
    'and changes no file where the sentinels’ primary is a replica by its own file',
    (...roles) => {
      leave({ watched: C, epoch: 1, voted: 1, cFollows: B })
      const before = PORTS.map(fileOf)
      settleRoles(PORTS, roles, folderOf, 'mymaster')
      expect(PORTS.map(fileOf)).toEqual(before)
    },
  )
})
