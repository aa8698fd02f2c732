export const DRILL_PAGES = ['drills', 'stopwatch', 'write-loss', 'resharding', 'gossip'] as const
export type DrillPage = (typeof DRILL_PAGES)[number]

/** The state of the tab for drills and experiments. */
export class Drills {
  page = $state<DrillPage>('drills')
}
