import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { Workbench } from '../workbench.ts'
import { openSandboxKeys, type SandboxKeys } from './sandbox-keys.ts'

describe.skipIf(isMissing(CHROMIUM, 'selecting keys')).each(storyLooks('zh dark 1024'))(
  'selected keys: $locale, $colorScheme, $width',
  { timeout: 240_000 },
  (look) => {
    let workbench: Workbench
    let page: SandboxKeys['page']
    let client: SandboxKeys['client']
    let click: SandboxKeys['click']
    let shows: SandboxKeys['shows']
    let inDialog: SandboxKeys['inDialog']
    let submit: SandboxKeys['submit']
    let lookAt: SandboxKeys['lookAt']

    beforeAll(async () => {
      workbench = await Workbench.open()
      ;({ page, client, click, shows, inDialog, submit, lookAt } = await openSandboxKeys(workbench, look))
    }, 180_000)
    afterAll(async () => {
      client?.disconnect()
      await workbench?.close()
    })

    it('Delete means the key that was clicked, although the rows have moved', async () => {
      await client.set('moved\\m', 1)
      await page.getByTestId('keys-pattern').fill('moved\\')
      await page.keyboard.press('Enter')
      await page.getByTestId('key-row').filter({ hasText: 'moved' }).click()
      await client.set('moved\\a', 1)
      await page.getByTestId('keys-refresh').click()
      await expect.poll(() => page.getByTestId('key-row').count(), WAIT).toBe(2)
      await page.getByTestId('key-rows').press('Delete')
      await submit()
      expect([await client.exists('moved\\a'), await client.exists('moved\\m')]).toEqual([1, 0])
    })

    it('chosen keys are deleted, and no others; F2 renames one', async () => {
      const names = Array.from({ length: 8 }, (_, at) => `pick-${at}`)
      for (const name of names) await client.set(name, 1)
      const row = (at: number) => page.getByTestId('key-row').filter({ hasText: names[at] })
      const present = async () => (await Promise.all(names.map((name) => client.exists(name)))).join('')
      await page.getByTestId('keys-pattern').fill('pick-')
      await page.keyboard.press('Enter')
      await row(7).waitFor()
      await row(1).click()
      await row(4).click({ modifiers: ['Shift'] })
      await row(6).click({ modifiers: ['Control'] })
      await lookAt('selected', '[data-testid=keys-selected]')
      await page.keyboard.press('Delete')
      expect(await page.getByTestId('keys-to-delete').locator('li').allInnerTexts()).toEqual(
        [1, 2, 3, 4, 6].map((at) => names[at]),
      )
      await lookAt('delete-keys', '[data-testid=value-dialog]')
      await submit()
      expect([await present(), await page.getByTestId('keys-selected').count()]).toEqual(['10000101', 0])
      await expect.poll(() => page.getByTestId('key-row').count(), WAIT).toBe(3)

      await row(5).click()
      await page.keyboard.press('F2')
      await inDialog('name').fill('picked')
      await lookAt('rename')
      await submit()
      await row(5).waitFor({ state: 'detached' })
      await row(7).click({ button: 'right' })
      await page.getByRole('menuitem', { name: /^(Delete|删除)…/ }).click()
      await submit()
      expect([await present(), await client.get('picked')]).toEqual(['10000000', '1'])
    })

    it('a copy does not join a selection by itself, and a range begins anew after a deletion', async () => {
      for (const at of [1, 2, 3, 4]) await client.set(`own-${at}`, 1)
      const row = (name: string) => page.getByTestId('key-row').filter({ has: page.getByText(name, { exact: true }) })
      await page.getByTestId('keys-pattern').fill('own-*')
      await page.keyboard.press('Enter')
      await row('own-1').click()
      await shows('value-name', 'own-1')
      await click('value-duplicate')
      await inDialog('name').fill('own-copy')
      await submit()
      await row('own-copy').waitFor(WAIT)
      for (const name of ['own-1', 'own-2']) await row(name).click({ modifiers: ['Control'] })
      await page.keyboard.press('Delete')
      await submit()
      await row('own-2').waitFor({ state: 'detached' })
      for (const name of ['own-3', 'own-4']) await row(name).click({ modifiers: ['Shift'] })
      await shows('keys-selected', '2')
      await page.keyboard.press('Escape')
      expect(await client.exists('own-copy')).toBe(1)
    })

    it('a key that was renamed, copied or kept out of the search is not deleted with all that it has found', async () => {
      for (const at of [1, 2, 3, 4]) await client.set(`old-${at}`, 1, 'EX', 600)
      const openRow = async (name: string) => {
        await page.getByTestId('key-row').filter({ hasText: name }).click()
        await shows('value-name', name)
      }
      await page.getByTestId('keys-pattern').fill('old-*')
      await page.getByTestId('keys-expiry').selectOption('some')
      for (const [action, name, to] of [
        ['rename', 'old-1', 'kept-1'],
        ['duplicate', 'old-2', 'saved-2'],
      ]) {
        await openRow(name)
        await click(`value-${action}`)
        await inDialog('name').fill(to)
        await submit()
        await shows('value-name', to)
      }
      await openRow('old-3')
      await click('value-expiry')
      await inDialog('unit').selectOption('never')
      await submit()
      await expect.poll(() => page.getByTestId('key-row').count(), WAIT).toBe(2)
      await page.getByTestId('key-rows').press('Control+a')
      await page.getByTestId('keys-selected').waitFor(WAIT)
      await page.keyboard.press('Delete')
      await submit()
      const names = ['kept-1', 'old-2', 'saved-2', 'old-3', 'old-4']
      expect(await Promise.all(names.map((name) => client.exists(name)))).toEqual([1, 0, 1, 1, 0])
      await page.getByTestId('keys-expiry').selectOption({ index: 0 })
    })
  },
)
