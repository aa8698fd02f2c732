import { describe, expect, it } from 'vitest'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { dataCommands } from '../../../unit/engine/commands/differential/embedded-executor.ts'
import { contentOf } from '../../../unit/engine/replication/in-memory/content.ts'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'

const LARGEST_WORD = 50_000

function fillWithPeopleData(node: MemoryNode): void {
  const nowMs = node.network.time.nowMs() + 1_000_000
  const keys = drawPeopleKeys(new Seeded(7), {
    slots: [1, 9252],
    databases: 2,
    hasFieldExpiry: true,
    nowMs,
    keyCount: 60,
  })
  for (const { database, commands } of keys) {
    for (const words of commands) {
      if (words.some((word) => Buffer.isBuffer(word) && word.length > LARGEST_WORD)) continue
      const reply = node.runIn(
        database,
        words.map((word) => (Buffer.isBuffer(word) ? word : Buffer.from(String(word))).toString('latin1')),
      )
      if (reply.startsWith('-')) throw new Error(reply)
    }
  }
}

describe("people's data, copied to a replica", () => {
  it.each([
    ['disabled', 'yes'],
    ['disabled', 'no'],
    ['on-empty-db', 'yes'],
    ['on-empty-db', 'no'],
    ['swapdb', 'yes'],
    ['swapdb', 'no'],
  ])('are all there, and nothing else, with repl-diskless-load %s and repl-diskless-sync %s', (load, diskless) => {
    const network = new MemoryNetwork(dataCommands)
    const primary = network.node(7000, { 'repl-diskless-sync': diskless })
    const replica = network.node(7001, { 'repl-diskless-load': load })
    fillWithPeopleData(primary)
    if (load !== 'on-empty-db') replica.runIn(1, ['SET', 'own', 'data'])
    replica.replication.becomeReplicaOf('127.0.0.1', 7000)
    for (let turns = 0; turns < 30; turns++) {
      network.time.turn()
      primary.run('APPEND', `{user:${turns % 3}}:log`, `written in turn ${turns}`)
    }
    network.time.pass(1000)
    expect(replica.replication.linkStatus).toBe('up')
    expect(contentOf(replica)).toEqual(contentOf(primary))
  })
})
