/* English: drills and experiments. */

export const drillsEn = {
  drills: {
    pages: { drills: 'Drills', stopwatch: 'Stopwatch', 'write-loss': 'Write loss', resharding: 'Resharding', gossip: 'Gossip' },
  },
}
