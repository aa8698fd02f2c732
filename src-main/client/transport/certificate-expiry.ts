import type { DetailedPeerCertificate, TLSSocket } from 'node:tls'
import { least } from '../../shared/extremes.ts'

/** In Unix ms. Both are undefined without TLS. */
export interface CertificateExpiry {
  readonly certificateExpiresAtMs: number | undefined
  /** Of the first authority in its chain to expire. */
  readonly issuerExpiresAtMs: number | undefined
}

export function certificateExpiryOf(socket: Partial<TLSSocket>): CertificateExpiry {
  const chain = new Set<Partial<DetailedPeerCertificate>>()
  // A root is its own issuer.
  for (let each = socket.getPeerCertificate?.(true); each && !chain.has(each); each = each.issuerCertificate)
    chain.add(each)
  const [own, ...issuers] = [...chain].map(({ valid_to: validTo = '' }) => Date.parse(validTo))
  // A chain that passes verification does not need its expired certificates, such as an old cross-signed root.
  const needed = issuers.filter((atMs) => atMs > (socket.authorized ? Date.now() : 0))
  return { certificateExpiresAtMs: own || undefined, issuerExpiresAtMs: needed.length > 0 ? least(needed) : undefined }
}
