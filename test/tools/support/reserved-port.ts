import { createServer, type Server } from 'node:net'

const guards: Server[] = []

/**
 * Keeps a port for this process until it ends or calls `releasePorts`: no other test process is given it, even while nothing listens on it yet. Only Linux
 * has sockets with mere names, which end with their process; elsewhere test files that run at once may still meet on a port.
 * @returns false when another process, or this one, has it
 */
export function reservePort(port: number): Promise<boolean> {
  if (process.platform !== 'linux') return Promise.resolve(true)
  return new Promise((resolve, reject) => {
    const guard = createServer().unref()
    guard.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(false) : reject(error),
    )
    guard.listen(`\0slotscope-test-port-${port}`, () => {
      guards.push(guard)
      resolve(true)
    })
  })
}

export async function releasePorts(): Promise<void> {
  await Promise.all(guards.splice(0).map((guard) => new Promise((resolve) => guard.close(resolve))))
}
