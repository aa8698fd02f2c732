import type { DatabaseSize } from './reach/reach-data.ts'

/** The databases that have keys, from the fields of INFO: `db3:keys=50,expires=0,avg_ttl=0`. */
export function databaseSizesIn(info: ReadonlyMap<string, string>): DatabaseSize[] {
  return [...info].flatMap(([name, value]) => {
    const found = /^db(\d{1,10}):keys=(\d{1,15})\b/.exec(`${name}:${value}`)
    return found === null ? [] : [{ db: Number(found[1]), keyCount: Number(found[2]) }]
  })
}
