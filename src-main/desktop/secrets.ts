import { safeStorage } from 'electron'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { isMissingFile } from '../profiles/profile-text.ts'
import type { ConnectionSecrets } from '../profiles/profile.ts'
import { SessionSecrets, type SecretKeeping, type SecretStore } from '../profiles/secret-store.ts'

/** Encrypted secrets, in base64, by the id of their connection. */
type Kept = Readonly<Record<string, string>>

/**
 * Stores the secrets of saved connections, encrypted with a key from the system's keychain (Electron's safeStorage). What can't be kept
 * there stays in memory until the app ends, and what can't be read any more counts as not kept: the user is asked again.
 */
export class KeychainSecrets implements SecretStore {
  readonly #file: string
  readonly #session = new SessionSecrets()
  /** Connections whose secrets the keychain could not decrypt: it was reset, or the home folder came from another machine. */
  readonly #lost = new Set<string>()

  constructor(file: string) {
    this.#file = file
  }

  async save(profileId: string, secrets: ConnectionSecrets): Promise<SecretKeeping> {
    await this.#session.save(profileId, secrets)
    const encrypted = await encryptedByKeychain(JSON.stringify(secrets))
    const kept = this.#read()
    if (encrypted === undefined || kept === undefined) {
      // An outdated password would be back after the next start.
      this.#remove(profileId)
      return 'session'
    }
    this.#write({ ...kept, [profileId]: encrypted.toString('base64') })
    this.#lost.delete(profileId)
    return 'keychain'
  }

  async load(profileId: string): Promise<ConnectionSecrets> {
    const encrypted = this.#bytesOf(profileId)
    if (encrypted === undefined) return this.#session.load(profileId)
    const secrets = await decrypted(encrypted)
    if (secrets === undefined) {
      this.#lost.add(profileId)
      return this.#session.load(profileId)
    }
    if (isUnderKnownKey(encrypted)) {
      await this.#session.save(profileId, secrets)
      this.#remove(profileId)
    }
    return secrets
  }

  async whereKept(profileId: string): Promise<SecretKeeping | 'none'> {
    const encrypted = this.#bytesOf(profileId)
    if (encrypted === undefined || this.#lost.has(profileId)) return this.#session.whereKept(profileId)
    return isUnderKnownKey(encrypted) ? 'session' : 'keychain'
  }

  async forget(profileId: string): Promise<void> {
    await this.#session.forget(profileId)
    this.#remove(profileId)
  }

  #bytesOf(profileId: string): Buffer | undefined {
    const encrypted = this.#read()?.[profileId]
    return typeof encrypted === 'string' ? Buffer.from(encrypted, 'base64') : undefined
  }

  #remove(profileId: string): void {
    const { [profileId]: removed, ...rest } = this.#read() ?? {}
    if (removed !== undefined) this.#write(rest)
  }

  /** undefined if the file can't be read. A damaged one is set aside, so that nothing in it is overwritten. */
  #read(): Kept | undefined {
    let text: string
    try {
      text = readFileSync(this.#file, 'utf8')
    } catch (error) {
      return isMissingFile(error) ? {} : undefined
    }
    const kept = parsed(text)
    if (kept === undefined) renameSync(this.#file, `${this.#file}.damaged`)
    return kept ?? {}
  }

  #write(kept: Kept): void {
    mkdirSync(dirname(this.#file), { recursive: true, mode: 0o700 })
    writeFileSync(`${this.#file}.new`, JSON.stringify(kept), { mode: 0o600 })
    renameSync(`${this.#file}.new`, this.#file)
  }
}

function parsed(text: string): Kept | undefined {
  try {
    const value = JSON.parse(text) as unknown
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Kept) : undefined
  } catch {
    return undefined
  }
}

/** undefined without a keychain, or when the user doesn't let us use it. */
async function encryptedByKeychain(text: string): Promise<Buffer | undefined> {
  if (!(await safeStorage.isAsyncEncryptionAvailable())) return undefined
  const encrypted = await safeStorage.encryptStringAsync(text).catch(() => undefined)
  return encrypted === undefined || isUnderKnownKey(encrypted) ? undefined : encrypted
}

async function decrypted(encrypted: Buffer): Promise<ConnectionSecrets | undefined> {
  try {
    const { result } = await safeStorage.decryptStringAsync(encrypted)
    return JSON.parse(result) as ConnectionSecrets
  } catch {
    return undefined
  }
}

/**
 * On a Linux without a running keyring Chromium encrypts with a key that everybody knows, and marks that with `v10`. Elsewhere the same mark
 * stands for the keychain's key. `getSelectedStorageBackend` doesn't tell: it goes by the name of the desktop.
 */
function isUnderKnownKey(encrypted: Buffer): boolean {
  return process.platform === 'linux' && encrypted.toString('latin1', 0, 3) === 'v10'
}
