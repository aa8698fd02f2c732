import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { Primary } from './instance.ts'
import { closeLink } from './links.ts'
import type { Step } from './step.ts'

/** One option of SENTINEL SET. `option` and `words` are as they were sent, for the event. */
export interface PrimaryChange {
  readonly option: Bytes
  readonly words: readonly Bytes[]
  readonly isSecret: boolean
  readonly values: PrimaryOptions
}

/** The options of a primary that can be changed while it is watched. */
export interface PrimaryOptions {
  readonly downAfterMs?: number
  readonly failoverTimeoutMs?: number
  readonly parallelSyncs?: number
  readonly quorum?: number
  readonly rebootDownAfterMs?: number
  readonly notificationScript?: Bytes
  readonly clientReconfigScript?: Bytes
  readonly authPassword?: Bytes
  readonly authUser?: Bytes
  readonly renamed?: { readonly from: Bytes; readonly to: Bytes }
}

export function applyPrimaryChange(
  step: Step,
  primary: Primary,
  { values: { renamed, ...options } }: PrimaryChange,
): void {
  Object.assign(primary, options)
  const replicas = [...primary.replicas.values()]
  if (options.downAfterMs !== undefined)
    for (const other of [...replicas, ...primary.sentinels.values()]) other.downAfterMs = options.downAfterMs
  if (renamed !== undefined) renameCommand(primary, renamed.from, renamed.to)
  if (options.authPassword === undefined && options.authUser === undefined) return
  for (const server of [primary, ...replicas]) closeLink(step, server.link)
}

/** A command that gets its own name is no longer renamed. */
export function renameCommand({ renamedCommands }: Primary, from: Bytes, to: Bytes): void {
  if (asciiLower(from) === asciiLower(to)) renamedCommands.delete(asciiLower(from))
  else renamedCommands.set(asciiLower(from), { from, to })
}
