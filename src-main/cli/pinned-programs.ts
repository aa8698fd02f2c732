import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { appDataFolder } from '../shared/system/app-data.ts'

/** An npm lock file: each package with its exact version and its checksum. `npm run pin` writes them. */
export interface PinnedPackages {
  readonly packages: Readonly<Record<string, unknown>>
}

/** Programs too large to come with every install lie here, each version in a folder of its own. */
export function programFolder(name: string): string {
  return join(appDataFolder(), 'programs', `${name}-${process.platform}-${process.arch}`)
}

/**
 * Has npm fetch the packages into a new `folder`. npm compares them with their checksums and runs none of their scripts; `finish` does what
 * is left to do. A folder with this name is always complete, because it is filled under another name.
 * @throws Error whose message is for users
 */
export async function installPinned(
  pinned: PinnedPackages,
  folder: string,
  finish: (draft: string) => Promise<void> = async () => undefined,
): Promise<void> {
  const draft = `${folder}.${process.pid}`
  const removeDraft = (): void => rmSync(draft, { recursive: true, force: true })
  process.once('exit', removeDraft)
  try {
    mkdirSync(draft, { recursive: true })
    writeFileSync(join(draft, 'package.json'), JSON.stringify(pinned.packages['']))
    writeFileSync(join(draft, 'package-lock.json'), JSON.stringify(pinned))
    await run(
      'npm',
      ['ci', '--ignore-scripts', '--no-global', '--include=optional', '--no-audit', '--no-fund', '--loglevel=error'],
      draft,
    )
    await finish(draft)
    moveIntoPlace(draft, folder)
  } finally {
    removeDraft()
    process.off('exit', removeDraft)
  }
}

/** Somebody else may have been quicker; then theirs is as good. */
function moveIntoPlace(draft: string, folder: string): void {
  mkdirSync(dirname(folder), { recursive: true })
  try {
    renameSync(draft, folder)
  } catch (error) {
    if (!existsSync(folder)) throw error
  }
}

/** Runs a program to its end. What it says goes to our standard error. @throws Error if it can't start, fails or is ended */
export function run(program: string, args: readonly string[], cwd: string): Promise<void> {
  return new Promise((resolve, reject) => {
    // On Windows npm is a script, which only a shell can start.
    const child = spawn(program, args, {
      cwd,
      stdio: ['ignore', process.stderr, process.stderr],
      shell: program === 'npm' && process.platform === 'win32',
    })
    child.once('error', (error: NodeJS.ErrnoException) =>
      reject(
        new Error(
          error.code === 'ENOENT' ? `${program} is not installed` : `${program} does not start: ${error.message}`,
        ),
      ),
    )
    child.once('close', (code, signal) =>
      code === 0 ? resolve() : reject(new Error(`${program} ended with ${signal ?? `code ${code}`}`)),
    )
  })
}
