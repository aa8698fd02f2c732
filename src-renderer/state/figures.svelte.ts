import type { Surroundings } from './surroundings.ts'

export const FIGURE_PAGES = ['charts', 'memory', 'slow', 'latency', 'clients', 'commands', 'big', 'differences', 'pubsub', 'monitor'] as const
export type FigurePage = (typeof FIGURE_PAGES)[number]

export class Figures {
  page = $state<FigurePage>('charts')
  readonly around: Surroundings

  constructor(around: Surroundings) {
    this.around = around
  }
}
