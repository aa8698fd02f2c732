import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { OWN_SETTING, SECRET_SETTING } from '../../shared/setting-kinds.ts'
import { shortText, wholeLetters } from '../asking.ts'
import type { NodeSetup, Things } from './node-setup.ts'
import type { Difference, DifferenceArea, Differences, NodeReport, ValueGroup } from './table-data.ts'

/* Nodes are compared here and not in the page, so that passwords and their hashes never reach it. */

const AREAS: readonly DifferenceArea[] = ['version', 'config', 'user', 'password', 'function', 'module']
const NATURES: readonly Difference['nature'][] = ['differs', 'partial', 'own']
const MAX_GROUPS = 5000
const VALUES_A_TURN = 20_000
/** Of a long value, this much is shown before the place where it differs. */
const LEAD_BYTES = 200
const LONG_BYTES = 800

interface Told {
  readonly place: number
  readonly things: Things
}

/** What is not the same on all nodes. A node that didn't tell an area is left out of it, and doesn't count as lacking its things. */
export async function differencesIn({ answers, ...report }: NodeReport<NodeSetup>): Promise<Differences> {
  const found: Difference[] = []
  let comparedCount = 0
  for (const area of AREAS) {
    const told = answers.flatMap(({ value }, place): Told[] =>
      value[area] === undefined ? [] : [{ place, things: value[area] }],
    )
    if (told.length < 2) continue
    const names = new Set<Bytes>()
    for (const { things } of told) for (const name of things.keys()) names.add(name)
    for (const name of [...names].sort()) {
      const difference = differenceOf(area, name, told)
      if (difference !== undefined) found.push(difference)
      if (++comparedCount % Math.ceil(VALUES_A_TURN / told.length) === 0) await nextTurn()
    }
  }
  let groupCount = 0
  const rows = NATURES.flatMap((nature) => found.filter((each) => each.nature === nature)).filter(
    ({ groups }) => (groupCount += groups.length) <= MAX_GROUPS,
  )
  const toldCounts = Object.fromEntries(
    AREAS.map((area) => [area, answers.filter(({ value }) => value[area] !== undefined).length]),
  ) as Differences['toldCounts']
  return {
    ...report,
    toldCounts,
    nodes: answers.map(({ node }) => node),
    rows,
    totalCount: found.length,
    comparedCount,
  }
}

function differenceOf(area: DifferenceArea, name: Bytes, told: readonly Told[]): Difference | undefined {
  const byValue = new Map<Bytes | undefined, number[]>()
  for (const { place, things } of told) {
    const value = things.get(name)
    if (!byValue.has(value)) byValue.set(value, [])
    byValue.get(value)!.push(place)
  }
  // That a user is missing is said once, with its rules.
  if (area === 'password') byValue.delete(undefined)
  if (byValue.size < 2) return undefined
  const isSecret = area === 'password' || (area === 'config' && SECRET_SETTING.test(name))
  const values = [...byValue.keys()].filter((value) => value !== undefined)
  const skippedBytes = sharedStart(values)
  const groups = [...byValue]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([value, places]): ValueGroup => {
      if (value === undefined) return { kind: 'absent', text: '', places }
      if (isSecret && value !== '') return { kind: 'hidden', text: '', places }
      return { kind: 'shown', text: shortText(skippedBytes > 0 ? `...${value.slice(skippedBytes)}` : value), places }
    })
  const nature = area === 'config' ? natureOfSetting(name, values.length) : 'differs'
  return { area, name: shortText(name), nature, groups }
}

function natureOfSetting(name: Bytes, valueCount: number): Difference['nature'] {
  if (OWN_SETTING.test(name)) return 'own'
  return valueCount === 1 ? 'partial' : 'differs'
}

/** How much to leave out of long values that begin alike, or they would look the same once they are cut. */
function sharedStart([first = '', ...others]: readonly Bytes[]): number {
  let length = 0
  while (length < first.length && others.length > 0 && others.every((other) => other[length] === first[length]))
    length += 1
  return length < LONG_BYTES ? 0 : wholeLetters(first, length - LEAD_BYTES).length
}
