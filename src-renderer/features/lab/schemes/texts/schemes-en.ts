/* English: the partitioning lab. */

export const schemesEn = {
  schemes: {
    heading: 'Five ways to spread keys',
    lead: 'Add, remove or weigh a node, and see what each scheme does to the same keys.',
    least: (count: string, share: string) =>
      `To stay even, at least ${count} keys (${share}) must move. Outer ring: now. Inner ring: before.`,
    missNote:
      'In the first four schemes only the client knows where a key belongs, and nobody carries it to its new node, so the next look-up misses. Redis Cluster moves the keys with their slots, and redirects a client once for each slot.',
    picture: 'Which node has which part of the space. Outer ring: now. Inner ring: before.',
    fullest: 'fullest node',
    moved: 'keys moved',
    missed: 'look-ups missed',
    points: (count: number) => `V = ${count}`,
    kinds: {
      range: { name: 'Ranges', formula: 'node = ⌊rank(key) · N / keys⌋', position: (rank: string) => `rank ${rank}` },
      modulo: { name: 'Hash modulo N', formula: 'node = md5(key) mod N', position: (hash: string) => `hash ${hash}` },
      ring: {
        name: 'Consistent hashing',
        formula: 'node = next point after md5(key)',
        position: (hash: string) => `hash ${hash}`,
      },
      'virtual-ring': {
        name: 'With virtual nodes',
        formula: 'the same, with V points a node',
        position: (hash: string) => `hash ${hash}`,
      },
      slots: {
        name: 'Hash slots (Redis Cluster)',
        formula: 'node = table[crc16(key) mod 16384]',
        position: (slot: string) => `slot ${slot}`,
      },
    },
    nodes: {
      label: 'Nodes',
      add: 'Add a node',
      undo: 'Undo',
      remove: (letter: string) => `Remove node ${letter}`,
      weight: (letter: string) => `Weight of node ${letter}`,
    },
    keys: {
      label: 'Keys',
      ofExample: (count: string) => `${count} example keys`,
      of: (count: string, name: string) => `Keys: ${count} from ${name}`,
      sampleOf: (count: string, name: string) => `A sample of ${count} keys from ${name}`,
      loading: 'Reading keys…',
      example: 'Example',
      lab: 'From Skew',
      file: 'Open a file…',
      scan: 'Scan the cluster',
      tooLarge: 'The file is larger than 4 MB. Some ten thousand keys are enough to compare the schemes.',
    },
  },
}
