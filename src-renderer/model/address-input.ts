/** What the address field says about a server. */
export interface AddressInput {
  readonly host: string
  readonly port: number
  readonly username?: string
  readonly password?: string
  /** Set for `rediss://` and `valkeys://`. */
  readonly tls?: true
  /** The other addresses, if several were given. */
  readonly more?: readonly { readonly host: string; readonly port: number }[]
}

const DEFAULT_PORT = 6379

const MOST_ADDRESSES = 32

/** Matches one address. In a URI, a comma before the `@` is part of the password. */
const ONE = /(?:redis|valkey)s?:\/\/(?:(?!\s*,\s*(?:redis|valkey)s?:\/\/)[^@\n])*@[^,，、\n]*|[^,，、\n]+/gi

/**
 * Parses one or more addresses, separated by commas or line breaks. Each is `host`, `host:port`, `[v6]:port`, `v6`, or a URI like
 * `redis://user:password@host:port/db` (`rediss://` for TLS).
 * @returns undefined if one of them has another form, or a port is out of range
 */
export function parseAddressInput(text: string): AddressInput | undefined {
  const parts = (text.match(ONE) ?? []).map((part) => part.trim()).filter((part) => part !== '')
  const read = parts.slice(0, MOST_ADDRESSES).map(parseOne)
  const [first, ...more] = read
  if (first === undefined || more.includes(undefined)) return undefined
  return more.length === 0 ? first : { ...first, more: more.map((one) => ({ host: one!.host, port: one!.port })) }
}

/** Every address in a list that is separated by commas or blanks, however long it is. @returns undefined if one of them is no address */
export function parseAddressList(text: string): { host: string; port: number }[] | undefined {
  const read = (text.match(ONE) ?? []).flatMap((part) => part.trim().split(/(?<=\d)[\s;；]+/)).filter((part) => part !== '').map(parseOne)
  return read.every((one) => one !== undefined) ? read.map(({ host, port }) => ({ host, port })) : undefined
}

function parseOne(trimmed: string): AddressInput | undefined {
  if (/^(redis|valkey)s?:\/\//i.test(trimmed)) return parseUri(trimmed)
  // CLUSTER NODES appends the bus port: `10.0.0.1:7000@17000`.
  const text = halfWidth(trimmed).replace(/@\d+$/, '')
  if (text.includes('://')) return undefined
  const bracketed = /^\[([0-9A-Fa-f:.%]+)\](?::(\d+))?$/.exec(text)
  if (bracketed?.[1]) return withPort(bracketed[1], bracketed[2])
  if ((text.match(/:/g)?.length ?? 0) > 1) return withPort(text, undefined)
  const plain = /^([^\s:/@]+)(?::(\d+))?$/.exec(text)
  return plain?.[1] ? withPort(plain[1], plain[2]) : undefined
}

/** Converts the digits and punctuation of Chinese and Japanese keyboards to ASCII: `１２７。０。０。１：７０００`. */
function halfWidth(text: string): string {
  return text.normalize('NFKC').replaceAll('。', '.')
}

function parseUri(text: string): AddressInput | undefined {
  // URL parses the host and port properly only for schemes it knows, so the scheme is replaced.
  const url = URL.parse(text.replace(/^[a-z]+:/i, 'http:'))
  if (url === null || url.hostname === '') return undefined
  // URL drops `:80`, the default port of http, so look for it in the text.
  const port = url.port || (/:80(?:[/?#]|$)/.test(text) ? '80' : undefined)
  const address = withPort(url.hostname.replace(/^\[|\]$/g, ''), port)
  const username = decoded(url.username)
  const password = decoded(url.password)
  if (address === undefined || username === undefined || password === undefined) return undefined
  const tls = /^[a-z]+s:/i.test(text) && !/^redis:/i.test(text) ? { tls: true as const } : {}
  return { ...address, ...(username === '' ? {} : { username }), ...(password === '' ? {} : { password }), ...tls }
}

/** undefined for invalid percent encoding. */
function decoded(text: string): string | undefined {
  try {
    return decodeURIComponent(text)
  } catch {
    return undefined
  }
}

function withPort(host: string, port: string | undefined): AddressInput | undefined {
  const number = port === undefined ? DEFAULT_PORT : Number(port)
  return number >= 1 && number <= 65535 ? { host, port: number } : undefined
}
