import type { Redis } from 'ioredis'
import { expect } from 'vitest'
import type { BridgePage } from '../services/bridge-page.ts'
import { receiveText, sendText } from './page-texts.ts'

/** What holds on every server that has JSON documents. */
export async function expectJsonEditing(
  page: BridgePage,
  connectionId: string,
  client: Pick<Redis, 'call'>,
): Promise<void> {
  const at = { connectionId, key: 'doc', place: { type: 'ReJSON-RL' } } as const
  await client.call('JSON.SET', 'doc', '$', '{"id":9007199254740993,"name":"键","state":"new"}')
  await client.call('EXPIRE', 'doc', 1000)
  expect((await page.value('values.head', at)).type).toBe('ReJSON-RL')
  expect(await page.value('values.open', at)).toMatchObject({ formats: ['json'], canBeEdited: true })
  const { form, version, transfer } = await page.value('values.beginEdit', { ...at, as: 'json', isGzip: false })
  const text = (await receiveText(page, transfer)).replace('new', 'paid')
  const save = async () => page.value('values.save', { ...at, form, version, transfer: await sendText(page, text) })
  expect([await save(), await save()]).toEqual(['done', 'changed'])
  expect(await client.call('JSON.GET', 'doc')).toBe('{"id":9007199254740993,"name":"键","state":"paid"}')
  expect(await client.call('TTL', 'doc')).toBeGreaterThan(900)
}
