import type { ReviewFinding } from '../../../../src-main/contract/model.ts'
import { plural } from '../../../../src-main/shared/plural.ts'

/* English: reviewing the files of a deployment. */

export const reviewEn = {
  fileReview: {
    heading: 'Would it work?',
    lead: 'Open a compose file, Kubernetes manifests, a Dockerfile, scripts or redis.conf files, and see what they would form and what is wrong. Nothing is run.',
    folder: 'Open a folder…',
    files: 'Open files…',
    paste: 'Or paste one file, or a reply of CLUSTER NODES',
    pastedName: 'Pasted text',
    example: 'Try an example',
    exampleName: 'Example',
    empty: 'No files yet',
    emptyHint:
      'Open the whole folder, so that mounted files, scripts and .env are read too. A nodes.conf can be opened as well.',
    tooLarge: 'These are more than 1,000 files, or more than 4 MB. Open the folder that has only the deployment.',
    shape: (primaries: number, replicas: number, sentinels: number | undefined) =>
      `${plural(primaries, 'primary', 'primaries')}, ${plural(replicas, 'replica')}${sentinels === undefined ? '' : `, ${plural(sentinels, 'sentinel')}`}`,
    nodeCount: (count: number) => plural(count, 'node'),
    finding: (finding: ReviewFinding) => finding.text,
    caution: (english: string) => english,
    likewise: (details: readonly string[]) => `The same for ${details.join('; ')}.`,
    nothing: 'Nothing is wrong.',
    notJudged: 'Not judged',
    others: (names: string) => `No server was seen in these, and they were not reviewed: ${names}.`,
    columns: {
      node: 'Node',
      role: 'Role',
      ports: 'Port, bus',
      announced: 'Announces',
      published: 'Publishes',
      slots: 'Slots',
    },
    roles: {
      cluster: 'cluster node',
      primary: 'primary',
      replica: 'replica',
      sentinel: 'sentinel',
      standalone: 'standalone',
      unknown: 'unknown',
    },
  },
}
