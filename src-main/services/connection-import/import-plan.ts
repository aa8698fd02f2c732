import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { win32 } from 'node:path'
import type { ImportPreview, ImportRow } from '../../contract/connection-import.ts'
import { needsAcceptance } from '../../profiles/acceptance.ts'
import type { SecretKeeping } from '../../profiles/connection-data.ts'
import { filesOfProfile, type ImportedFiles } from '../../profiles/imported-files.ts'
import { nameOfProfile, placeOfProfile, settingsOfProfile } from '../../profiles/profile-facts.ts'
import type { ConnectionProfile, ConnectionSecrets, SavedProfile } from '../../profiles/profile.ts'
import { savedMessages } from '../../profiles/saved-messages.ts'
import type { SecretStore } from '../../profiles/secret-store.ts'
import { joinMessages, type Message } from '../../shared/message.ts'
import { hasSecrets } from '../connection-draft.ts'
import { checkedProfile, oneLine } from './checked-profile.ts'
import { EntryRefusal } from './entry-fields.ts'
import type { ConnectionFile, FileEntry, Found } from './found.ts'

const SECRET_NAMES: Readonly<Record<keyof ConnectionSecrets, Message>> = {
  password: savedMessages.password,
  sentinelPassword: savedMessages.sentinelPassword,
  tlsPassphrase: savedMessages.tlsPassphrase,
  sshPassword: savedMessages.sshPassword,
  sshPassphrase: savedMessages.sshPassphrase,
  proxyPassword: savedMessages.proxyPassword,
}

const SECRET_FIELDS = Object.keys(SECRET_NAMES) as (keyof ConnectionSecrets)[]

/** Where an import goes. */
export interface ImportPlace {
  readonly saved: readonly SavedProfile[]
  /** Undefined in a shell. */
  readonly secrets: Pick<SecretStore, 'load' | 'keeping'> | undefined
  readonly files: ImportedFiles
}

export interface PlannedRow {
  readonly row: ImportRow
  /** To be added. */
  readonly profile?: ConnectionProfile
  readonly found?: Found
}

export interface ImportPlan {
  readonly preview: Omit<ImportPreview, 'digest'>
  readonly rows: readonly PlannedRow[]
}

/** Decides what becomes of each entry. Nothing is written. */
export async function planImport({ source, entries }: ConnectionFile, place: ImportPlace): Promise<ImportPlan> {
  const read = entries.map((entry) => readEntry(entry, place))
  const withSecrets = read.flatMap((each) => ('row' in each || !hasSecrets(each.found.secrets ?? {}) ? [] : each))
  // Asking the keychain may make the system ask the user, so only if there is something to keep.
  const keeping = withSecrets.length === 0 ? undefined : await place.secrets?.keeping()
  const planner = new Planner(place, keeping, await savedSecretsKeys(withSecrets, place))
  const rows = read.map((each) => ('row' in each ? each : planner.plan(each)))
  const bookkeeping = [...new Set(rows.flatMap(({ found }) => found?.bookkeeping ?? []))]
  const notes = bookkeeping.length === 0 ? [] : [savedMessages.bookkeeping(bookkeeping.join(', '))]
  return { preview: { source, rows: rows.map(({ row }) => row), notes }, rows }
}

interface ReadEntry {
  readonly found: Found
  readonly profile: ConnectionProfile
  readonly warnings: readonly Message[]
  /** Equal for entries with the same secrets. */
  readonly secretsKey: string
}

/** @returns its row if it is refused */
function readEntry(entry: FileEntry, { files }: ImportPlace): ReadEntry | PlannedRow {
  try {
    const found = entry.read((text) => files.pathOf(text))
    return { found, ...checkedProfile(found), secretsKey: secretsKeyOf(found.secrets ?? {}) }
  } catch (error) {
    if (!(error instanceof EntryRefusal)) throw error
    const blank = { group: undefined, environment: 'none', facts: [], notes: [] } as const
    return { row: { ...blank, name: entry.label, verdict: 'refused', warnings: [error.text] } }
  }
}

/** Of the saved connections that have the settings of one of these entries. */
async function savedSecretsKeys(
  entries: readonly ReadEntry[],
  { saved, secrets }: ImportPlace,
): Promise<Map<ConnectionProfile, string>> {
  const wanted = new Set(entries.map(({ profile }) => settingsKey(profile)))
  const keys = new Map<ConnectionProfile, string>()
  for (const profile of saved)
    if (secrets !== undefined && wanted.has(settingsKey(profile)))
      keys.set(profile, secretsKeyOf(await secrets.load(profile.profileId)))
  return keys
}

/** The names of the secrets that are given. */
export function namesOfSecrets(secrets: ConnectionSecrets): Message {
  const given = SECRET_FIELDS.filter((name) => secrets[name] !== undefined)
  return joinMessages(
    given.map((name) => SECRET_NAMES[name]),
    ', ',
  )
}

class Planner {
  readonly #place: ImportPlace
  /** These two also hold the entries that were planned before. */
  readonly #names = new Set<string>()
  readonly #bySettings = new Map<string, ConnectionProfile[]>()
  readonly #keeping: SecretKeeping | undefined
  readonly #savedKeys: ReadonlyMap<ConnectionProfile, string>
  readonly #plannedKeys = new Map<ConnectionProfile, string>()

  constructor(
    place: ImportPlace,
    keeping: SecretKeeping | undefined,
    savedKeys: ReadonlyMap<ConnectionProfile, string>,
  ) {
    this.#keeping = keeping
    this.#savedKeys = savedKeys
    this.#place = place
    for (const profile of place.saved) this.#note(profile)
  }

