import { randomUUID } from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { isMissingFile, profilesText, readProfiles } from './profile-text.ts'
import type { ConnectionProfile, SavedProfile } from './profile.ts'
import { textOfFile } from '../user-text.ts'

/** The user's saved connections, in a file in the app's data folder. The file holds no secrets. */
export class ProfileStore {
  readonly #file: string
  #profiles: readonly SavedProfile[] | undefined

  constructor(file: string) {
    this.#file = file
  }

  /** All profiles, in the order they were first saved. @throws Error when the file cannot be read, rather than returning an empty list */
  list(): readonly SavedProfile[] {
    this.#profiles ??= this.#read()
    return this.#profiles
  }

  get(profileId: string): SavedProfile | undefined {
    return this.list().find((profile) => profile.profileId === profileId)
  }

  /** Adds a profile, or replaces the one with this id. @throws Error when the file cannot be written */
  save(profile: ConnectionProfile, profileId: string = randomUUID()): SavedProfile {
    const saved: SavedProfile = { ...profile, profileId }
    const known = this.get(profileId) !== undefined
    this.#write(known ? this.list().map((one) => (one.profileId === profileId ? saved : one)) : [...this.list(), saved])
    return saved
  }

  /** Adds several profiles in one write, each with a new id. */
  addAll(profiles: readonly ConnectionProfile[]): readonly SavedProfile[] {
    const added = profiles.map((profile) => ({ ...profile, profileId: randomUUID() }))
    this.#write([...this.list(), ...added])
    return added
  }

  /** Removes a profile. Does nothing if there is none with this id. */
  remove(profileId: string): void {
    this.#write(this.list().filter((profile) => profile.profileId !== profileId))
  }

  #read(): readonly SavedProfile[] {
    let bytes: Buffer
    try {
      bytes = readFileSync(this.#file)
    } catch (error) {
      if (isMissingFile(error)) return []
      throw error
    }
    return readProfiles(textOfFile(bytes)).profiles.map((profile) => ({ ...profile, profileId: profile.profileId ?? randomUUID() }))
  }

  /** Writes a new file and renames it over the old one, so that a crash leaves one of the two intact. */
  #write(profiles: readonly SavedProfile[]): void {
    mkdirSync(dirname(this.#file), { recursive: true, mode: 0o700 })
    const beside = `${this.#file}.new`
    writeFileSync(beside, profilesText(profiles), { mode: 0o600 })
    renameSync(beside, this.#file)
    this.#profiles = profiles
  }
}
