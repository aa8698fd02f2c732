import { afterAll, beforeAll, expect, it } from 'vitest'
import { WorkbenchLab } from './workbench-lab.ts'

let lab: WorkbenchLab

beforeAll(async () => void (lab = await WorkbenchLab.open({ name: 'tour', replicas: 0 })))
afterAll(() => lab.close())

it('sample keys go only into a sandbox that may be written to, and only once', async () => {
  const { page, connectionId, sandbox } = lab
  const other = await page.value('connection.open', { host: '127.0.0.1', port: sandbox.nodes[0]!.port })
  expect(await page.call('tour.samples', { connectionId: other.connectionId })).toMatchObject({
    ok: false,
    code: 'REFUSED',
  })
  await page.value('connection.update', { connectionId, readOnly: true })
  expect(await page.call('tour.samples', { connectionId })).toMatchObject({ ok: false, code: 'READ_ONLY' })
  await page.value('connection.update', { connectionId, readOnly: false })
  expect([
    await page.value('tour.samples', { connectionId }),
    await page.value('tour.samples', { connectionId }),
  ]).toEqual([{ addedCount: 15 }, { addedCount: 0 }])
})
