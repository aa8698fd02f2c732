import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'

/** A newer AppImage, as far as an updater can tell. */
const PROGRAM = Buffer.from('the next version')

/** The real updater, an installed AppImage as it finds it on Linux, and a publisher's server. Electron is a stand-in. */
describe.skipIf(process.platform !== 'linux')('updates', () => {
  let home: string
  let server: Server
  let asked: string[]
  let offered: { readonly version: string; readonly sha512: string }

  beforeEach(async () => {
    home = mkdtempSync(join(tmpdir(), 'slotscope-updates-'))
    mkdirSync(join(home, 'resources'))
    writeFileSync(join(home, 'Slotscope.AppImage'), 'the installed version')
    asked = []
    offered = { version: '1.1.0', sha512: createHash('sha512').update(PROGRAM).digest('base64') }
    server = createServer((request, response) => {
      const path = new URL(request.url!, 'http://localhost').pathname
      asked.push(path)
      if (path === '/latest-linux.yml')
        response.end(
          JSON.stringify({
            version: offered.version,
            files: [{ url: 'next.AppImage', sha512: offered.sha512, size: PROGRAM.length }],
          }),
        )
      else if (path === '/next.AppImage') response.end(PROGRAM)
      else response.writeHead(404).end()
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  })

  afterEach(() => {
    server.closeAllConnections()
    server.close()
    rmSync(home, { recursive: true, force: true })
  })

  const publish = (): void => {
    const { port } = server.address() as AddressInfo
    writeFileSync(
      join(home, 'resources/app-update.yml'),
      `provider: generic\nurl: http://127.0.0.1:${port}\nupdaterCacheDirName: slotscope-updater\n`,
    )
  }
  const startApp = (): Promise<{ stdout: string; stderr: string }> => {
    const env = {
      ...process.env,
      UPDATING_APP_HOME: home,
      XDG_CACHE_HOME: join(home, 'cache'),
      APPIMAGE: join(home, 'Slotscope.AppImage'),
    }
    return promisify(execFile)(process.execPath, [join(import.meta.dirname, 'updating-app.ts')], { env })
  }
  const fetched = (): string => join(home, 'cache/slotscope-updater/pending')

  it('are not looked for in a package without a publisher', async () => {
    expect(await startApp()).toEqual({ stdout: '', stderr: '' })
    expect(asked).toEqual([])
  })

  it('are fetched and announced, and wait for the app to quit', async () => {
    publish()
    const { stdout, stderr } = await startApp()
    expect(stderr).toBe('')
    expect(JSON.parse(stdout)).toEqual({
      title: 'Slotscope is ready to update',
      body: 'Version 1.1.0 will be installed when you quit.',
    })
    expect(readFileSync(join(fetched(), 'next.AppImage'))).toEqual(PROGRAM)
    expect(readFileSync(join(home, 'Slotscope.AppImage'), 'utf8')).toBe('the installed version')
  })

  it('are left alone when they are no newer', async () => {
    publish()
    offered = { ...offered, version: '1.0.0' }
    expect(await startApp()).toEqual({ stdout: '', stderr: '' })
    expect(asked).toEqual(['/latest-linux.yml'])
  })

  it('are refused when their content is not what was published, and the app goes on', async () => {
    publish()
    offered = { ...offered, sha512: createHash('sha512').update('something else').digest('base64') }
    const { stdout, stderr } = await startApp()
    expect(stdout).toBe('')
    expect(stderr).toMatch(/^no update: .*sha512 checksum mismatch/)
    expect(existsSync(fetched()) ? readdirSync(fetched()) : []).toEqual([])
  })

  it('that can’t be looked for are told to the log only', async () => {
    publish()
    server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
    const { stdout, stderr } = await startApp()
    expect(stdout).toBe('')
    expect(stderr).toMatch(/^no update: .*ECONNREFUSED/)
  })
})
