/** The number of shard colours in styles/tokens.css (`--shard-0` and so on). After the last one the palette starts again. */
export const SHARD_COLOR_COUNT = 14

/** The CSS colour of a shard, or a neutral one for nodes and slots without a shard. */
export function shardColor(colorIndex: number | undefined): string {
  return colorIndex === undefined ? 'var(--shard-none)' : `var(--shard-${colorIndex % SHARD_COLOR_COUNT})`
}
