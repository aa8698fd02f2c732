import * as v from 'valibot'
import type { ExportedFile } from '../deploy/export-data.ts'
import { id, port } from './fields.ts'

/* Writing the files that deploy a cluster. */

export type { ExportWarningCode, ExportWarning } from '../deploy/export-data.ts'

const count = (least: number, most: number) => v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most))
const text = (mostChars: number) => v.pipe(v.string(), v.maxLength(mostChars))

const choices = {
  format: v.picklist(['compose', 'redis-conf', 'systemd', 'kubernetes']),
  /** A running cluster, or the numbers of one that is planned. */
  source: v.union([v.object({ connectionId: id }), v.object({ primaries: count(1, 500), replicas: count(0, 8) })]),
  name: text(256),
  firstPort: port,
  host: v.optional(text(4096)),
  withoutPersistence: v.optional(v.boolean()),
  withoutPassword: v.optional(v.boolean()),
  withTls: v.optional(v.boolean()),
  image: v.optional(text(256)),
  memory: v.optional(text(64)),
  storage: v.optional(text(64)),
  withMetrics: v.optional(v.boolean()),
  mayShareHosts: v.optional(v.boolean()),
}

export const deploySchemas = {
  'deploy.preview': v.object(choices),
  /** Writes the same files. A folder that is only a name lies in the user's home folder. */
  'deploy.save': v.object({ ...choices, folder: v.pipe(text(4096), v.minLength(1)) }),
} as const

export interface DeployAnswers {
  'deploy.preview': readonly ExportedFile[]
  'deploy.save': { readonly folder: string; readonly fileCount: number }
}
