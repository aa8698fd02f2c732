import { Refusal } from '../contract/errors.ts'
import type { ConnectionDraft, SavedConnection } from '../contract/connections.ts'
import type { ConnectionInfo } from '../contract/model.ts'
import type { Emit } from '../contract/session.ts'
import { sameAddress } from '../shared/address.ts'
import type { ProfileStore } from '../profiles/profile-store.ts'
import { exportText, readProfiles } from '../profiles/profile-text.ts'
import type { ConnectionSecrets, SavedProfile } from '../profiles/profile.ts'
import type { SecretStore } from '../profiles/secret-store.ts'
import { textOfBrowser } from '../shared/user-text.ts'
import type { CallTable } from './call-table.ts'
import { hasSecrets, profileOf, secretsOf } from './connection-draft.ts'
import type { Connections } from './connections.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { readable } from './refusals.ts'

/** The saved connections, each with the place where its secrets are kept. */
export class Profiles {
  readonly #store: ProfileStore
  readonly #secrets: SecretStore
  readonly #emit: Emit

  constructor(store: ProfileStore, secrets: SecretStore, emit: Emit) {
    this.#store = store
    this.#secrets = secrets
    this.#emit = emit
  }

  list(): Promise<SavedConnection[]> {
    return Promise.all(this.#store.list().map((profile) => this.#shown(profile)))
  }

  /** The saved connection with this id. @throws Refusal NOT_FOUND */
  get(profileId: string): SavedProfile {
    const profile = this.#store.get(profileId)
    if (profile === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noSuchProfile)
    return profile
  }

  async secretsOf(profileId: string | undefined): Promise<ConnectionSecrets> {
    return profileId === undefined ? {} : this.#secrets.load(profileId)
  }

  async save(draft: ConnectionDraft): Promise<SavedConnection> {
    const secrets = secretsOf(draft, await this.secretsOf(draft.profileId))
    const saved = this.#store.save(profileOf(draft), draft.profileId)
    if (hasSecrets(secrets)) await this.#secrets.save(saved.profileId, secrets)
    await this.#changed()
    return this.#shown(saved)
  }

  /** A connection that has taken the only group of its sentinels must not take another one the next time. */
  async keepGroup({ profileId, sentinel, host, port }: ConnectionInfo): Promise<void> {
    const saved = profileId === undefined ? undefined : this.#store.get(profileId)
    if (
      saved === undefined ||
      saved.sentinelGroup !== undefined ||
      sentinel?.group === undefined ||
      !sameAddress(saved.seeds[0]!, { host, port })
    )
      return
    this.#store.save({ ...saved, sentinelGroup: sentinel.group }, profileId)
    await this.#changed()
  }

  async remove(profileId: string): Promise<void> {
    this.#store.remove(profileId)
    await this.#secrets.forget(profileId)
    await this.#changed()
  }

  export(): { text: string; count: number } {
    const profiles = this.#store.list()
    return { text: exportText(profiles), count: profiles.length }
  }

  async import(text: string): Promise<{ count: number; skippedCount: number }> {
    const { profiles, skippedCount } = readable(() => readProfiles(textOfBrowser(text)))
    // Ids from another machine are dropped, because one could be the id of a different connection here.
    this.#store.addAll(profiles.map(({ profileId: _, ...profile }) => profile))
    await this.#changed()
    return { count: profiles.length, skippedCount }
  }

  async #shown(profile: SavedProfile): Promise<SavedConnection> {
    return { ...profile, secretsKept: await this.#secrets.whereKept(profile.profileId) }
  }

  async #changed(): Promise<void> {
    this.#emit('profile.changed', { profiles: await this.list() })
  }
}

/** Calls about saved connections. */
export function profileCalls(
  profiles: Profiles,
  connections: Connections,
): CallTable<
  'profile.list' | 'profile.save' | 'profile.open' | 'profile.remove' | 'profile.export' | 'profile.import'
> {
  return {
    'profile.list': () => profiles.list(),
    'profile.save': (draft) => profiles.save(draft),
    'profile.open': async ({ profileId }) => {
      const { profileId: _, ...profile } = profiles.get(profileId)
      const info = await connections.open({ profile, secrets: await profiles.secretsOf(profileId), profileId })
      await profiles.keepGroup(info)
      return info
    },
    'profile.remove': async ({ profileId }) => {
      await profiles.remove(profileId)
      return null
    },
    'profile.export': () => profiles.export(),
    'profile.import': ({ text }) => profiles.import(text),
  }
}
