import { least } from '../../../shared/extremes.ts'
import { joinMessages } from '../../../shared/message.ts'
import type { Problem } from '../../finding.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { nodeList } from './helpers/node-list.ts'
import { addressesOf } from './helpers/servers.ts'
import { configSet } from './helpers/steps.ts'

const SOON_MS = 30 * 86_400_000

export const certificateExpiry: Rule = {
  name: 'certificate-expiry',
  reference: {
    finds:
      'Servers whose TLS certificate, or that of an authority in its chain, expires within 30 days. It is an error once it has expired.',
    remedy: 'Replace the files, and load them with CONFIG SET.',
  },
  backup: 'needless',
  needs: [],
  check({ servers, sentinels, takenAtMs }) {
    if (takenAtMs === undefined) return []
    const expiring = servers.filter((server) => expiryMsOf(server) - takenAtMs < SOON_MS)
    const byState = Map.groupBy(expiring, (server) => expiryMsOf(server) <= takenAtMs)
    return [...byState].map(([hasExpired, group]) => problemOf(group, takenAtMs, hasExpired, sentinels))
  },
}

function expiryMsOf({ certificateExpiresAtMs = Infinity, issuerExpiresAtMs = Infinity }: ServerSnapshot): number {
  return Math.min(certificateExpiresAtMs, issuerExpiresAtMs)
}

function timeText(unixMs: number): string {
  return `${new Date(Math.max(0, unixMs)).toISOString().slice(0, 16).replace('T', ' ')} UTC`
}

function quoteExpiry({ address, certificateExpiresAtMs, issuerExpiresAtMs }: ServerSnapshot): string {
  const own = certificateExpiresAtMs === undefined ? [] : [`notAfter=${timeText(certificateExpiresAtMs)}`]
  const issuer = issuerExpiresAtMs === undefined ? [] : [`CA notAfter=${timeText(issuerExpiresAtMs)}`]
  return `${address} ${[...own, ...issuer].join(', ')}`
}

function problemOf(
  servers: readonly ServerSnapshot[],
  nowMs: number,
  hasExpired: boolean,
  sentinels: readonly ServerSnapshot[],
): Problem {
  const commands = servers
    .filter((server) => !sentinels.includes(server))
    .flatMap((server) => configSet([server], 'tls-cert-file', server.config?.get('tls-cert-file') || '<file>'))
  const summaryOf = hasExpired ? serverRuleMessages.certificateExpired : serverRuleMessages.certificateExpires
  const isIssuerDue = servers.some(({ issuerExpiresAtMs = Infinity }) => issuerExpiresAtMs - nowMs < SOON_MS)
  return {
    severity: hasExpired ? 'error' : 'warning',
    nodes: addressesOf(servers),
    summary: summaryOf(nodeList(servers), timeText(least(servers.map(expiryMsOf)))),
    impact: serverRuleMessages.handshakesFail,
    cause: joinMessages([...(isIssuerDue ? [serverRuleMessages.endsWithIssuer] : []), serverRuleMessages.notRenewed]),
    evidence: servers.map(quoteExpiry),
    remedy: [
      ...(isIssuerDue ? [{ text: serverRuleMessages.renewIssuer }] : []),
      { text: serverRuleMessages.replaceCertificate },
      { text: serverRuleMessages.reloadCertificate, commands },
    ],
  }
}
