import type { KeyFilter } from '../../src-main/contract/model.ts'
import type { Surroundings } from './surroundings.ts'

export class Bulk {
  readonly around: Surroundings

  constructor(around: Surroundings) {
    this.around = around
  }

  /** Opens the dialog for work on these keys. Nothing is done until the user starts it there. */
  propose(_kind: 'delete' | 'expire' | 'copy' | 'export', _connectionId: string, _filter: KeyFilter): void {}
}
