import { readAddressInput } from '../../contract/address-input.ts'
import { BadUrl, URL_START } from '../../contract/server-url.ts'
import { MAX_SEEDS } from '../../profiles/profile-text.ts'
import { savedMessages } from '../../profiles/saved-messages.ts'
import type { TlsProfile } from '../../shared/access-words.ts'
import { EntryRefusal } from './entry-fields.ts'
import type { ConnectionFile, Found } from './found.ts'

const MAX_LINE_CHARS = 10_000
const MAX_CHARS_BEFORE_URL = 200
/** As in aligned columns. The patterns for URLs would take quadratic time on it. */
const PADDING = /\s{8,}/g
const URL_AT = new RegExp(`(?<![a-z+-])${URL_START}`, 'i')
const HOST_AND_PORT = /^[\w.:[\]-]+:\d+(?:\s*,|$)/
/** As redis-py names them. */
const TLS_FILES = { ssl_ca_certs: 'caFile', ssl_certfile: 'certFile', ssl_keyfile: 'keyFile' } as const

/**
 * One connection on each line: a URL, or addresses separated by commas. A name may stand before a URL, as in `orders redis://…` or
 * `ORDERS=redis://…`. @returns undefined if no line is of that kind
 */
export function urlListFile(text: string): ConnectionFile | undefined {
  const lines = text
    .split(/\r\n|\r|\n/)
    .map((line, index) => ({ line: line.replace(PADDING, ' ').trim(), number: index + 1 }))
    .filter(({ line }) => line !== '' && !/^(#|\/\/|```)/.test(line))
  const isAddress = (line: string): boolean => line.length <= MAX_LINE_CHARS && HOST_AND_PORT.test(line)
  if (!lines.some(({ line }) => URL_AT.test(line) || isAddress(line))) return undefined
  return {
    source: savedMessages.urlList,
    entries: lines.map(({ line, number }) => ({
      label: savedMessages.line(number),
      read() {
        if (line.length > MAX_LINE_CHARS || !(URL_AT.test(line) || isAddress(line)))
          throw new EntryRefusal(savedMessages.badUrl)
        return connectionOfLine(line)
      },
    })),
  }
}

function connectionOfLine(line: string): Found {
  const start = Math.max(0, line.search(URL_AT))
  if (start > MAX_CHARS_BEFORE_URL) throw new EntryRefusal(savedMessages.badUrl)
  const [before, rest] = [line.slice(0, start), line.slice(start).replace(/\s+#.*$/, '')]
  const name = before.replace(/^(?:export\s+|[-*•]\s+|\d+[.)]\s+)/, '').replace(/^["']|[\s"'`<=:,;]+$/g, '')
  // Another scheme, a login, an option of a program or further columns: that is no name, and may hold a password or ask for TLS.
  if (/:\/\/|:.*@|(^|\s)--?[a-z]|[,;\t=]/i.test(name)) throw new EntryRefusal(savedMessages.badUrl)
  // In a row of a spreadsheet, a word without a port is no host. It may be a password, or ask for TLS.
  if (!URL_AT.test(rest) && rest.split(',').some((part) => !/:\d+\s*;?$|=|^\s*$/.test(part)))
    throw new EntryRefusal(savedMessages.badUrl)
  // Its last password may end in a semicolon.
  const isConnectionString = !URL_AT.test(rest) && rest.includes('=')
  const found = connectionOfAddresses(
    rest.replace(/["'`<]$/.test(before) ? /["'`>][,;]?$/ : isConnectionString ? /,$/ : /[,;]$/, ''),
  )
  if (URL_AT.test(rest) && hasFurtherColumn(rest, found)) throw new EntryRefusal(savedMessages.badUrl)
  return { ...found, profile: { ...found.profile, name: name || undefined } }
}

/** A word after a comma that was taken for a host, although it has no port and the URL does not go on behind it. */
function hasFurtherColumn(url: string, { profile }: Found): boolean {
  const words = url
    .split(',')
    .slice(1)
    .map((part) => /^\s*([^/?#;]*)/.exec(part)![1]!.trim().toLowerCase())
  return (
    !/[/?#]/.test(url.slice(url.lastIndexOf(','))) &&
    (profile.seeds ?? []).slice(1).some(({ host }) => words.includes(host.toLowerCase()))
  )
}

/** Reads what the form's address field takes. @throws EntryRefusal */
export function connectionOfAddresses(text: string): Found {
  const input = readAddressInput(text, 'password')
  if (input instanceof BadUrl) throw refusalOf(input)
  const { host, port, more = [], unused = [], tls, password, sentinelPassword, ...settings } = input
  if (more.length + 1 === MAX_SEEDS && text.split(/[,;]|addr=/).length > MAX_SEEDS)
    throw new EntryRefusal(savedMessages.badField('seeds'))
  // Taken for a user, a password would be saved in the clear.
  const otherwise = readAddressInput(text, 'username')
  if (otherwise instanceof BadUrl || otherwise.password !== password || otherwise.sentinelPassword !== sentinelPassword)
    throw new EntryRefusal(savedMessages.loneLogin)
  const lost = unused.filter((name) => tls !== true || !Object.hasOwn(TLS_FILES, name))
  const guard = lost.find((name) => /^ssl.?(ca|cert(?!.?reqs)|key|root)/i.test(name))
  if (guard !== undefined) throw new EntryRefusal(savedMessages.unknownGuard(guard))
  return {
    profile: { ...settings, seeds: [{ host, port }, ...more], tls: tls === true ? tlsOf(text) : undefined },
    secrets: { password, sentinelPassword },
    notCarried: lost,
  }
}

function tlsOf(url: string): TlsProfile {
  const query = new URLSearchParams(url.slice(url.lastIndexOf('?') + 1).replaceAll('+', '%2B'))
  return Object.fromEntries(Object.entries(TLS_FILES).map(([name, field]) => [field, query.get(name) ?? undefined]))
}

function refusalOf({ kind, part }: BadUrl): EntryRefusal {
  if (kind === 'conflict') return new EntryRefusal(savedMessages.urlConflict(part))
  return new EntryRefusal(kind === 'unknown' ? savedMessages.unknownUrlPart(part) : savedMessages.badUrl)
}
