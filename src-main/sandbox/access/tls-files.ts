import { X509Certificate } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'

export const TLS_FOLDER = 'tls'
export const TLS_FILES = {
  ca: 'ca.crt',
  nodeCert: 'node.crt',
  nodeKey: 'node.key',
  clientCert: 'client.crt',
  clientKey: 'client.key',
} as const
const RENEW_BEFORE_MS = 30 * 86_400_000

/** The files for clients of a sandbox with TLS. They need the authority; the certificate is for those that want to show one. */
export interface SandboxTlsFiles {
  readonly caFile: string
  readonly certFile: string
  readonly keyFile: string
}

/** With their contents as PEM, under the names that Node's `tls.connect` takes. */
export interface SandboxTls extends SandboxTlsFiles {
  readonly ca: string
  readonly cert: string
  readonly key: string
}

export function tlsFilesIn(sandboxPath: string): SandboxTlsFiles {
  const at = (name: string): string => resolve(sandboxPath, TLS_FOLDER, name)
  return { caFile: at(TLS_FILES.ca), certFile: at(TLS_FILES.clientCert), keyFile: at(TLS_FILES.clientKey) }
}

export function readTls(files: SandboxTlsFiles): SandboxTls {
  return {
    ...files,
    ca: readFileSync(files.caFile, 'utf8'),
    cert: readFileSync(files.certFile, 'utf8'),
    key: readFileSync(files.keyFile, 'utf8'),
  }
}

/** Gives a sandbox its certificates. Those that it has stay, unless one is missing or they are about to expire. */
export async function provideCertificates(sandboxPath: string, nowMs = Date.now()): Promise<void> {
  const folder = join(sandboxPath, TLS_FOLDER)
  const isWhole = Object.values(TLS_FILES).every((name) => existsSync(join(folder, name)))
  if (
    isWhole &&
    Date.parse(new X509Certificate(readFileSync(join(folder, TLS_FILES.nodeCert))).validTo) > nowMs + RENEW_BEFORE_MS
  )
    return
  const { ca, node, client } = (await import('./certificates.ts')).makeCertificates(nowMs)
  const contents = {
    [TLS_FILES.ca]: ca,
    [TLS_FILES.nodeCert]: node.cert,
    [TLS_FILES.nodeKey]: node.key,
    [TLS_FILES.clientCert]: client.cert,
    [TLS_FILES.clientKey]: client.key,
  }
  // As a whole, because old and new ones don't fit together.
  rmSync(`${folder}.new`, { recursive: true, force: true })
  // Fails if the sandbox was stopped meanwhile, and its folder is gone.
  mkdirSync(`${folder}.new`, { mode: 0o700 })
  for (const [name, content] of Object.entries(contents))
    writeFileSync(join(`${folder}.new`, name), content, { mode: 0o600 })
  rmSync(folder, { recursive: true, force: true })
  renameSync(`${folder}.new`, folder)
}
