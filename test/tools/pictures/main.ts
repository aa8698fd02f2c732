import { writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { startSandbox, Workbench } from '../../e2e/workbench.ts'
import type { Look } from '../support/browser.ts'
import { FIRST_PORT, type Scene, SCENES } from './scenes.ts'

/* `npm run pictures [-- GUIDE…]` takes the pictures of docs/guide from the real app: all, or those of the named guides. */

const ROOT = join(import.meta.dirname, '../../..')
const STEP_TIMEOUT_MS = 90_000
const wanted = process.argv.slice(2)

const unknown = wanted.find((name) => !SCENES.some(({ guide }) => guide === name))
if (unknown !== undefined) throw new Error(`No guide is named ${unknown}.`)

for (const { guide, isTranslated, prepare, arrange } of SCENES) {
  if (wanted.length > 0 && !wanted.includes(guide)) continue
  await using afterScene = new AsyncDisposableStack()
  const env = (await prepare?.(afterScene)) ?? {}
  await takePicture(`${guide}.webp`, 'en-US', arrange, env)
  if (isTranslated) await takePicture(`${guide}.zh-CN.webp`, 'zh-CN', arrange, env)
}

/** Each picture has an app of its own, because a reader may begin with any guide. */
async function takePicture(
  file: string,
  locale: Look['locale'],
  arrange: Scene['arrange'],
  env: Record<string, string>,
): Promise<void> {
  const workbench = await Workbench.open(env)
  try {
    const { page } = await workbench.visit({ width: 1366, height: 860, colorScheme: 'light', locale })
    page.setDefaultTimeout(STEP_TIMEOUT_MS)
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const [port] = await startSandbox(page)
    if (port !== FIRST_PORT) throw new Error(`The guides name the ports from ${FIRST_PORT}; stop what listens there.`)
    await using afterPicture = new AsyncDisposableStack()
    await arrange(page, afterPicture)
    if (workbench.problems.length > 0) throw new Error(`The page complained: ${workbench.problems.join('; ')}`)
    await refuseLocalPaths(page)
    writeFileSync(join(ROOT, 'docs/guide/pictures', file), await captureWebp(page))
    process.stdout.write(`${file}\n`)
  } finally {
    await workbench.close()
  }
}

async function refuseLocalPaths(page: Page): Promise<void> {
  const fields = await page.locator('input, textarea').evaluateAll((all) => all.map((field) => field.value))
  const shown = [await page.locator('body').innerText(), ...fields].join('\n')
  const folders = [ROOT, homedir(), tmpdir()]
  const line = shown.split('\n').find((each) => folders.some((folder) => each.includes(`${folder}/`)))
  if (line !== undefined) throw new Error(`The page shows a path of this machine: ${line}`)
}

/** WebP is a third of the size of Playwright's PNG. */
async function captureWebp(page: Page): Promise<Buffer> {
  await page.mouse.move(0, 0)
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))
  const devTools = await page.context().newCDPSession(page)
  const { data } = await devTools.send('Page.captureScreenshot', { format: 'webp', quality: 80 })
  return Buffer.from(data, 'base64')
}
