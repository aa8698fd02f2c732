/* English: comparing two deployments, or one with a backup. */

export const comparingEn = {
  comparing: {
    role: 'Which side this connection is',
    asSource: 'This is the source; target:',
    asTarget: 'This is the target; source:',
    other: 'The other side',
    file: 'A backup or RDB file',
    path: 'Full path of an RDB file or of a backup’s folder',
    extent: 'What to compare',
    countsOnly: 'Key counts only',
    allDatabases: 'All databases',
    functions: 'Function libraries',
    lag: 'Lag, s',
    lagHint: 'How long a difference must last to be reported',
    start: 'Compare',
    empty: 'Nothing compared yet',
    emptyHint:
      'Slotscope compares keys by type, content and expiry, whatever the layout, engine or encoding, and reads again what differs while clients write. It changes nothing. Open the other deployment as a connection first.',
    sides: (source: string, target: string) => `Source: ${source}. Target: ${target}.`,
    running: (equal: string, open: string) => `Comparing… ${equal} equal so far, ${open} being read again.`,
    differences: 'Differences',
    saveJson: 'Save the differences and the result as JSON lines',
    columns: { kind: 'Difference', db: 'Database', name: 'Name', detail: 'Detail' },
    kinds: {
      missing: 'Missing',
      extra: 'Extra',
      type: 'Other type',
      value: 'Other value',
      expiry: 'Other expiry',
      count: 'Other count',
      changing: 'Kept changing',
      unchecked: 'Not checked',
    },
    library: 'Library',
    hint: 'Missing: only the source has it. Extra: only the target has it.',
    shown: (shown: string, kept: string, all: string) =>
      `The first ${shown} of ${all} are shown. ${kept === all ? 'A saved file has them all.' : `A saved file has ${kept}; slotscope compare lists all.`}`,
  },
}
