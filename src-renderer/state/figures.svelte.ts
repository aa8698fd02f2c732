import type { Surroundings } from './surroundings.ts'

export class Figures {
  readonly around: Surroundings

  constructor(around: Surroundings) {
    this.around = around
  }
}
