import { spawnSync } from 'node:child_process'
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from './tools.ts'

/** What @electron/fuses looks for in Electron's program: a mark, the version of the fuses, their number, and one digit each. */
const FUSES = Buffer.concat([
  Buffer.from('dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX'),
  Buffer.from([1, 9]),
  Buffer.from('101100011'),
])

/**
 * Lets electron-builder pack the app for Linux as it would for a release, around a folder that has the shape of Electron's but no program that
 * could run.
 * @returns the folder of the packed app
 */
export function packApp(folder: string): string {
  const electron = join(folder, 'electron')
  mkdirSync(join(electron, 'locales'), { recursive: true })
  mkdirSync(join(electron, 'resources'))
  writeFileSync(join(electron, 'electron'), FUSES)
  chmodSync(join(electron, 'electron'), 0o755)
  for (const name of [
    'locales/en-US.pak',
    'locales/zh-CN.pak',
    'locales/fr.pak',
    'resources/none',
    'LICENSE',
    'LICENSES.chromium.html',
  ])
    writeFileSync(join(electron, name), '')
  const output = join(folder, 'dist')
  const options = [
    '--linux',
    'dir',
    '--x64',
    '--config',
    'packaging/electron-builder.config.ts',
    `-c.electronDist=${electron}`,
    `-c.directories.output=${output}`,
  ]
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(ROOT, 'packaging/node_modules/electron-builder/cli.js'), ...options],
    { cwd: ROOT, encoding: 'utf8' },
  )
  if (status !== 0) throw new Error(`electron-builder failed:\n${stdout}${stderr}`)
  return join(output, 'linux-unpacked')
}
