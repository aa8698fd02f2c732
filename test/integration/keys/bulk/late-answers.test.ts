import { execFileSync } from 'node:child_process'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { isMissing } from '../../../tools/support/program.ts'
import { cliProgram, isKindMissing } from '../../../tools/support/server-kinds.ts'
import { startRelay } from '../../../tools/support/tcp-relay.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { FAKETIME, startWithClock } from '../../../tools/support/wrong-clock.ts'
import { BulkLab } from './bulk-lab.ts'

const WHAT = 'bulk work with slow servers'
const IMPORT = { kind: 'import', fileName: 'keys', replaces: false } as const
const ORDERS = Buffer.from('key,type,value,ttl\norder,string,pending,600\nitems,list,"[""a""]",600\n')

let lab: BulkLab
beforeAll(async () => void (lab = await BulkLab.open()))
afterAll(() => lab.close())

for (const kind of variants(['redis-6.2', 'valkey-9'], 'redis-6.2'))
  describe.skipIf(isKindMissing(kind, WHAT))(`an import whose writes have waited at ${kind}`, () => {
    it.each(['~* +@all', '~* +@all -time'])('leaves alone what a client writes after them: %s', async (rules) => {
      const target = await lab.standalone(kind)
      const id = await lab.connectAs(target, rules)
      await lab.upload(Buffer.from('key,value,ttl\norder,pending,600\n'))
      await target.client.call('CLIENT', 'PAUSE', '1500', 'WRITE')
      const jobId = await lab.start(id, IMPORT, 'normal')
      await until('the key is there', async () => (await target.client.exists('order')) === 1)
      await target.client.set('order', 'shipped')
      await lab.ended(jobId)
      expect([await target.client.get('order'), await target.client.ttl('order')]).toEqual(['shipped', -1])
    })
  })

it.skipIf(isKindMissing('redis-8.8', WHAT))('writes a key whose name is free right after its refusal', async () => {
  const target = await lab.standalone('redis-8.8')
  await target.client.hset('taken', 'old', 1)
  const relay = await startRelay(target.port, 0, undefined, (chunk) => {
    if (chunk.includes('TYPE\r\n$5\r\ntaken'))
      execFileSync(cliProgram('redis-8.8'), ['-p', String(target.port), 'hdel', 'taken', 'old'])
  })
  onTestFinished(() => relay.close())
  const job = await lab.import(await lab.connect(relay.port), Buffer.from('key,value\ntaken,new\n'))
  expect([job.total, await target.client.get('taken')]).toMatchObject([{ done: 1, skipped: 0 }, 'new'])
})

describe.skipIf(isKindMissing('redis-8.8', WHAT) || isMissing(FAKETIME, WHAT))('expiries', () => {
  it.each(['+400s', '-900s'])('hold at a target whose clock is off by %s', async (offset) => {
    const source = await lab.standalone('redis-8.8')
    const target = await startWithClock(offset, 'redis-8.8', ['--save', ''])
    const id = await lab.connect(target.port)
    await source.client.set('copied', 'v', 'EX', 600)
    expect([(await lab.import(id, ORDERS)).state, (await lab.copy(source.id, id)).state]).toEqual([
      'complete',
      'complete',
    ])
    for (const key of ['order', 'items', 'copied']) expect(await target.call('ttl', key)).toBeCloseTo(590, -1.5)
  })

  it('that a target without TIME has put off are reported', async () => {
    const target = await lab.standalone('redis-8.8')
    const id = await lab.connectAs(target, '~* +@all -time')
    await lab.upload(Buffer.from('key,value,ttl\norder,pending,600\n'))
    await target.client.call('CLIENT', 'PAUSE', '6000', 'WRITE')
    const job = await lab.run(id, IMPORT)
    expect([job.state, await lab.reasons(job)]).toEqual(['incomplete', [expect.stringContaining('another expiry')]])
  })

  it.each([
    ['key', 'held up'],
    ['field', ':4999'],
  ])('of a %s are not put off by a slow answer of the source', async (what, part) => {
    const [source, target] = await Promise.all([lab.standalone('redis-8.8'), lab.standalone('redis-8.8')])
    let isHeld = false
    const relay = await startRelay(source.port, 0, undefined, (chunk) => {
      if (isHeld || !chunk.includes(part)) return
      isHeld = true
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4000)
    })
    onTestFinished(() => relay.close())
    const id = await lab.connect(relay.port)
    const expiresAtMs = Date.now() + 499_990_000
    await (what === 'key'
      ? source.client.set('k', 'held up', 'PXAT', expiresAtMs)
      : source.client.pipeline().hset('k', 'f', 'v').call('HPEXPIREAT', 'k', expiresAtMs, 'FIELDS', 1, 'f').exec())
    expect([(await lab.copy(id, target.id)).state, isHeld]).toEqual(['complete', true])
    expect(
      Number(
        await (what === 'key'
          ? target.client.call('PEXPIRETIME', 'k')
          : target.client.call('HPEXPIRETIME', 'k', 'FIELDS', 1, 'f')),
      ) - expiresAtMs,
    ).toBeLessThan(3000)
  })
})
