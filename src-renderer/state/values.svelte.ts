import type { Surroundings } from './surroundings.ts'

export class Values {
  readonly around: Surroundings

  constructor(around: Surroundings) {
    this.around = around
  }
}
