import type { Surroundings } from './surroundings.ts'

export class Listening {
  readonly around: Surroundings

  constructor(around: Surroundings) {
    this.around = around
  }
}
