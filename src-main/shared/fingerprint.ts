import { english, type Message } from './message.ts'

/** The first fingerprint of an SSH key that a message names. */
export function fingerprintIn(message: Message | undefined): string | undefined {
  return /SHA256:[A-Za-z0-9+/]{43}/.exec(english(message ?? ''))?.[0]
}
