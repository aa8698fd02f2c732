import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { launchChromium } from '../test/tools/support/browser.ts'
import { appleIcon, type SizedPicture, windowsIcon } from './icon-files.ts'

/*
 * `node packaging/draw-icons.ts`: draws icon.svg in all sizes that the three systems ask for. Run it after a change of the drawing and commit
 * what it writes, so that building a package needs no browser.
 */
const FOLDER = join(import.meta.dirname, 'icons')
/** From here down fine lines blur: the drawing leaves them out and has a broader ring. */
const SMALL_PX = 48
/** macOS wants a margin around the tile; elsewhere it fills the picture. */
const VIEWS = { apple: '0 0 1024 1024', other: '100 100 824 824' }

const drawing = readFileSync(join(import.meta.dirname, 'icon.svg'), 'utf8')
const browser = await launchChromium()
const page = await browser.newPage()

async function draw(sizePx: number, view: keyof typeof VIEWS): Promise<SizedPicture> {
  await page.setViewportSize({ width: sizePx, height: sizePx })
  await page.setContent(
    `<style>body { margin: 0 } svg { display: block; width: 100vw; height: 100vh }</style>${drawing}`,
  )
  await page.locator('svg').evaluate(
    (svg, [box, name]) => {
      svg.setAttribute('viewBox', box)
      svg.setAttribute('class', name)
    },
    [VIEWS[view], sizePx <= SMALL_PX ? 'small' : ''] as const,
  )
  return { sizePx, png: await page.screenshot({ omitBackground: true }) }
}

const drawAll = async (sizesPx: readonly number[], view: keyof typeof VIEWS): Promise<SizedPicture[]> => {
  const pictures: SizedPicture[] = []
  for (const sizePx of sizesPx) pictures.push(await draw(sizePx, view))
  return pictures
}

mkdirSync(FOLDER, { recursive: true })
for (const { sizePx, png } of await drawAll([16, 24, 32, 48, 64, 128, 256, 512], 'other'))
  writeFileSync(join(FOLDER, `${sizePx}x${sizePx}.png`), png)
writeFileSync(join(FOLDER, 'icon.ico'), windowsIcon(await drawAll([16, 20, 24, 32, 40, 48, 64, 256], 'other')))
writeFileSync(join(FOLDER, 'icon.icns'), appleIcon(await drawAll([32, 64, 128, 256, 512, 1024], 'apple')))
await browser.close()
