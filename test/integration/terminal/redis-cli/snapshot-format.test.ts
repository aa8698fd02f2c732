import { join } from 'node:path'
import { expect, it } from 'vitest'
import { slotscope } from '../../../tools/support/program.ts'
import { describeOn } from '../../trib/on-kinds.ts'
import { threePrimaries } from '../../trib/safety/filled-cluster.ts'

describeOn(['valkey-9.0', 'valkey-9'], '--rdb on %s', (kind) => {
  it('saves a hash field that has an expiry', async () => {
    const { cluster, source } = await threePrimaries(kind, 0, ['--repl-diskless-sync-delay', '0'])
    const file = join(cluster.journalFolder, 'dump.rdb')
    await source.call('hsetex', '{b}', 'ex', 9999, 'fields', 1, 'field', 'value')
    expect((await slotscope(['cli', '-p', String(source.port), '--rdb', file])).code).toBe(0)
    expect(await slotscope(['compare', file, cluster.address(0)])).toMatchObject({ code: 0 })
  })
})
