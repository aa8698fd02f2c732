/* English: exporting a deployment. */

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
  },
}
