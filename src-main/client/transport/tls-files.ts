import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { errorText, AppError } from '../../shared/error.ts'
import type { TlsSettings } from '../credentials.ts'
import { clientMessages } from '../messages.ts'

/** redis-cli's TLS options, with files as paths. */
export interface TlsFiles {
  readonly caFile?: string | undefined
  readonly caFolder?: string | undefined
  readonly certFile?: string | undefined
  readonly keyFile?: string | undefined
  readonly servername?: string | undefined
  /** For TLS 1.2 and older. */
  readonly ciphers?: string | undefined
  /** For TLS 1.3. */
  readonly cipherSuites?: string | undefined
  /** Accept any certificate. */
  readonly insecure?: boolean | undefined
}

/** A certificate or key file that cannot be read. The message names it. */
export class UnreadableFile extends AppError {
  override readonly name = 'UnreadableFile'
}

/** Node has one list for all versions of TLS, and turns off a version that the list has nothing for. */
const USUAL_CIPHERS = 'HIGH:!aNULL'
const USUAL_SUITES = 'TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256:TLS_AES_128_GCM_SHA256'

/** Reads the certificate and key files. @throws UnreadableFile */
export function readTlsSettings({
  caFile,
  caFolder,
  certFile,
  keyFile,
  servername,
  ciphers,
  cipherSuites,
  insecure,
}: TlsFiles): TlsSettings {
  return {
    ca: caFolder === undefined ? pem(caFile) : [caFile, ...certificatesIn(caFolder)].map(pem).join('\n'),
    cert: pem(certFile),
    key: pem(keyFile),
    servername,
    ciphers:
      ciphers === undefined && cipherSuites === undefined
        ? undefined
        : `${cipherSuites ?? USUAL_SUITES}:${ciphers ?? USUAL_CIPHERS}`,
    rejectUnauthorized: insecure !== true,
  }
}

/** OpenSSL finds certificates by names such as `5ad8a5d6.0`. In a folder that has none of those, the usual endings count. */
function certificatesIn(folder: string): string[] {
  const names = reading(folder, () => readdirSync(folder))
  const found = [/^[0-9a-f]{8}\.\d+$/, /\.(pem|crt|cer)$/i]
    .map((form) => names.filter((name) => form.test(name)))
    .find((some) => some.length > 0)
  if (found === undefined) throw new UnreadableFile(clientMessages.noCertificateInFolder(folder))
  return found.map((name) => join(folder, name))
}

function pem(path: string | undefined): Buffer | undefined {
  return path === undefined ? undefined : reading(path, () => readFileSync(path))
}

function reading<T>(path: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new UnreadableFile(clientMessages.unreadableFile(path, errorText(error)))
  }
}
