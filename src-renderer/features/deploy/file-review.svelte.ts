import type { Result } from '../../../src-main/contract/errors.ts'
import type { DeployFile, Review } from '../../../src-main/contract/model.ts'
import type { Bridge } from '../../bridge.ts'

/** The review of a deployment's files. */
export class FileReview {
  shown = $state.raw<{ readonly name: string; readonly result: Result<Review> } | undefined>(undefined)
  readonly #bridge: Bridge
  #lastRequest = 0

  constructor(bridge: Bridge) {
    this.#bridge = bridge
  }

  /** @param isFolder whether these are all files of a folder that are reviewed */
  async show(name: string, files: readonly DeployFile[], isFolder = false): Promise<void> {
    const request = ++this.#lastRequest
    const result = await this.#bridge.call('deploy.review', {
      files: files.map(({ path, text }) => ({ path, text })),
      isFolder,
    })
    if (request === this.#lastRequest) this.shown = { name, result }
  }

  clear(): void {
    this.#lastRequest++
    this.shown = undefined
  }
}
