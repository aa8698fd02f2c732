import type { ReviewFinding } from '../../src-main/contract/model.ts'

/* English: reviewing the files of a deployment. */

const counted = (count: number, one: string, many = `${one}s`) => `${count} ${count === 1 ? one : many}`

export const reviewEn = {
  fileReview: {
    heading: 'Would it work?',
    lead: 'Open a compose file or a folder of redis.conf files, and see what they would form and what is wrong. Nothing is started.',
    folder: 'Open a folder…',
    files: 'Open files…',
    example: 'Try an example',
    exampleName: 'Example',
    empty: 'No files yet',
    emptyHint: 'Open the whole folder if the compose file mounts a redis.conf or uses a .env file.',
    tooLarge: 'These are more than 1,000 files, or more than 4 MB. Open the folder that has only the deployment.',
    shape: (primaries: number, replicas: number) => `${counted(primaries, 'primary', 'primaries')}, ${counted(replicas, 'replica')}`,
    nodeCount: (count: number) => counted(count, 'node'),
    finding: (finding: ReviewFinding) => finding.text,
    likewise: (details: string) => `The same for ${details}.`,
    nothing: 'Nothing is wrong.',
    columns: { node: 'Node', ports: 'Port, bus', announced: 'Announces', published: 'Publishes' },
  },
}
