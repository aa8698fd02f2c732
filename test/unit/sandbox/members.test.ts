import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { keptMemberships } from '../../../src-main/sandbox/kept-members.ts'

let root: string
const folderOf = (port: number): string => join(root, `node-${port}`)

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'slotscope-members-'))
})
afterEach(() => rmSync(root, { recursive: true, force: true }))

interface Known {
  readonly port: number
  readonly flags?: string
  readonly epoch?: number
  readonly slots?: string
}

/** Writes the nodes.conf of the first node, with lines as redis-server writes them. */
function write(...[myself, ...others]: [Known, ...Known[]]): void {
  const lineOf = ({ port, flags = 'master', epoch = 0, slots = '' }: Known): string =>
    `${String(port).padStart(40, '0')} 127.0.0.1:${port}@${port + 10_000},,tls-port=0,shard-id=${'a'.repeat(40)} ${flags} - 0 1700000000000 ${epoch} connected${slots === '' ? '' : ` ${slots}`}`
  const lines = [
    lineOf({ ...myself, flags: `myself,${myself.flags ?? 'master'}` }),
    ...others.map(lineOf),
    'vars currentEpoch 9 lastVoteEpoch 0',
  ]
  mkdirSync(folderOf(myself.port))
  writeFileSync(join(folderOf(myself.port), 'nodes.conf'), `${lines.join('\n')}\n`)
}

const A = { port: 7000, epoch: 1, slots: '0-8191' }
const B = { port: 7001, epoch: 2, slots: '8192-16383' }

describe('nodes of a sandbox that starts again', () => {
  it('are members if one that serves slots knows them', () => {
    write(A, B, { port: 7002, flags: 'slave' })
    write(B, A, { port: 7002, flags: 'slave' })
    write({ port: 7002, flags: 'slave' }, A, B)
    write({ port: 7003 })
    expect([...keptMemberships([7000, 7001, 7002, 7003], folderOf)]).toEqual([
      [7000, 'member'],
      [7001, 'member'],
      [7002, 'member'],
      [7003, 'waiting'],
    ])
  })

  it('have left if only others who left know them, whatever they still claim', () => {
    write(A, B)
    write(B, A)
    write({ port: 7002, epoch: 0, slots: '0-5000' }, A, B, { port: 7003, flags: 'slave' })
    write({ port: 7003, flags: 'slave' }, A, B, { port: 7002 })
    expect([...keptMemberships([7003, 7002, 7001, 7000], folderOf)]).toEqual([
      [7003, 'left'],
      [7002, 'left'],
      [7001, 'member'],
      [7000, 'member'],
    ])
  })

  it('stay members if they were replaced while they were down', () => {
    write(A, B, { port: 7002, flags: 'slave' })
    write({ ...B, epoch: 2 }, { port: 7000, flags: 'master,fail', epoch: 1 }, { port: 7002, epoch: 7, slots: '0-8191' })
    write({ port: 7002, epoch: 7, slots: '0-8191' }, { port: 7000, flags: 'master,fail', epoch: 1 }, B)
    expect([...keptMemberships([7000, 7001, 7002], folderOf).values()]).toEqual(['member', 'member', 'member'])
  })

  it('all start where nobody has written down who serves the slots', () => {
    write({ port: 7000 })
    expect([...keptMemberships([7000, 7001], folderOf).values()]).toEqual(['member', 'member'])
  })
})
