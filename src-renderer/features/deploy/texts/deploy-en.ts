import type { ExportWarning } from '../../../../src-main/contract/deploy.ts'
import { plural } from '../../../../src-main/shared/plural.ts'

/* English: exporting a deployment. */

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
      hostHint: 'Several addresses, with commas between, spread the nodes over these machines.',
      name: 'Name',
      more: 'More options',
      image: 'Image',
      memory: 'Memory of a pod',
      storage: 'Volume of a pod',
      fromSource: 'automatic',
      switches: {
        withTls: 'TLS, even if the source has none',
        withoutPersistence: 'Keep no keys on disk',
        withoutPassword: 'Let clients in without a password',
        withMetrics: 'A Prometheus exporter in each pod',
        mayShareHosts: 'Pods of a shard may share a host',
      },
      warning: (warning: ExportWarning) => warning.text,
      folder: 'Folder',
      save: 'Save',
      saved: (count: number, folder: string) =>
        `Saved ${plural(count, 'file')} in ${folder}. README.md says how to start it.`,
      file: 'File to show',
      fileCount: (count: number) => plural(count, 'file'),
    },
  },
}
