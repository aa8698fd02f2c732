import { plural } from '../../../../src-main/shared/plural.ts'

export const findingsEn = {
  findings: {
    title: 'Findings',
    severity: { error: 'Error', warning: 'Warning', info: 'Note' },
    impact: 'What clients notice',
    cause: 'Cause',
    evidence: 'Evidence',
    remedy: 'Remedy',
    stepsTaken: 'I have taken the steps above',
    held: 'Only once that data is safe or not needed',
    fallback: 'Last resort',
    copyCommands: 'Copy the commands',
    symptoms: (count: number) => plural(count, 'symptom'),
    errors: (count: number) => plural(count, 'error'),
    notes: (count: number) => plural(count, 'note'),
    plans: {
      fix: 'Plan the repair…',
      rebalance: 'Plan the rebalance…',
      spread: 'Plan the spread…',
      forget: 'Plan to forget the node…',
      replicate: 'Plan the replica’s move…',
      failover: 'Plan the failover…',
      'add-node': 'Plan to add the replica…',
    },
    details: 'Details',
    none: 'No problems found.',
    checking: 'Checking…',
    unknown: 'The nodes could not be checked.',
    skipped: (count: number) => `${plural(count, 'check')} skipped or incomplete`,
    skippedFor: {
      refused: (command: string, nodeCount: number) => `${command} was refused by ${plural(nodeCount, 'node')}`,
      absent: (command: string, _nodeCount: number) => `The output of ${command} is missing`,
    },
    marks: { 'refuses-writes': 'refuses writes', 'no-link': 'no link', 'cannot-take-over': 'can’t take over' },
  },
}
