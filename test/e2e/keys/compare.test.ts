import { describe, expect, it, onTestFinished } from 'vitest'
import { folder, run, saved, server } from '../../integration/keys/compare/compare-lab.ts'
import { planted } from '../../integration/keys/compare/planted.ts'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { smallKeys, writeRouted } from '../../tools/support/routed-writer.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { storyLooks } from '../story-looks.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'
import { lookAt, savedBy } from './sizes-looks.ts'

const HOSTILE_KEY = '=<img src=x onerror=alert(1)>'
const isSkipped = isMissing(CHROMIUM, 'comparing in the page') || isKindMissing('valkey-9', 'comparing in the page')

describe.skipIf(isSkipped).each(storyLooks('en light 1440'))('$locale, $colorScheme, $width', (look) => {
  it('compares two connections, and reads and compares an RDB file', { timeout: 240_000 }, async () => {
    const [source, target] = await Promise.all([server('valkey-9'), server('slotscope')])
    const plan = planted(1)
    const both = [...smallKeys(500, Date.now() + 7_200_000), ...plan.both]
    await writeRouted(source, [...both, ['SET', HOSTILE_KEY, 'x'.repeat(50_000)]])
    await writeRouted(target, [...both, ...plan.target])
    const workbench = await Workbench.open()
    onTestFinished(() => workbench.close())
    const { page } = await workbench.visit(look)
    const by = (id: string) => page.getByTestId(id)
    const until = (id: string, attribute: string) =>
      page.locator(`[data-testid=${id}][data-${attribute}]`).waitFor(WAIT)
    await connectTo(page, target.port)
    await connectTo(page, source.port)
    await by('tab-keys').click()
    await by('keys-page-compare').click()
    await lookAt(workbench, page, look, 'compare-empty')

    await by('compare-lag').fill('600')
    await by('compare-start').click()
    await by('compare-stop').click()
    await until('compare-summary', 'verdict=incomplete')
    await by('compare-lag').fill('1')
    await by('compare-start').click()
    await until('compare-summary', 'state=done')
    expect(await by('compare-difference').count()).toBe(11)
    await lookAt(workbench, page, look, 'compare')
    expect(await savedBy(page, 'compare-differences-save')).toContain(
      `\r\nmissing,key,0,"""${HOSTILE_KEY}""",string\r\n`,
    )

    await run(source, 'SELECT 2', 'SET elsewhere 1')
    const path = await saved(source)
    await by('compare-other').selectOption('')
    await by('compare-path').fill(path)
    await by('compare-start').click()
    await until('compare-summary', 'verdict=equal')
    expect(await by('compare-summary').innerText()).toContain('511')

    await by('keys-page-sizes').click()
    await by('sizes-origin').selectOption('true')
    await by('rdb-path').fill(folder())
    await by('rdb-start').click()
    await until('rdb-summary', 'state=failed')
    await by('rdb-path').fill(`"${path}"`)
    await by('rdb-shard-count').fill('5')
    await by('rdb-start').click()
    await until('rdb-summary', 'state=done')
    expect(await by('rdb-shards').locator('tbody tr').count()).toBe(5)
    expect(await by('rdb-biggest').locator('tbody tr').first().innerText()).toContain(HOSTILE_KEY)
    await lookAt(workbench, page, look, 'rdb')
    expect(await savedBy(page, 'rdb-prefixes-save')).toContain('\r\nuser:,350,')
  })
})
