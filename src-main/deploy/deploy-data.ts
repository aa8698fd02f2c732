/* Deployments as plain data. It goes to the page as it is. */

export type DeployFormat = 'compose' | 'redis-conf' | 'systemd' | 'kubernetes'

/** A text file of a deployment. Its path is relative and has `/` in it on every system. */
export interface DeployFile {
  readonly path: string
  readonly text: string
  readonly isExecutable?: boolean | undefined
}
