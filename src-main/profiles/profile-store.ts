import { randomUUID } from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { isMissingFile, profilesText, readProfiles } from './profile-text.ts'
import type { ConnectionProfile, SavedProfile } from './profile.ts'
import { textOfFile } from '../shared/user-text.ts'

/** The user's saved connections, in a file in the app's data folder. The file holds no secrets. Other processes write it too, so it is read for each use. */
export class ProfileStore {
  readonly #file: string
  /** What the file held when it was last read. An entry without an id keeps the one that it got for as long as the text is the same. */
  #known:
    { readonly text: string; readonly profiles: readonly SavedProfile[]; readonly skippedCount: number } | undefined

  constructor(file: string) {
    this.#file = file
  }

  /** All profiles, in the order they were first saved. @throws Error when the file cannot be read, rather than returning an empty list */
  list(): readonly SavedProfile[] {
    const text = this.#read()
    if (text !== this.#known?.text) {
      const { profiles, skippedCount } = readProfiles(text)
      this.#known = {
        text,
        skippedCount,
        profiles: profiles.map((profile) => ({ ...profile, profileId: profile.profileId ?? randomUUID() })),
      }
    }
    return this.#known.profiles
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

  #read(): string {
    try {
      return textOfFile(readFileSync(this.#file))
    } catch (error) {
      if (isMissingFile(error)) return profilesText([])
      throw error
    }
  }

  /** Writes a new file and renames it over the old one, so that a crash leaves one of the two intact. A file with entries that can't be read is kept beside it. */
  #write(profiles: readonly SavedProfile[]): void {
    mkdirSync(dirname(this.#file), { recursive: true, mode: 0o700 })
    if (this.#known!.skippedCount > 0)
      writeFileSync(`${this.#file}.${Date.now()}.unread`, this.#known!.text, { mode: 0o600 })
    const beside = `${this.#file}.${process.pid}.new`
    writeFileSync(beside, profilesText(profiles), { mode: 0o600 })
    renameSync(beside, this.#file)
  }
}
