import { InvalidArgumentError, Option } from 'commander'
import { join } from 'node:path'
import { quietProgram, runProgram } from './arguments.ts'
import { fetchElectron, findElectron } from './electron-binary.ts'
import { type Obstacle, runElectron } from './electron-process.ts'
import type { CliIo } from './io.ts'
import { wholeNumber } from './whole-number.ts'

const APP_ROOT = join(import.meta.dirname, '..', '..')

interface DesktopOptions {
  readonly port?: number
  readonly open: boolean
  readonly json: boolean
}

/** `slotscope` without a subcommand: opens the desktop app. If that is impossible, serves the web page and says why in one line. */
export async function desktopCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 0
  const program = quietProgram('slotscope', io)
    .usage('[options] [-- flags of Chromium]')
    .description('open the workbench; where no window can open, serve it to a browser instead')
    .argument('[flags...]', 'for Chromium, after --: for example --no-sandbox or --ozone-platform=x11', chromiumFlags)
    .addOption(
      new Option('--port <n>', 'port of the page if it is served to a browser').argParser(wholeNumber(0, 65_535)),
    )
    .option('--open', 'open the page in the browser if it is served to one', false)
    .option('--json', 'print {"url":…} if the page is served to a browser', false)
    .action(async (flags: string[], options: DesktopOptions) => {
      exitCode = await openDesktopOrWeb(options, flags, io)
    })
  return runProgram(program, argv, () => exitCode)
}

function chromiumFlags(given: string, before: readonly string[] = []): string[] {
  if (!given.startsWith('-')) throw new InvalidArgumentError('A flag begins with a hyphen.')
  return [...before, given]
}

async function openDesktopOrWeb(options: DesktopOptions, flags: readonly string[], io: CliIo): Promise<number> {
  const ended = await openDesktop(flags, io)
  if (typeof ended === 'number') return ended
  // Loaded only now, because the desktop app does without.
  const { serveUntilSignalled } = await import('./web.ts')
  return serveUntilSignalled(
    {
      ...options,
      host: '127.0.0.1',
      sandbox: false,
      announce: (url) => `No desktop window (${ended.obstacle}); the workbench is at ${url}`,
    },
    io,
  )
}

async function openDesktop(flags: readonly string[], io: CliIo): Promise<number | Obstacle> {
  const obstacle = displayObstacle(io.env, process.platform) ?? rootObstacle(flags, process)
  if (obstacle !== undefined) return { obstacle }
  const electron = findElectron(APP_ROOT, io.env) ?? (await fetchElectron(io))
  return typeof electron === 'string' ? runElectron(electron, [APP_ROOT, ...flags], io) : electron
}

/** Why no window can be opened; undefined if one can. Only X11 and Wayland systems may lack a display. */
export function displayObstacle(env: CliIo['env'], platform: NodeJS.Platform): string | undefined {
  if (platform === 'darwin' || platform === 'win32') return undefined
  return env['DISPLAY'] || env['WAYLAND_DISPLAY']
    ? undefined
    : 'there is no display: neither DISPLAY nor WAYLAND_DISPLAY is set'
}

/** Chromium refuses to run as root with its processes isolated. Known beforehand, that saves the download. */
export function rootObstacle(
  flags: readonly string[],
  { platform, getuid }: Pick<NodeJS.Process, 'platform' | 'getuid'>,
): string | undefined {
  if (platform !== 'linux' || getuid?.() !== 0 || flags.includes('--no-sandbox')) return undefined
  return 'Chromium doesn’t isolate its processes for root. Start it as another user, or do without: slotscope -- --no-sandbox'
}
