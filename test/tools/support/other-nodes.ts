import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs'
import { delimiter, join } from 'node:path'

const FOLDER = join(import.meta.dirname, '../../../.cache/nodes')

/** The folder with the program `node` of a major version, which npm fetches once. Undefined where npm has none. */
export function nodeFolder(major: number): string | undefined {
  if (process.platform !== 'linux') return undefined
  const folder = join(FOLDER, String(major))
  const bin = join(folder, 'node_modules', `node-linux-${process.arch}`, 'bin')
  if (existsSync(bin)) return bin
  const draft = `${folder}.${process.pid}`
  mkdirSync(draft, { recursive: true })
  execFileSync(
    'npm',
    [
      'install',
      '--prefix',
      draft,
      '--ignore-scripts',
      '--no-audit',
      '--no-fund',
      `node-linux-${process.arch}@${major}`,
    ],
    { stdio: 'ignore' },
  )
  // Another test file may have fetched it meanwhile, and be running it.
  rmSync(existsSync(bin) ? draft : folder, { recursive: true, force: true })
  if (existsSync(draft)) renameSync(draft, folder)
  return bin
}

/** The environment of a user who has this Node: nothing of ours is on PATH, nor what `npm run` adds. The authorities that the machine trusts stay. */
export function environmentWith(node: string): Record<string, string> {
  const kept = Object.entries(process.env).filter(
    ([name]) => !/^(npm_|NODE(?!_EXTRA_CA_CERTS$)|INIT_CWD|VITEST|DISPLAY$|WAYLAND_DISPLAY$)/.test(name),
  ) as [string, string][]
  const path = (process.env.PATH ?? '').split(delimiter).filter((folder) => !folder.includes('node_modules'))
  // npm looks for the machine's settings beside the Node that runs it.
  const settings = execFileSync('npm', ['config', 'get', 'globalconfig'], { encoding: 'utf8' }).trimEnd()
  return { ...Object.fromEntries(kept), PATH: [node, ...path].join(delimiter), npm_config_globalconfig: settings }
}
