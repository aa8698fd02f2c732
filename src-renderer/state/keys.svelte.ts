import type { KeyFilter } from '../../src-main/contract/model.ts'
import type { Surroundings } from './surroundings.ts'

export class Keys {
  readonly around: Surroundings

  constructor(around: Surroundings) {
    this.around = around
  }
  page = $state<'browse' | 'sizes' | 'bulk'>('browse')

  /** Opens a key in the list. @param name as `exactText` writes it */
  show(_name: string): void {}

  /** Shows the list with these keys. */
  search(_filter: KeyFilter): void {}

  /** Keys were added or removed, so the list is out of date. */
  outdate(): void {}
}
