import type { Bytes } from '../../shared/bytes.ts'
import { systemReason } from '../ports/system-error.ts'
import type { ReplicationDeps } from './replication-deps.ts'

/** Keeps over a restart why a replica lacks data of its primary. Its own files would pass for a whole copy. */
export class FlawFile {
  readonly #deps: Pick<ReplicationDeps, 'config' | 'disk' | 'log'>

  constructor(deps: Pick<ReplicationDeps, 'config' | 'disk' | 'log'>) {
    this.#deps = deps
  }

  read(): string | undefined {
    return this.#deps.disk.exists(this.#path) ? this.#deps.disk.read(this.#path) : undefined
  }

  write(flaw: string): void {
    this.#attempt('write', () => this.#deps.disk.writeAtomic(this.#path, flaw, { fsync: true }))
  }

  remove(): void {
    if (this.#deps.disk.exists(this.#path)) this.#attempt('remove', () => this.#deps.disk.remove(this.#path))
  }

  get #path(): Bytes {
    return `${this.#deps.config.get('dbfilename')}.incomplete`
  }

  #attempt(verb: string, change: () => void): void {
    try {
      change()
    } catch (error) {
      this.#deps.log('warning', `Failed to ${verb} ${this.#path}: ${systemReason(error)}`)
    }
  }
}
