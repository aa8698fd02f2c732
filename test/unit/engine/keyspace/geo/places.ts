import { scoreOf } from '../../../../../src-main/engine/keyspace/geo/geo-score.ts'

/** Longitude, latitude and name, as GEOADD takes them. */
const PLACES: readonly (readonly [number, number, string])[] = [
  [13.361389, 38.115556, 'Palermo'],
  [15.087269, 37.502669, 'Catania'],
  [12.4964, 41.9028, 'Roma'],
  [-122.4194, 37.7749, 'San Francisco'],
  [151.2093, -33.8688, 'Sydney'],
  [0, 0, 'Null Island'],
  [18.4233, -33.9189, 'Kaapstad'],
  [25.7294, 66.5039, 'Rovaniemi'],
  [15.6356, 78.2232, 'Longyearbyen'],
  [178.4419, -18.1416, 'Suva'],
  [-171.7667, -13.8333, 'Apia'],
]

export interface Place {
  readonly name: string
  readonly score: number
}

export const places: readonly Place[] = PLACES.map(([longitude, latitude, name]) => ({
  name,
  score: scoreOf({ longitude, latitude }),
})).sort((a, b) => a.score - b.score)

export function placeNamed(name: string): Place {
  return places.find((place) => place.name === name)!
}
