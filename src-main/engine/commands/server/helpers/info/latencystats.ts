import type { CommandContext } from '../../../context.ts'

/** The latency percentiles of each command in microseconds. latency-tracking-info-percentiles selects them. */
export function latencystatsLines({ node }: CommandContext): readonly string[] {
  const percentiles = node.config
    .get('latency-tracking-info-percentiles')
    .split(' ')
    .filter((text) => text !== '')
  return node.commandLatencies.all().map(([name, histogram]) => {
    const parts = percentiles.map((text) => `p${text}=${histogram.percentile(Number(text)).toFixed(3)}`)
    return `latency_percentiles_usec_${name}:${parts.join(',')}`
  })
}
