import type { ReviewFinding } from '../../src-main/contract/model.ts'

/* English: exporting a deployment, and reviewing one. */

const counted = (count: number, one: string, many = `${one}s`) => `${count} ${count === 1 ? one : many}`

export const deployEn = {
  deploy: {
    pages: { export: 'Export', review: 'Review files' },
    export: {
      heading: 'Export a deployment',
      lead: 'Files that deploy the same shards, slots and main settings. No keys or secrets are in them.',
      format: 'Format',
      source: 'Made from',
      planned: 'A cluster that I plan',
      primaries: 'Primaries',
      replicas: 'Replicas for each',
      firstPort: 'First port',
      host: 'Address for clients',
      name: 'Name',
      folder: 'Folder',
      save: 'Save',
      saved: (count: number, folder: string) => `Saved ${counted(count, 'file')} in ${folder}. README.md says how to start it.`,
      file: 'File to show',
      fileCount: (count: number) => counted(count, 'file'),
    },
    review: {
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
  },
}
