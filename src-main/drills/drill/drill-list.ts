import type { DrillListing } from '../drill-data.ts'
import { BUILT_IN_DRILLS } from './built-in-drills.ts'
import { readDrill } from './drill-file.ts'

/** @throws BadDrill */
export function listingOf(name: string, yaml: string): DrillListing {
  const { title, about, steps } = readDrill(yaml)
  return { name, title, about, stepCount: steps.length, yaml }
}

export function builtInDrills(): DrillListing[] {
  return [...BUILT_IN_DRILLS].map(([name, yaml]) => listingOf(name, yaml))
}
