import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { threePrimaries } from './filled-cluster.ts'
import { expectSuccess } from './move-lab.ts'

const KINDS = ['redis-7.4', 'valkey-9'] as const

describe.skipIf(KINDS.some((kind) => isKindMissing(kind, 'hashes whose fields expire')))(
  'a hash whose fields have all expired since the backup',
  () => {
    it.each(KINDS)('is left out at %s, and replaces nothing', async (kind) => {
      const { cluster, source } = await threePrimaries(kind)
      const folder = join(cluster.journalFolder, 'backup')
      for (const key of ['{b}gone', '{b}partly']) await source.call('hset', key, 'one', 1, 'two', 2)
      await source.call('hexpire', '{b}gone', 8, 'fields', 2, 'one', 'two')
      await source.call('hexpire', '{b}partly', 8, 'fields', 1, 'one')
      expectSuccess(await cluster.trib('backup', cluster.address(0), folder))
      await until('the fields have expired', async () => (await source.call('hget', '{b}partly', 'one')) === null)
      await source.call('flushall')
      await source.call('hset', '{b}gone', 'new', 3)
      const { stdout } = await cluster.trib('restore', cluster.address(0), folder, '--replace', '--renew-ttl', '--yes')
      expect(stdout).toContain('Fields of hashes keep their expiry times')
      expect([await source.call('hget', '{b}gone', 'new'), await source.call('hget', '{b}partly', 'two')]).toEqual([
        '3',
        '2',
      ])
      expect(stdout).toMatch(/Left out: 1 key whose fields have all expired.*1 key restored/s)
    })
  },
)
