import type * as ElectronGet from '@electron/get'
import { accessSync, constants, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { asciiTrim } from '../shared/ascii.ts'
import type { Obstacle } from './electron-process.ts'
import type { CliIo } from './io.ts'
import { installPinned, programFolder, run } from './pinned-programs.ts'
import pinned from './pinned/electron.json' with { type: 'json' }

/*
 * Electron is no dependency of the package. As one, even an optional one, it would add 13 packages to the install of everybody who only wants
 * the command line or `startSandbox`, and still not bring its binary: since version 42 that has to be asked for. So both are fetched at the
 * first desktop start, into the user's own folder. npm checks the packages against our lock file, and Electron's installer checks the
 * binary against the checksums in its package.
 */

const { version } = pinned.packages['node_modules/electron']
const fetchedTo = (): string => programFolder(`electron-${version}`)

/** The path of Electron's binary, if there is one: named by ELECTRON_OVERRIDE_DIST_PATH, installed in a checkout, or fetched earlier. */
export function findElectron(appRoot: string, env: CliIo['env'] = process.env): string | undefined {
  const named = env['ELECTRON_OVERRIDE_DIST_PATH']
  if (named) return join(named, process.platform === 'win32' ? 'electron.exe' : 'electron')
  return binaryOf(packageOf(appRoot)) ?? binaryOf(join(fetchedTo(), 'node_modules', 'electron'))
}

function packageOf(appRoot: string): string | undefined {
  try {
    return dirname(createRequire(join(appRoot, 'package.json')).resolve('electron/package.json'))
  } catch {
    return undefined
  }
}

/** Reads the package's path.txt, because requiring the package would start a download if the binary is missing. */
function binaryOf(packageFolder: string | undefined): string | undefined {
  if (packageFolder === undefined) return undefined
  try {
    const binary = join(packageFolder, 'dist', asciiTrim(readFileSync(join(packageFolder, 'path.txt'), 'utf8')))
    accessSync(binary, constants.X_OK)
    return binary
  } catch {
    return undefined
  }
}

/** Fetches Electron and shows how far it is. @returns the path of its binary, or why there is none */
export async function fetchElectron(io: CliIo): Promise<string | Obstacle> {
  const folder = fetchedTo()
  io.stderr.write(
    `slotscope: fetching Electron ${version} for the desktop window, once (about 120 MB). \`slotscope web\` does without.\n`,
  )
  try {
    await installPinned(pinned, folder, (draft) => fetchBinary(join(draft, 'node_modules', 'electron'), io))
  } catch (error) {
    return { obstacle: `Electron can’t be fetched: ${(error as Error).message}` }
  }
  return (
    binaryOf(join(folder, 'node_modules', 'electron')) ?? {
      obstacle: `Electron’s installer left no program in ${folder}`,
    }
  )
}

/**
 * Electron's installer shows nothing in its first 30 seconds. So its own library downloads the binary into its cache before, with the settings
 * that the installer uses, and the installer finds it there.
 */
async function fetchBinary(packageFolder: string, io: CliIo): Promise<void> {
  const require = createRequire(join(packageFolder, 'package.json'))
  const { env } = process
  if (env['HTTPS_PROXY'] ?? env['https_proxy']) env['ELECTRON_GET_USE_PROXY'] ??= 'true'
  const { downloadArtifact } = (await import(
    pathToFileURL(require.resolve('@electron/get')).href
  )) as typeof ElectronGet
  await downloadArtifact({
    version,
    artifactName: 'electron',
    platform: process.platform,
    arch: process.arch,
    ...(env['electron_config_cache'] === undefined ? {} : { cacheRoot: env['electron_config_cache'] }),
    ...(env['electron_use_remote_checksums']
      ? {}
      : { checksums: require('./checksums.json') as Record<string, string> }),
    downloadOptions: { quiet: true, getProgressCallback: progressOn(io) },
  })
  await run(process.execPath, ['--no-warnings', 'install.js'], packageFolder)
}

/** Rewrites one line of the terminal with each further percent. */
function progressOn({ stderr, isTty }: CliIo): (progress: ElectronGet.Progress) => Promise<void> {
  let shown = -1
  return async ({ percent, total }) => {
    const now = Math.floor(percent * 100)
    if (!isTty || now === shown || total === null) return
    shown = now
    stderr.write(`\r${now} % of ${Math.round(total / 1e6)} MB${now === 100 ? '\n' : ''}`)
  }
}
