import type { Deployment, DeploymentKind } from './deployment.ts'
import type { Problem } from './finding.ts'
import type { Source } from './snapshot.ts'

export interface Rule {
  /** Scripts depend on it. It is also the name of the rule's file. */
  readonly name: string
  /** Its entry in the reference, in Markdown: what it finds, with the thresholds, and the remedy. */
  readonly reference: { readonly finds: string; readonly remedy: string }
  /** All kinds if undefined. */
  readonly kinds?: readonly DeploymentKind[]
  /** Where one of these is missing, the report says that the check was not made. The rule runs anyway. */
  readonly needs: readonly Source[]
  /** Findings of these rules go beneath its own, if all their nodes are among its `nodes` and `affected`. */
  readonly explains?: readonly string[]
  /** The same, but they are left out: they are normal while this lasts, or their remedy would do harm. */
  readonly hides?: readonly string[]
  /** The reverse, for a general rule: the warnings and errors of these hide its findings, because they say more. */
  readonly hiddenBy?: readonly string[]
  /**
   * A remedy begins with a backup. That is `needless` if it changes only clients or limits, as long as all replicas have their link
   * and no step is held.
   * It is `harmful` if a save at the nodes at fault does damage.
   */
  readonly backup?: 'needless' | 'harmful'
  /** While it has a finding, warnings and notes get no remedy that would need a backup. */
  readonly defersRemedies?: boolean
  /** Its findings leave open which data a sync or failover would keep. Other remedies rest on a guess then, so they are held. */
  readonly holdsOtherRemedies?: boolean
  /** Its remedy repairs nothing, and only prevents a loss. So it gets the backup, but no decision. */
  readonly onlyProtects?: boolean
  /** Pure. Missing evidence is never a problem. */
  check(deployment: Deployment): Problem[]
}
