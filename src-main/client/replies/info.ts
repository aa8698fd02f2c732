import { replyBytes, type RespValue } from '../../resp/reply-value.ts'

export interface DatabaseSize {
  readonly db: number
  readonly keyCount: number
}

/** The databases that have keys, from the fields of INFO: `db3:keys=50,expires=0,avg_ttl=0`. */
export function databaseSizesIn(info: ReadonlyMap<string, string>): DatabaseSize[] {
  return [...info.keys()]
    .filter((name) => name.startsWith('db'))
    .flatMap((name) => {
      const found = /^db(\d{1,10}):keys=(\d{1,15})\b/.exec(`${name}:${info.get(name)}`)
      return found === null ? [] : [{ db: Number(found[1]), keyCount: Number(found[2]) }]
    })
}

/** Parses the `field:value` lines of CLUSTER INFO and INFO. */
export function parseInfoFields(text: string): Map<string, string> {
  const fields = new Map<string, string>()
  for (const line of text.split(/\r?\n/)) {
    const colon = line.indexOf(':')
    if (colon > 0 && !line.startsWith('#')) fields.set(line.slice(0, colon), line.slice(colon + 1))
  }
  return fields
}

/** Whether these fields of INFO come from a sentinel. Valkey 9 has another name for the mode. */
export function isSentinelInfo(info: ReadonlyMap<string, string>): boolean {
  return (info.get('redis_mode') ?? info.get('server_mode')) === 'sentinel'
}

/** Whether a hash has a field with an expiry. @param database the value of one database's field in INFO */
export function hasExpiringFieldsIn(database = ''): boolean {
  return /\b(subexpiry|keys_with_volatile_items)=[1-9]/.test(database)
}

/** No fields for an error reply. */
export function infoFields(reply: RespValue | undefined): Map<string, string> {
  return parseInfoFields(replyBytes(reply) ?? '')
}

/** @param field the value of one command's field in commandstats, if it has one */
export function callsIn(field = ''): number {
  return Number(/^calls=(\d+)/.exec(field)?.[1] ?? 0)
}
