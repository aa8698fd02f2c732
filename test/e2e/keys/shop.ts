import type { Cluster } from 'ioredis'
import type { Page } from 'playwright-core'
import { TribCluster } from '../../integration/trib/trib-cluster.ts'
import { Workbench } from '../workbench.ts'

export const SHOP_KIND = 'redis-8.8'
export const WIDE = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' } as const

export interface Shop {
  readonly cluster: TribCluster
  readonly client: Cluster
  readonly workbench: Workbench
  readonly page: Page
  close(): Promise<void>
}

/** A real cluster, and a window in which it is saved as `shop` but not open. */
export async function openShop(environment?: string): Promise<Shop> {
  const [cluster, workbench] = await Promise.all([
    TribCluster.start(SHOP_KIND, { primaries: 3, extra: ['--cluster-node-timeout', '60000'] }),
    Workbench.open(),
  ])
  const [client, { page }] = [cluster.client(), await workbench.visit(WIDE)]
  await page.getByTestId('connect').first().click()
  const dialog = page.getByTestId('connect-dialog')
  await dialog.locator('[name=address]').fill(cluster.address(0))
  await dialog.locator('[name=name]').fill('shop')
  if (environment !== undefined) await dialog.locator('[name=environment]').selectOption(environment)
  await page.getByTestId('connect-save').click()
  await page.getByTestId('rail-saved').waitFor()
  const close = async () => {
    client.disconnect()
    await Promise.all([workbench.close(), cluster.stop()])
  }
  return { cluster, client, workbench, page, close }
}
