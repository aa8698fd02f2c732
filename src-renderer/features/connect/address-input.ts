import {
  BadUrl,
  isServerUrl,
  joinUrls,
  readServerUrl,
  type ServerUrl,
  URL_START,
  type UrlSettings,
} from '../../../src-main/contract/server-url.ts'
import type { NodeAddress } from '../../../src-main/shared/address.ts'

/** What the address field says about a server. */
export interface AddressInput extends NodeAddress, UrlSettings {
  /** The other addresses, if several were given. */
  readonly more?: readonly NodeAddress[]
  /** The names of the parts of a URL that change nothing here. */
  readonly unused?: readonly string[]
}

const DEFAULT_PORT = 6379

const MAX_ADDRESSES = 32

/** Matches one address. In a URI, a comma before the `@` is part of the password. */
const ONE = new RegExp(String.raw`${URL_START}(?:(?!\s*,\s*${URL_START})[^@\n])*@[^,，、\n]*|[^,，、\n]+`, 'gi')

/**
 * Reads one or more addresses, separated by commas or line breaks. Each is `host`, `host:port`, `[v6]:port`, `v6`, or a URL as
 * `readServerUrl` takes it.
 */
export function readAddressInput(text: string): AddressInput | BadUrl {
  const whole = isServerUrl(text.trim()) ? orBad(() => inputOf(readServerUrl(text.trim(), 'username'))) : undefined
  if (whole !== undefined && !(whole instanceof BadUrl)) return whole
  const parts = (text.match(ONE) ?? []).map((part) => part.trim()).filter((part) => part !== '')
  const read = parts.length === 0 ? new BadUrl('form') : orBad(() => inputOf(joinUrls(parts.map(readOne))))
  return read instanceof BadUrl && read.kind === 'form' ? (whole ?? read) : read
}

/** Like {@link readAddressInput}, without the reason of a refusal. */
export function parseAddressInput(text: string): AddressInput | undefined {
  const input = readAddressInput(text)
  return input instanceof BadUrl ? undefined : input
}

/**
 * Every address in a list that is separated by commas or blanks, however long it is.
 * @returns undefined if one of them is no address, or is a URL that says more than an address: that would be lost
 */
export function parseAddressList(text: string): NodeAddress[] | undefined {
  const read = (text.match(ONE) ?? [])
    .flatMap((part) => part.trim().split(/(?<=\d)[\s;；]+/))
    .filter((part) => part !== '')
    .map(parseAddress)
  return read.every((one) => one !== undefined) ? read : undefined
}

/** Exactly one address, and nothing else. */
export function parseAddress(text: string): NodeAddress | undefined {
  const input = parseAddressInput(text)
  if (input === undefined) return undefined
  const { host, port, db = 0, ...rest } = input
  return db === 0 && Object.keys(rest).length === 0 ? { host, port } : undefined
}

function inputOf({ addresses, settings, unused }: ServerUrl): AddressInput {
  if (addresses.some(({ host }) => host === '')) throw new BadUrl('form')
  const [first, ...more] = addresses.slice(0, MAX_ADDRESSES).map(({ host, port = DEFAULT_PORT }) => ({ host, port }))
  return { ...first!, ...settings, ...(more.length > 0 && { more }), ...(unused.length > 0 && { unused }) }
}

function readOne(trimmed: string): ServerUrl {
  if (isServerUrl(trimmed)) return readServerUrl(trimmed, 'username')
  // CLUSTER NODES appends the bus port: `10.0.0.1:7000@17000`.
  const text = halfWidth(trimmed).replace(/@\d+$/, '')
  if (/[\s/@?#]/.test(text)) throw new BadUrl('form')
  const isBareIpv6 = !text.startsWith('[') && (text.match(/:/g)?.length ?? 0) > 1
  if (text.endsWith(':') && !isBareIpv6) throw new BadUrl('form')
  return isBareIpv6
    ? { addresses: [{ host: text, port: undefined }], areSentinels: false, settings: {}, unused: [] }
    : readServerUrl(`redis://${text}`, 'username')
}

/** Converts the digits and punctuation of Chinese and Japanese keyboards to ASCII: `１２７。０。０。１：７０００`. */
function halfWidth(text: string): string {
  return text.normalize('NFKC').replaceAll('。', '.')
}

function orBad<T>(read: () => T): T | BadUrl {
  try {
    return read()
  } catch (error) {
    if (error instanceof BadUrl) return error
    throw error
  }
}
