import { Cluster, Redis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { picturesOf } from '../pictures-of.ts'
import { WAIT } from '../waiting.ts'
import { startSandbox, Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

it.skipIf(isMissing(CHROMIUM, 'the report of a proxy in the page'))(
  'the report of a proxy names a failover, and a client that needed too much memory',
  { timeout: 180_000 },
  async () => {
    const workbench = await Workbench.open()
    onTestFinished(() => workbench.close())
    const { page } = await workbench.visit({ locale: 'en-US', colorScheme: 'light', width: 1440, height: 900 })
    const [ports, port] = [await startSandbox(page), await freePortRow(8)]
    await showView(page, 'proxy')
    await page.getByTestId('proxy-port').fill(String(port))
    await page.getByTestId('proxy-memory').fill('32')
    await picturesOf(page, 'proxy-memory')
    await page.getByTestId('proxy-start').click()
    await page.getByTestId('proxy-address').waitFor()

    const application = new Cluster([{ host: '127.0.0.1', port }], { slotsRefreshTimeout: 20_000 }).on(
      'error',
      () => undefined,
    )
    const [replica, greedy] = [
      new Redis({ port: ports.at(-1)! }),
      new Redis({ port, retryStrategy: null }).on('error', () => undefined),
    ]
    onTestFinished(() => [application, replica, greedy].forEach((client) => client.disconnect()))
    await application.set('a', 1)
    await expect(greedy.echo('x'.repeat(6_000_000))).rejects.toThrow('more than the 16 MB that one client may use')
    await replica.cluster('FAILOVER')
    await expect
      .poll(() => page.getByTestId('finding').allInnerTexts(), WAIT)
      .toEqual([
        expect.stringContaining(`to 127.0.0.1:${ports.at(-1)}`),
        expect.stringContaining('The proxy disconnected clients'),
      ])
    await picturesOf(page, 'proxy-failover')
    expect(workbench.problems).toEqual([])
  },
)
