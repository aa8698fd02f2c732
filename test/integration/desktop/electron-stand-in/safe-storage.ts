import { createCipheriv, createDecipheriv, createHash } from 'node:crypto'
import { app } from './app.ts'

/** Chromium's key for a Linux without a keyring. Everybody knows it. */
const KNOWN_KEY = 'peanuts'

/** The key in the user's keyring; undefined where none runs. Tests set and change it through the environment. */
const keyringKey = (): string | undefined => process.env['STAND_IN_KEYRING']

const cipherKey = (text: string): Buffer => createHash('sha256').update(text).digest()
const INITIAL = Buffer.alloc(16, ' ')

/** Encrypts as Chromium does on Linux: the first three bytes tell where the key came from. */
export const safeStorage = {
  isAsyncEncryptionAvailable: async (): Promise<boolean> => app.isReady(),

  /** Goes by the name of the desktop, and so says nothing about whether a keyring runs. */
  getSelectedStorageBackend: (): string => (app.isReady() ? 'gnome_libsecret' : 'unknown'),

  async encryptStringAsync(text: string): Promise<Buffer> {
    app.needReady('safeStorage cannot be used before app is ready')
    const key = keyringKey()
    const cipher = createCipheriv('aes-256-cbc', cipherKey(key ?? KNOWN_KEY), INITIAL)
    return Buffer.concat([Buffer.from(key === undefined ? 'v10' : 'v11'), cipher.update(text), cipher.final()])
  },

  async decryptStringAsync(encrypted: Buffer): Promise<{ result: string; shouldReEncrypt: boolean }> {
    app.needReady('safeStorage cannot be used before app is ready')
    if (!Buffer.isBuffer(encrypted))
      throw new Error('Expected the first argument of decryptStringAsync() to be a buffer')
    const key = encrypted.subarray(0, 3).toString() === 'v10' ? KNOWN_KEY : keyringKey()
    try {
      const decipher = createDecipheriv('aes-256-cbc', cipherKey(key ?? ''), INITIAL)
      return {
        result: Buffer.concat([decipher.update(encrypted.subarray(3)), decipher.final()]).toString(),
        shouldReEncrypt: false,
      }
    } catch {
      throw new Error('Error while decrypting the ciphertext provided to safeStorage.decryptStringAsync.')
    }
  },
}
