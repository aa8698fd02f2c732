import { Sandbox } from '../sandbox/sandbox.ts'
import type { Theatre } from './rehearsal.ts'

/** Sandboxes that nobody else looks at. @param folder for their data, instead of the user's own */
export function ownTheatre(folder?: string): Theatre {
  return {
    async open(options) {
      const sandbox = new Sandbox({ ...options, folder })
      await sandbox.start()
      return sandbox
    },
    close: (sandbox) => sandbox.stop(),
  }
}
