import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { CHROMIUM, screenshot } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { seriousFindings } from '../accessible.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

const INPUTS = join(import.meta.dirname, '../../unit/deploy/review/inputs')

describe.skipIf(isMissing(CHROMIUM, 'the review in the page')).each(storyLooks('zh dark 1024'))(
  'the review of files: $locale, $colorScheme, $width',
  (look) => {
    it('shows problems, roles, slots and what was not judged', { timeout: 120_000 }, async () => {
      const workbench = await Workbench.open()
      onTestFinished(() => workbench.close())
      const { page } = await workbench.visit(look)
      const isEnglish = look.locale === 'en-US'
      const shownFor = async (input: string, codes: readonly string[]): Promise<string> => {
        await page.getByTestId('review-folder').setInputFiles(join(INPUTS, input))
        await expect
          .poll(() => page.getByTestId('finding').evaluateAll((all) => all.map((each) => each.dataset['code'])), WAIT)
          .toEqual(codes)
        await screenshot(page, `review-${input}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
        expect(await seriousFindings(page, '#view-panel')).toEqual([])
        const text = await page.locator('#view-panel').innerText()
        if (!isEnglish) expect(text).not.toMatch(/\b(the|is|and|of|line)\b/)
        return text
      }
      await showView(page, 'deploy')
      await page.getByTestId('deploy-page-review').click()

      expect(await shownFor('mount-from-wrong-folder', ['missing-mount', 'unused-file'])).toContain(
        isEnglish ? 'Not judged' : '未能判断',
      )
      expect(await shownFor('trailing-comment', ['refused-setting', 'refused-setting'])).toContain('cluster-enabled')
      expect(await shownFor('sentinel', ['few-sentinels', 'roles-not-kept', 'watched-addresses-not-kept'])).toContain(
        isEnglish ? '1 primary, 1 replica, 1 sentinel' : '1 个哨兵',
      )
      expect(await page.getByTestId('review-caution').innerText()).toContain(
        isEnglish ? 'hold no keys yet' : '还没有键',
      )
      expect(await shownFor('nodes-conf', ['slots-failed', 'few-primaries', 'node-failing'])).toContain('8192-16383')
      await page
        .getByTestId('review-paste')
        .fill(`${'a'.repeat(40)} 10.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-16382`)
      await page.locator('[data-code=slots-uncovered]').waitFor()
      await screenshot(page, `review-pasted-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
      expect(workbench.problems).toEqual([])
    })
  },
)
