import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import pinned from '../../../src-main/cli/pinned/electron.json' with { type: 'json' }
import { builtSlotscope, isMissing, type Running, start } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const { version } = pinned.packages['node_modules/electron']
const ARCHIVE = `electron-v${version}-${process.platform}-${process.arch}.zip`

/** The first desktop start of an installed package. npm brings Electron's installer; a mirror on this machine has a stand-in for the binary. */
describe.skipIf(isMissing('python3', 'fetching Electron') || process.platform === 'win32')(
  'the first desktop start',
  () => {
    let folder: string
    let mirror: Server
    let archive: Buffer
    let checksum: string
    const asked: string[] = []

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'slotscope-fetch-'))
      mkdirSync(join(folder, 'app'))
      for (const name of ['bin', 'out', 'package.json'])
        cpSync(join(builtSlotscope(), '../..', name), join(folder, 'app', name), { recursive: true })
      copyFileSync(join(ROOT, 'test/tools/support/electron-stand-in.js'), join(folder, 'electron'))
      writeFileSync(join(folder, 'version'), version)
      execFileSync('python3', ['-m', 'zipfile', '-c', 'electron.zip', 'electron', 'version'], { cwd: folder })
      archive = readFileSync(join(folder, 'electron.zip'))
      checksum = createHash('sha256').update(archive).digest('hex')
      mirror = createServer(({ url = '' }, response) => {
        asked.push(url)
        response.end(url.endsWith('SHASUMS256.txt') ? `${checksum} *${ARCHIVE}\n` : archive)
      })
      await new Promise<void>((resolve) => mirror.listen(0, '127.0.0.1', resolve))
    })
    afterAll(() => {
      mirror?.close()
      rmSync(folder, { recursive: true, force: true })
    })

    const startDesktop = (): Running =>
      start(process.execPath, [join(folder, 'app/bin/slotscope.js'), '--port', '0', '--', '--no-sandbox'], {
        env: {
          DISPLAY: ':0',
          SLOTSCOPE_HOME: join(folder, 'home'),
          ELECTRON_STAND_IN: 'opens',
          electron_config_cache: join(folder, 'cache'),
          ELECTRON_MIRROR: `http://127.0.0.1:${(mirror.address() as AddressInfo).port}/`,
          electron_use_remote_checksums: '1',
        },
      })

    it('serves the page if the download is damaged, and leaves nothing behind', async () => {
      const right = checksum
      checksum = right.replace(/^./, (digit) => (digit === '0' ? '1' : '0'))
      const app = startDesktop()
      await until(
        `it gives up: ${app.output()}`,
        () => /No desktop window \(Electron can’t be fetched: .*; the workbench is at http/.test(app.output()),
        100_000,
      )
      await app.stop()
      expect(readdirSync(join(folder, 'home/programs'))).toEqual([])
      checksum = right
    })

    it('fetches Electron once', async () => {
      const first = startDesktop()
      await until(`a window opens: ${first.output()}`, () => first.output().includes('a window opens'), 100_000)
      expect(first.output()).toContain(`slotscope: fetching Electron ${version} for the desktop window, once`)
      expect(await first.stop()).toBe(0)
      expect(asked).toContain(`/v${version}/${ARCHIVE}`)
      asked.length = 0
      const second = startDesktop()
      await until('a window opens again', () => second.output().includes('a window opens'))
      expect(second.output()).not.toContain('fetching')
      expect(await second.stop()).toBe(0)
      expect(asked).toEqual([])
    })
  },
)
