import { request } from 'node:http'
import { join } from 'node:path'
import type { ClientRequest, RequestOptions } from 'node:http'

/* The little of Electron that looking for updates needs, on Node's own HTTP client. What it shows goes to standard output. */

const home = process.env['UPDATING_APP_HOME']!

export const app = {
  isPackaged: true,
  getVersion: () => '1.0.0',
  getName: () => 'slotscope',
  getPath: () => join(home, 'user-data'),
  getAppPath: () => home,
  whenReady: () => Promise.resolve(),
  once: () => undefined,
}

export class Notification {
  readonly #words: object

  constructor(words: object) {
    this.#words = words
  }

  show(): void {
    process.stdout.write(`${JSON.stringify(this.#words)}\n`)
  }
}

export const session = { fromPartition: () => ({}) }
export const net = { request: (options: RequestOptions): ClientRequest => request(options) }
