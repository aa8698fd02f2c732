import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { ByteSource } from '../../../src-main/engine/replication/rdb/byte-source.ts'
import { objectTypeOf } from '../../../src-main/engine/replication/rdb/object-type.ts'
import { RdbRecords } from '../../../src-main/engine/replication/rdb/rdb-records.ts'
import { skipObject } from '../../../src-main/engine/replication/rdb/skip-object.ts'
import { readString } from '../../../src-main/engine/replication/rdb/string-encoding.ts'
import { scanRdbFile } from '../../../src-main/keys/rdb/scan-file.ts'
import { newestData } from '../../tools/support/kind-data.ts'
import { drawPeopleKeys } from '../../tools/support/people-data/people-keys.ts'
import { ServerData } from '../../tools/support/people-data/server-data.ts'
import { slotscope } from '../../tools/support/program.ts'
import { smallKeys, writeRouted } from '../../tools/support/routed-writer.ts'
import { Seeded } from '../../tools/fuzz/seeded.ts'
import { ALL_REAL_KINDS, isKindMissing } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { cluster, folder, run, saved, server } from './compare/compare-lab.ts'

const reportOf = async (...args: string[]) => JSON.parse((await slotscope(['sizes', '--json', ...args])).stdout)

/** Without the fast path, and without a window. */
function plainlyRead(path: string) {
  const [source, keys] = [new ByteSource(readFileSync(path)), new Array<unknown>()]
  const records = new RdbRecords(source)
  for (let typeByte; (typeByte = records.next(source)) !== 'end';) {
    if (typeByte === undefined) continue
    const name = readString(source)
    const valueAt = source.at
    const { length, looseCount, ...size } = skipObject(source, objectTypeOf(typeByte, records.version))
    const textBytes = size.moduleType === undefined ? size.textBytes : source.at - valueAt
    const { database, frequency, expiresAtMs = Infinity, madeAtMs } = records
    keys.push([name, typeByte, textBytes, length, looseCount, database, frequency, expiresAtMs - madeAtMs!].join())
    records.endKey()
  }
  return keys
}

for (const kind of variants([...ALL_REAL_KINDS, 'slotscope'], 'redis-6.2', 'redis-8.8', 'valkey-9')) {
  it.skipIf(isKindMissing(kind, 'its RDB files'))(
    `counts the keys of ${kind} as it does, and estimates their memory`,
    async () => {
      const node = await server(kind)
      const data = new ServerData(node.port)
      const options = {
        slots: [5, 6000],
        databases: 1,
        nowMs: Date.now() + 3_600_000,
        keyCount: 1500,
        ...newestData(kind),
      }
      await data.write(drawPeopleKeys(new Seeded(5), options)).finally(() => data.close())
      const measure = `local rows = {} for _, key in ipairs(redis.call('keys', '*')) do
      rows[#rows + 1] = {redis.call('type', key).ok, redis.call('memory', 'usage', key, 'samples', 0), redis.call('pttl', key)} end return rows`
      const rows = (await node.call('eval', measure, 0)) as [string, number, number][]
      const report = await reportOf(await saved(node))
      expect(Object.fromEntries(report.types.map(({ name, keyCount }) => [name, keyCount]))).toEqual(
        Object.fromEntries([...Map.groupBy(rows, ([type]) => type)].map(([type, own]) => [type, own.length])),
      )
      expect(report.expiries.at(-1)).toMatchObject({
        within: 'never',
        keyCount: rows.filter((row) => row[2] === -1).length,
      })
      const share = report.sizeBytes / rows.reduce((sum, [, sizeBytes]) => sum + sizeBytes, 0)
      expect(share).toBeGreaterThan(0.7)
      expect(share).toBeLessThan(1.4)
    },
  )
}

describe.skipIf(isKindMissing('redis-8.8', 'slotscope sizes'))('slotscope sizes', () => {
  it('tells what the shards of a cluster will hold, and joins the files of a cluster', async () => {
    const [node, planned, path] = [await server('redis-8.8'), await cluster('redis-8.8', 3), folder()]
    for (const each of [node, planned.nodes[0]]) await writeRouted(each, smallKeys(3000, Date.now() + 60_000_000))
    for (const each of planned.nodes) copyFileSync(await saved(each), join(path, `${each.port}.RDB`))
    const counts = await Promise.all(planned.nodes.map((each) => each.call('dbsize')))
    for (const report of [await reportOf(await saved(node)), await reportOf(path)]) {
      expect([report.shards.map(({ keyCount }) => keyCount), report.remarks]).toEqual([counts, []])
      expect(report.prefixes[0]).toMatchObject({ name: 'user:', keyCount: 2100 })
    }
    expect((await reportOf(path, await saved(node))).remarks).toEqual([expect.stringContaining('counts each time')])
    expect((await slotscope(['sizes', path])).stdout).toMatch(/within a day +│ +300 │/)
    expect((await slotscope(['sizes', path, '--csv', 'expiries'])).stdout).toMatch(/\r\nday,300,\d+\r\nnever,2700,/)
  })

  it.each(['noeviction', 'allkeys-lfu', 'allkeys-lru'])(
    'reads small keys on its fast path as on the general one, under %s',
    async (policy) => {
      const [node, keys] = [await server('redis-8.8'), new Array<unknown>()]
      await node.call('config', 'set', 'maxmemory-policy', policy)
      const data = new ServerData(node.port)
      const options = {
        slots: [5],
        databases: 1,
        nowMs: Date.now() + 3_600_000,
        keyCount: 1500,
        ...newestData('redis-8.8'),
      }
      await data.write(drawPeopleKeys(new Seeded(9), options)).finally(() => data.close())
      await writeRouted(node, smallKeys(80_000, Date.now() + 60_000_000), 2)
      const path = await saved(node)
      await scanRdbFile(path, {
        keys: {
          add: ({ name, typeByte, textBytes, length, looseCount, database, frequency, leftMs }) =>
            keys.push([name, typeByte, textBytes, length, looseCount, database, frequency, leftMs].join()),
        },
      })
      expect(keys.length).toBeGreaterThan(80_000)
      expect(keys).toEqual(plainlyRead(path))
    },
  )

  it('names the offset and the cause for a file that it cannot read, and prints no report', async () => {
    const node = await server('redis-8.8')
    await run(node, 'SET name some-value')
    const whole = readFileSync(await saved(node), 'latin1')
    const keyAt = whole.indexOf('\x00\x04name')
    const path = join(folder(), 'dump.rdb')
    for (const [bytes, words] of [
      [whole.slice(0, keyAt + 9), `ends at offset ${keyAt + 9}, before the end of the record at offset ${keyAt}`],
      [whole.replace('some', 'same'), `the checksum at offset ${whole.length - 8}`],
      [whole.replace('\x00\x04name', '\x63\x04name'), `record at offset ${keyAt}`],
      [whole.replace(/^REDIS00\d\d/, 'REDIS0015'), 'RDB version 15'],
      [gzipSync(whole).latin1Slice(), 'unpack it first'],
      ['', 'no RDB file'],
    ]) {
      writeFileSync(path, bytes, 'latin1')
      expect(await slotscope(['sizes', path])).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining(words) })
    }
  })
})
