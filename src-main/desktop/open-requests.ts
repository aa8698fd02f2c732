import { readFileSync, statSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import type { AppRequest } from '../contract/app.ts'
import { URL_START } from '../contract/server-url.ts'

const ADDRESS = new RegExp(String.raw`^${URL_START}[^ \t-\r]+$`, 'i')
const MAX_ADDRESS_CHARS = 2_000
/** The contract takes as much. */
const MAX_FILE_BYTES = 4_000_000

/** What the arguments of a start ask for: addresses to connect to, and files with saved connections. Other arguments are Chromium's. */
export function requestsIn(args: readonly string[], folder: string): AppRequest[] {
  return args.flatMap(
    (arg) =>
      addressRequest(arg) ??
      (/\.(slotscope|json)$/.test(arg) ? fileRequest(isAbsolute(arg) ? arg : join(folder, arg)) : undefined) ??
      [],
  )
}

/** Any website can hold such a link, so the page asks before it connects. */
export function addressRequest(url: string): AppRequest | undefined {
  return ADDRESS.test(url) && url.length <= MAX_ADDRESS_CHARS ? { kind: 'open-address', address: url } : undefined
}

/** undefined for a file that can't be read, or is too large to hold connections. */
export function fileRequest(path: string): AppRequest | undefined {
  try {
    return statSync(path).size > MAX_FILE_BYTES ? undefined : { kind: 'import', text: readFileSync(path, 'utf8') }
  } catch {
    return undefined
  }
}
