import type { Bytes } from '../../shared/bytes.ts'
import { textFromBytes } from '../../shared/text.ts'
import { REDIS_VERSION } from '../version.ts'

/** The node cannot start with this configuration. The message is the whole text redis-server would print. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError'

  /** @param message in bytes, because it quotes the configuration. The error itself holds it as text. */
  constructor(message: Bytes) {
    super(textFromBytes(message))
  }
}

/** Words an error as loadServerConfigFromString does. Without a line, the error concerns the whole configuration. */
export function fatalConfigError(
  reason: Bytes,
  at?: { readonly lineNumber: number; readonly line: Bytes },
): ConfigError {
  const where = at ? `Reading the configuration file, at line ${at.lineNumber}\n>>> '${at.line}'\n` : ''
  return new ConfigError(`\n*** FATAL CONFIG FILE ERROR (Redis ${REDIS_VERSION}) ***\n${where}${reason}`)
}
