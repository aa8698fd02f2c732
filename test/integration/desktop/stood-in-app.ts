import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Browser, chromium, type Page } from 'playwright-core'
import type { CallAnswers, CallArgument, CallName } from '../../../src-main/contract/contract.ts'
import type { Result } from '../../../src-main/contract/errors.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { builtSlotscope } from '../../tools/support/program.ts'
import type { Answer } from './electron-stand-in/answer-tests.ts'
import type * as Electron from './electron-stand-in/electron.ts'
import { until } from '../../e2e/waiting.ts'
import { inEnglish } from '../../tools/support/in-english.ts'

const ROOT = join(import.meta.dirname, '../../..')
const START = join(import.meta.dirname, 'electron-stand-in/start.ts')
const OWN_PAGE = 'https://slotscope.app.stand-in.invalid/'

/** The app ends and keeps secrets differently on each system. The tests are about Linux where they don't say otherwise, on a Mac too. */
const PLATFORM = process.platform === 'win32' ? 'win32' : 'linux'

export interface StartOptions {
  readonly args?: readonly string[]
  readonly env?: Readonly<Record<string, string>>
  /** The folder of an app that ran before, to start where it ended. */
  readonly home?: string
  /** Where the app lies; without it, the project. */
  readonly folder?: string
}

/** The built desktop app, run with the stand-in for Electron. */
export class StoodInApp {
  readonly home: string
  readonly ended: Promise<number | null>
  output = ''
  readonly #child: ChildProcess
  readonly #debuggingPort: number
  readonly #waiting = new Map<number, (answer: Answer) => void>()
  #browser: Browser | undefined
  #nextId = 1

  private constructor(child: ChildProcess, home: string, debuggingPort: number) {
    this.#child = child
    this.home = home
    this.#debuggingPort = debuggingPort
    this.ended = new Promise((resolve) => child.on('close', resolve))
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => (this.output += text))
    child.on('message', (answer: Answer) => this.#waiting.get(answer.id)?.(answer))
    void this.ended.then(() => {
      for (const [id, settle] of this.#waiting) settle({ id, problem: `The app has ended:\n${this.output}` })
    })
  }

  static async start({ args = [], env = {}, home: given, folder = ROOT }: StartOptions = {}): Promise<StoodInApp> {
    builtSlotscope()
    const home = given ?? mkdtempSync(join(tmpdir(), 'slotscope-desktop-'))
    const [port] = await freePorts(1)
    const child = spawn(process.execPath, [START, folder, ...args], {
      cwd: folder,
      env: {
        ...process.env,
        SLOTSCOPE_HOME: home,
        XDG_CONFIG_HOME: join(home, 'config'),
        SLOTSCOPE_HISTFILE: join(home, 'history'),
        // Each start would compile Playwright and the stand-in anew.
        NODE_COMPILE_CACHE: join(ROOT, '.cache/compiled'),
        STAND_IN_KEYRING: 'a key',
        STAND_IN_PLATFORM: PLATFORM,
        STAND_IN_DEBUGGING_PORT: String(port),
        ...env,
      },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    })
    return new StoodInApp(child, home, port!)
  }

  get pid(): number {
    return this.#child.pid ?? -1
  }

  /** Runs a function where the app runs, as Playwright does with a real Electron. It sees nothing of the test but `argument`. */
  async evaluate<T, A = undefined>(
    ask: (electron: typeof Electron, argument: A) => T | Promise<T>,
    argument?: A,
  ): Promise<T> {
    const id = this.#nextId++
    const answer = await new Promise<Answer>((resolve) => {
      this.#waiting.set(id, resolve)
      this.#child.send(
        { id, source: String(ask), argument },
        (error) => error && resolve({ id, problem: `The app has ended:\n${this.output}` }),
      )
    })
    this.#waiting.delete(id)
    if ('problem' in answer) throw new Error(answer.problem)
    return answer.value as T
  }

  /** The pages of the app's windows, the oldest first. */
  async pages(count = 1): Promise<Page[]> {
    this.#browser ??= await until(
      'the window’s page can be reached',
      () => chromium.connectOverCDP(`http://127.0.0.1:${this.#debuggingPort}`),
      60_000,
    )
    const browser = this.#browser
    return until(
      `there are ${count} windows`,
      () => {
        const pages = browser
          .contexts()
          .flatMap((context) => context.pages())
          .filter((page) => page.url().startsWith(OWN_PAGE))
        return pages.length === count && pages
      },
      60_000,
    )
  }

  async page(): Promise<Page> {
    const [page] = await this.pages()
    return page!
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal)
  }

  /** Ends the app, however it is. What it has stored stays when `keepsHome` is set. */
  async close({ keepsHome = false } = {}): Promise<void> {
    const lastResort = setTimeout(() => this.#child.kill('SIGKILL'), 15_000)
    if (this.#child.exitCode === null && this.#child.signalCode === null) this.#child.kill('SIGTERM')
    await this.ended
    clearTimeout(lastResort)
    await this.#browser?.close().catch(() => undefined)
    if (!keepsHome) rmSync(this.home, { recursive: true, force: true, maxRetries: 5 })
  }
}

/** A call to the app as the page makes it; gives what a successful one answers. */
export async function call<N extends CallName>(page: Page, name: N, arg: CallArgument<N>): Promise<CallAnswers[N]> {
  const result = await page.evaluate(
    ([to, given]) =>
      (window as unknown as { slotscope: { call(name: string, arg: unknown): Promise<unknown> } }).slotscope.call(
        to,
        given,
      ),
    [name, arg] as const,
  )
  const answer = result as Result<CallAnswers[N]>
  if (!answer.ok) throw new Error(`${name}: ${answer.code} ${inEnglish(answer.message)}`)
  return answer.value
}

/** Chooses an item of the application's menu by the labels on the way to it. */
export function choose(app: StoodInApp, ...labels: string[]): Promise<void> {
  return app.evaluate(({ Menu }, path) => {
    let menu = Menu.getApplicationMenu() ?? undefined
    for (const [depth, label] of path.entries()) {
      const item = menu?.items.find((one) => one.label === label)
      if (item === undefined)
        throw new Error(`There is no “${label}” among ${menu?.items.map((one) => one.label).join(', ')}`)
      if (depth === path.length - 1) item.click()
      menu = item.submenu
    }
  }, labels)
}
