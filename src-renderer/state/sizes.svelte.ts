import type { Surroundings } from './surroundings.ts'

export class Sizes {
  readonly around: Surroundings

  constructor(around: Surroundings) {
    this.around = around
  }
}
