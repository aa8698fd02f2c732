import { asciiUpper } from '../../shared/ascii.ts'

/** The system's reason in strerror's words ("No space left on device"), or the message of any other error. */
export function systemReason(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  // Node words it "ENOSPC: no space left on device, write".
  const words = /^E[A-Z0-9]+: (.*?)(?:, [a-z]+(?: '.*)?)?$/s.exec(error.message)?.[1]
  return words === undefined ? error.message : asciiUpper(words.charAt(0)) + words.slice(1)
}
