import { createHash, randomUUID } from 'node:crypto'
import { linkSync, readdirSync, renameSync, rmSync, unlinkSync } from 'node:fs'
import { connect, createServer, type Server } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'

const AGAIN_MS = 5
/** How the name of a claim ends. Processes of earlier releases look for the same. */
const CLAIM = '.wish'

/**
 * A lock in a folder. Whoever holds it or wants it listens on a socket there. Each socket has a unique name, so what a dead process left
 * behind can be removed at any time.
 */
export class FolderLock {
  private readonly folder: string
  private readonly prefix: string
  private readonly own = randomUUID()

  constructor(folder: string, file: Bytes) {
    this.folder = folder
    this.prefix = `.slotscope-${digestOf(file).slice(0, 16)}-`
  }

  async take(): Promise<{ free(onClosed: () => void): void } | undefined> {
    const socket = this.path(`${this.own}.new`)
    const server = await listening(socket)
    try {
      // The socket listens before its claim becomes visible, so no living process's claim is taken for a leftover.
      while (await this.claim(socket)) {
        if (!(await this.isFirst())) continue
        renameSync(this.path(`${this.own}${CLAIM}`), this.path(`${this.own}.lock`))
        unlinkSync(socket)
        return {
          free: (onClosed) => {
            // The folder may have been deleted meanwhile.
            rmSync(this.path(`${this.own}.lock`), { force: true })
            server.close(onClosed)
          },
        }
      }
    } catch (error) {
      server.close()
      throw error
    }
    server.close()
    return undefined
  }

  /** Announces that this process wants the lock. @returns false if somebody holds it already */
  private async claim(socket: string): Promise<boolean> {
    if ((await this.others()).some((name) => name.endsWith('.lock'))) return false
    linkSync(socket, this.path(`${this.own}${CLAIM}`))
    return true
  }

  /**
   * Whether this process may take the lock. When two processes see each other's claim, the one with the greater name withdraws, and the other
   * waits until that claim is gone. If the other one had looked before our claim existed, its claim turns into the lock, and we withdraw.
   */
  private async isFirst(): Promise<boolean> {
    for (;;) {
      const others = await this.others()
      if (others.length === 0) return true
      if (others.some((name) => name.endsWith('.lock') || name < `${this.own}${CLAIM}`)) break
      await delay(AGAIN_MS)
    }
    unlinkSync(this.path(`${this.own}${CLAIM}`))
    await delay(AGAIN_MS)
    return false
  }

  /** The claims and locks of other living processes. Removes those of dead ones. */
  private async others(): Promise<string[]> {
    const names = readdirSync(this.folder).flatMap((name) =>
      name.startsWith(this.prefix) && !name.endsWith('.new') ? [name.slice(this.prefix.length)] : [],
    )
    const others = names.filter((name) => !name.startsWith(this.own))
    const states = await Promise.all(others.map((name) => stateOf(this.path(name))))
    for (const [i, name] of others.entries()) if (states[i] === 'left') rmSync(this.path(name), { force: true })
    // If a name disappeared while we looked, its claim may have become a lock under another name.
    return states.includes('gone') ? this.others() : others.filter((_, i) => states[i] === 'heard')
  }

  private path(name: string): string {
    return `${this.folder}/${this.prefix}${name}`
  }
}

export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 40)
}

export function listening(name: string): Promise<Server> {
  const server = createServer((socket) => socket.destroy())
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen(name, () => resolve(server.unref()))
  })
}

/** heard: the process is alive. left: it is dead. gone: the file no longer exists. */
function stateOf(name: string): Promise<'heard' | 'left' | 'gone'> {
  return new Promise((resolve, reject) => {
    const socket = connect(name)
    socket.once('connect', () => {
      socket.destroy()
      resolve('heard')
    })
    socket.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'ECONNREFUSED') resolve('left')
      else if (error.code === 'ENOENT') resolve('gone')
      else reject(error)
    })
  })
}
