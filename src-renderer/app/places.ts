/** The top-level places, the most used first, and the views of each. */
export const PLACE_VIEWS = {
  cluster: ['topology', 'slots', 'health'],
  keys: ['keys'],
  metrics: ['figures'],
  tools: ['lookup', 'proxy', 'deploy', 'evidence'],
  learn: ['lessons', 'drills'],
} as const

export type Place = keyof typeof PLACE_VIEWS
export const PLACES = Object.keys(PLACE_VIEWS) as Place[]
export const VIEWS = [...Object.values(PLACE_VIEWS).flat(), 'home'] as const
export type View = (typeof VIEWS)[number]

/** Those that show the selected connection, which remembers them. */
export const CONNECTION_VIEWS = ['topology', 'slots', 'health', 'keys', 'figures', 'proxy'] as const
/** In the order of their shortcuts: the first view of each place, and then the others that are used often. */
export const NUMBERED_VIEWS: readonly View[] = [
  ...PLACES.map((place) => PLACE_VIEWS[place][0]),
  'slots',
  'health',
  'proxy',
]

/** Home belongs to none. */
export function placeOf(view: View): Place | undefined {
  return PLACES.find((place) => PLACE_VIEWS[place].some((own) => own === view))
}