  plan(entry: ReadEntry): PlannedRow {
    const { found, profile: read, warnings } = entry
    const name = nameOfProfile(read)
    const alike = this.#bySettings.get(settingsKey(read)) ?? []
    const twin = alike.find((known) => this.#isTwin(entry, known))
    if (twin !== undefined) return this.#planTwin(entry, twin)
    const isTaken = this.#names.has(name)
    const profile = {
      ...read,
      name: isTaken ? this.#freeName(name) : read.name,
      awaitsAcceptance: needsAcceptance(read) || undefined,
    }
    this.#note(profile)
    this.#plannedKeys.set(profile, entry.secretsKey)
    const secrets = this.#secretsFate(found)
    const row: ImportRow = {
      ...headOf(profile),
      verdict: 'new',
      warnings: [
        ...(profile.awaitsAcceptance ? [savedMessages.needsAcceptance] : []),
        ...warnings,
        ...this.#doubtfulFiles(profile, found),
        ...secrets.warnings,
      ],
      notes: [
        ...(isTaken ? [savedMessages.renamed(name)] : []),
        ...alike.slice(0, 1).map((each) => savedMessages.sameAs(nameOfProfile(each))),
        ...secrets.notes,
        ...(found.inlineFiles ?? []).map(({ field, text }) =>
          savedMessages.inlineFile(field, this.#place.files.pathOf(text)),
        ),
      ],
    }
    return { row, profile, found }
  }

  /** The password alone may choose the user or the keys, as on Kvrocks, so an entry that brings another one is another connection. */
  #isTwin({ found, profile, secretsKey }: ReadEntry, known: ConnectionProfile): boolean {
    const knownKey =
      this.#plannedKeys.get(known) ?? (hasSecrets(found.secrets ?? {}) ? this.#savedKeys.get(known) : undefined)
    return (
      (knownKey ?? secretsKey) === secretsKey &&
      (profile.name === undefined || isNamedAfter(nameOfProfile(known), profile.name))
    )
  }

  #planTwin({ found, warnings }: ReadEntry, twin: ConnectionProfile): PlannedRow {
    const isUncompared = this.#place.secrets === undefined && hasSecrets(found.secrets ?? {})
    const notes = [
      savedMessages.duplicate(nameOfProfile(twin)),
      ...(isUncompared ? [savedMessages.passwordsUnused] : []),
    ]
    return { row: { ...headOf(twin), verdict: 'duplicate', warnings, notes } }
  }

  #secretsFate({ secrets = {} }: Found): { warnings: Message[]; notes: Message[] } {
    if (!hasSecrets(secrets)) return { warnings: [], notes: [] }
    const [names, keeping] = [namesOfSecrets(secrets), this.#keeping]
    if (keeping === 'keychain') return { warnings: [], notes: [savedMessages.secretsToKeychain(names)] }
    const fate = keeping === 'session' ? savedMessages.secretsToSession : savedMessages.secretsNotKept
    return { warnings: [fate(names)], notes: [] }
  }

  #doubtfulFiles(profile: ConnectionProfile, { inlineFiles = [] }: Found): Message[] {
    const inline = inlineFiles.map(({ text }) => this.#place.files.pathOf(text))
    return filesOfProfile(profile)
      .filter((path) => !inline.includes(path))
      .flatMap(doubtsAboutFile)
  }

  #freeName(name: string): string {
    let number = 2
    while (this.#names.has(numbered(name, number))) number++
    return numbered(name, number)
  }

  #note(profile: ConnectionProfile): void {
    const key = settingsKey(profile)
    this.#names.add(nameOfProfile(profile))
    this.#bySettings.set(key, [...(this.#bySettings.get(key) ?? []), profile])
  }
}

function doubtsAboutFile(path: string): Message[] {
  // The rules of Windows take the full paths of all systems.
  if (!win32.isAbsolute(path) && !/^~[\\/]/.test(path)) return [savedMessages.relativeFile(path)]
  // Windows would log in to the server of a path such as \\host\share only to look.
  const isAbsent = /^[\\/]{2}/.test(path) || !existsSync(path.replace(/^~(?=\/)/, homedir))
  return isAbsent ? [savedMessages.absentFile(path)] : []
}

function headOf(profile: ConnectionProfile): Pick<ImportRow, 'name' | 'group' | 'environment' | 'facts'> {
  const { group, environment } = profile
  const facts = [placeOfProfile(profile), ...settingsOfProfile(profile)]
  return { name: nameOfProfile(profile), group, environment, facts }
}

function secretsKeyOf(secrets: ConnectionSecrets): string {
  return JSON.stringify(SECRET_FIELDS.map((name) => secrets[name]))
}

function numbered(name: string, number: number): string {
  return oneLine(name, ` (${number})`)!
}

/** Also if an earlier import has given it a number. */
function isNamedAfter(savedName: string, name: string): boolean {
  return savedName === name || savedName === numbered(name, Number(/\((\d+)\)$/.exec(savedName)?.[1]))
}

/** The same for two profiles that differ only in how they are listed, in their pods, and in what the user has accepted since. */
function settingsKey(profile: ConnectionProfile): string {
  const { tunnel, sshHost, kube, seeds } = profile
  return JSON.stringify({
    ...profile,
    ...{ profileId: undefined, name: undefined, group: undefined, color: undefined, awaitsAcceptance: undefined },
    tunnel: tunnel && { ...tunnel, hostKey: undefined },
    sshHost: sshHost?.name,
    seeds: kube === undefined ? seeds : [],
  })
}
