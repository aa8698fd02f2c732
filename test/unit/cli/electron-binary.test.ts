import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { findElectron } from '../../../src-main/cli/electron-binary.ts'
import pinned from '../../../src-main/cli/pinned/electron.json' with { type: 'json' }

describe('finding Electron', () => {
  let root: string
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'slotscope-electron-'))
    writeFileSync(join(root, 'package.json'), '{}')
    process.env.SLOTSCOPE_HOME = join(root, 'home')
  })
  afterEach(() => {
    delete process.env.SLOTSCOPE_HOME
    rmSync(root, { recursive: true, force: true })
  })

  /** Electron's package, as npm installs it. */
  const installPackage = (folder: string): string => {
    mkdirSync(join(folder, 'dist'), { recursive: true })
    writeFileSync(join(folder, 'package.json'), '{"name":"electron","main":"index.js"}')
    return folder
  }
  /** What Electron's installer adds. */
  const addBinary = (folder: string): string => {
    writeFileSync(join(folder, 'path.txt'), 'electron')
    writeFileSync(join(folder, 'dist', 'electron'), '')
    chmodSync(join(folder, 'dist', 'electron'), 0o755)
    return join(folder, 'dist', 'electron')
  }

  it('finds none where the package or its binary is missing, and fetches none', () => {
    expect(findElectron(root, {})).toBeUndefined()
    installPackage(join(root, 'node_modules/electron'))
    expect(findElectron(root, {})).toBeUndefined()
  })

  it('takes the one that the user names, then the checkout’s, then the fetched one', () => {
    const { version } = pinned.packages['node_modules/electron']
    const fetched = addBinary(
      installPackage(
        join(root, `home/programs/electron-${version}-${process.platform}-${process.arch}/node_modules/electron`),
      ),
    )
    expect(findElectron(root, {})).toBe(fetched)
    const own = addBinary(installPackage(join(root, 'node_modules/electron')))
    expect(findElectron(root, {})).toBe(own)
    expect(findElectron(root, { ELECTRON_OVERRIDE_DIST_PATH: '/usr/lib/electron' })).toBe('/usr/lib/electron/electron')
  })
})

it('users get the Electron that is tested (if not: npm run pin)', () => {
  const installed = JSON.parse(
    readFileSync(new URL('../../../node_modules/electron/package.json', import.meta.url), 'utf8'),
  ) as { version: string }
  expect(pinned.packages['node_modules/electron'].version).toBe(installed.version)
})
