import { TOUR_STEPS, type TourStep } from './tour.ts'

/** The tour that is under way, and how far it is. */
export class Tour {
  /** The sandbox's connection; undefined while there is no tour. */
  connectionId = $state<string | undefined>(undefined)
  index = $state(0)
  /** Goes up each time a step is shown, also if it is the same one. */
  turns = $state(0)
  /** Going back and on again sends the command no second time. */
  hasAsked = false

  get step(): TourStep | undefined {
    return this.connectionId === undefined ? undefined : TOUR_STEPS[this.index]
  }

  begin(connectionId: string): void {
    this.connectionId = connectionId
    this.index = 0
    this.hasAsked = false
  }

  end(): void {
    this.connectionId = undefined
  }
}
