import { mkdirSync, readdirSync, readFileSync, rmSync, watch, writeFileSync, type FSWatcher } from 'node:fs'
import { join } from 'node:path'

const LOCK = 'SingletonLock'
const NOTE = /^second-instance-\d+\.json$/

/** One instance of the app for each folder of user data. Those that come later leave their arguments and go. */
export class InstanceLock {
  readonly #onSecond: (argv: readonly string[], folder: string) => void
  #folder: string | undefined
  #watcher: FSWatcher | undefined

  constructor(onSecond: (argv: readonly string[], folder: string) => void) {
    this.#onSecond = onSecond
  }

  take(folder: string): boolean {
    mkdirSync(folder, { recursive: true })
    const file = join(folder, LOCK)
    try {
      writeFileSync(file, String(process.pid), { flag: 'wx' })
    } catch {
      if (isAlive(Number(readFileSync(file, 'utf8')))) {
        writeFileSync(
          join(folder, `second-instance-${process.pid}.json`),
          JSON.stringify({ argv: process.argv, folder: process.cwd() }),
        )
        return false
      }
      writeFileSync(file, String(process.pid))
    }
    this.#folder = folder
    this.#watcher = watch(folder, () => this.#read(folder))
    return true
  }

  release(): void {
    this.#watcher?.close()
    if (this.#folder !== undefined) rmSync(join(this.#folder, LOCK), { force: true })
    this.#folder = undefined
  }

  #read(folder: string): void {
    for (const name of readdirSync(folder).filter((one) => NOTE.test(one))) {
      const text = readFileSync(join(folder, name), 'utf8')
      // It is still being written.
      if (!text.endsWith('}')) continue
      rmSync(join(folder, name))
      const note = JSON.parse(text) as { argv: string[]; folder: string }
      this.#onSecond(note.argv, note.folder)
    }
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}
