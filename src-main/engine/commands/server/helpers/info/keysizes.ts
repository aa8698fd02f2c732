import type { CommandContext } from '../../../context.ts'

const FIELDS = [
  ['string', 'distrib_strings_sizes'],
  ['list', 'distrib_lists_items'],
  ['set', 'distrib_sets_items'],
  ['zset', 'distrib_zsets_items'],
  ['hash', 'distrib_hashes_items'],
] as const

const UNITS = ['', 'K', 'M', 'G']

/** For each database and type, how many keys have which size. */
export function keysizesLines({ node }: CommandContext): readonly string[] {
  return node.databases.flatMap(({ size, slots }, dbIndex) =>
    (size === 0 ? [] : FIELDS).flatMap(([type, field]) => {
      const parts = [...slots.sizes.bins[type]].flatMap((count, bin) => (count === 0 ? [] : `${labelOf(bin)}=${count}`))
      return parts.length === 0 ? [] : `db${dbIndex}_${field}:${parts.join(',')}`
    }),
  )
}

/** The smallest size of a bin: 0, 1, 2, 4 … 512, 1K, 2K … */
function labelOf(bin: number): string {
  return bin === 0 ? '0' : `${2 ** ((bin - 1) % 10)}${UNITS[Math.floor((bin - 1) / 10)]!}`
}
