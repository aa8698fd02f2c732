import { expect, it, onTestFinished } from 'vitest'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { startNodes, stopNodes } from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { WAIT } from '../waiting.ts'
import { connectTo, Workbench } from '../workbench.ts'

const LOOK = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' } as const

it.skipIf(isMissing(CHROMIUM, 'the next start'))(
  'opens a saved connection again as it was: read-only, and in the database that was chosen',
  async () => {
    const [server] = await startNodes('redis-server', 1, ['--save', ''])
    onTestFinished(() => stopNodes([server]))
    const workbench = await Workbench.open()
    onTestFinished(() => workbench.close())
    const { page: first, context } = await workbench.visit(LOOK)
    await connectTo(first, server.port, 'shop')
    await first.getByTestId('tab-keys').click()
    await first.getByTestId('keys-database').selectOption('3')
    await first.getByTestId('read-only-switch').click()
    await first.locator('[data-testid=read-only-switch][aria-pressed=true]').waitFor(WAIT)
    await first.goto('about:blank')

    // Another browser ends the connection, as the end of the app would. The port stays, and with it what the page has stored.
    const { page: other } = await workbench.visit(LOOK)
    await other.getByRole('button', { name: 'Disconnect shop' }).dispatchEvent('click')
    await other.getByTestId('rail-connection').waitFor({ state: 'detached' })

    const next = await context.newPage()
    await next.goto(workbench.url)
    await next.getByTestId('go-on').click()
    await next.getByTestId('keys-database').waitFor(WAIT)
    await next.keyboard.press('Control+Backquote')
    await next.keyboard.type('set resumed 1\n')
    const screen = await until('it has answered', async () => {
      const shown = await terminalText(next)
      return /resumed 1\n./.test(shown) && shown
    })
    expect(screen).toMatch(/\[3\]> set resumed 1\n.*read-only/i)
    expect(await next.getByTestId('keys-database').inputValue()).toBe('3')
  },
  120_000,
)
