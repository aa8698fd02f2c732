import type { DeployFile } from './deploy-data.ts'

/* An export as plain data. It goes to the page as it is. */

export type ExportWarningCode =
  | 'aof-added'
  | 'no-persistence'
  | 'no-password'
  | 'tls-only'
  | 'info-unread'
  | 'settings-unread'
  | 'settings-left'
  | 'modules'
  | 'old-server'
  | 'maxmemory-added'
  | 'no-replica'
  | 'min-replicas'
  | 'few-primaries'
  | 'one-machine'
  | 'no-majority'
  | 'shared-hosts'
  | 'commands-renamed'
  | 'failed-nodes'
  | 'memory-unread'
  | 'memory-exceeded'

/** Where an export differs from its source, or what it won't survive. */
export interface ExportWarning {
  readonly code: ExportWarningCode
  /** The number, size or address that it is about. */
  readonly detail: string
  /** In English. */
  readonly text: string
}

export interface ExportedFile extends DeployFile {
  /** Of the README: the warnings that it prints. */
  readonly warnings?: readonly ExportWarning[] | undefined
}
