import { NetworkPath } from '../client/transport/network-path.ts'
import type { ReadOnlyGuard } from '../client/transport/read-only-guard.ts'
import type { SourceLogin } from '../contract/trib.ts'
import { withStartPod } from '../profiles/kube-start.ts'
import { nameOfProfile } from '../profiles/profile-facts.ts'
import { withCurrentPods } from '../profiles/profile-kube.ts'
import { targetOfProfile } from '../profiles/profile-path.ts'
import type { ConnectionProfile } from '../profiles/profile.ts'
import { routeDigestOf } from '../profiles/route-digest.ts'
import type { NodeAddress } from '../shared/address.ts'
import type { ChangeRequest, OperationPlan } from '../trib/api.ts'
import { shellWord } from '../shared/quoting/shell-word.ts'
import type { Profiles } from './profiles.ts'

export type SourceRequest = Pick<ChangeRequest, 'sourceAccess' | 'sentinelAccess' | 'sourceWay'>

/** How the window reaches the server that keys are imported from: directly, or through a saved connection. */
export class ImportSources {
  readonly #profiles: Profiles

  constructor(profiles: Profiles) {
    this.#profiles = profiles
  }

  /**
   * Keeps the path to the source open while `act` runs.
   * @param guard the cluster's, because what is sent to the source writes to the cluster
   */
  async use<T>(
    { servers, sentinels, profileId }: SourceLogin = {},
    guard: ReadOnlyGuard | undefined,
    act: (source: SourceRequest) => Promise<T>,
  ): Promise<T> {
    const profile = profileId === undefined ? undefined : await withCurrentPods(this.#profiles.get(profileId))
    const target =
      profile && targetOfProfile(profile, await this.#profiles.secretsOf(profileId), profile.readOnly ? {} : { guard })
    const path = target?.path ?? new NetworkPath({ guard })
    const credentials = servers ?? target?.credentials
    try {
      return await act({
        sourceAccess: { credentials, path },
        sentinelAccess: { credentials: sentinels ?? target?.sentinelCredentials ?? credentials, path },
        sourceWay: profile && {
          options: wayOf(profile),
          digest: routeDigestOf(profile),
          connection: nameOfProfile(profile),
        },
      })
    } finally {
      path.close()
    }
  }

  /** For the name of a deployment in Kubernetes, the pod at which a connection to it starts. Any other address stays. */
  async addressOf(typed: NodeAddress, profileId: string | undefined): Promise<NodeAddress> {
    const saved = profileId === undefined ? undefined : this.#profiles.get(profileId)
    if (saved?.kube?.name !== typed.host) return typed
    return (await withStartPod(await withCurrentPods(saved), await this.#profiles.secretsOf(profileId))).seeds[0]!
  }

  /** What a command line needs to reach the same source. Without a database it would take the connection's. */
  optionsFor(profileId: string, db = 0): string {
    const profile = this.#profiles.get(profileId)
    return `${wayOf(profile)}${db === 0 && profile.db ? ' --from-db 0' : ''}`
  }

  /** The saved connection that an interrupted import has used; undefined if there is none, or several have its name. */
  async profileIdFor({ sourceWay }: OperationPlan): Promise<string | undefined> {
    const named =
      sourceWay === undefined
        ? []
        : (await this.#profiles.list()).filter((one) => nameOfProfile(one) === sourceWay.connection)
    return named.length === 1 ? named[0]!.profileId : undefined
  }
}

function wayOf(profile: ConnectionProfile): string {
  return `--from-connection ${shellWord(nameOfProfile(profile))}`
}
