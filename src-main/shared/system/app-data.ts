import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

/** Where to look up environment and platform. The default is the running process; tests pass their own. */
export interface Surroundings {
  readonly env: Readonly<Record<string, string | undefined>>
  readonly platform: NodeJS.Platform
  readonly home: string
  readonly exists: (path: string) => boolean
}

/**
 * The user's folder for Slotscope's data: SLOTSCOPE_HOME if set, else the platform's usual place (XDG Base Directory Specification on Linux
 * and the BSDs, Application Support on macOS, the local profile on Windows). Doesn't create it.
 */
export function appDataFolder(around: Partial<Surroundings> = {}): string {
  const { env = process.env, platform = process.platform, home = homedir(), exists = existsSync } = around
  if (env['SLOTSCOPE_HOME']) return env['SLOTSCOPE_HOME']
  if (platform === 'darwin') return join(home, 'Library', 'Application Support', 'Slotscope')
  if (platform === 'win32') return onWindows({ env, home, exists })
  const xdg = env['XDG_DATA_HOME']
  // "If an implementation encounters a relative path … it should consider the path invalid and ignore it" (the same specification).
  return join(xdg?.startsWith('/') ? xdg : join(home, '.local', 'share'), 'slotscope')
}

/** Datasets are too large for the roaming profile, which is copied at each login. A folder that an earlier release left there stays in use. */
function onWindows({ env, home, exists }: Omit<Surroundings, 'platform'>): string {
  const roaming = join(env['APPDATA'] || join(home, 'AppData', 'Roaming'), 'Slotscope')
  return exists(roaming) ? roaming : join(env['LOCALAPPDATA'] || join(home, 'AppData', 'Local'), 'Slotscope')
}
