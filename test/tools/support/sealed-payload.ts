import { Crc64 } from '../../../src-main/engine/replication/rdb/crc64.ts'

const FOOTER_BYTES = 10

/** A text with the footer of a DUMP payload: RDB version 9, and the checksum. */
export function sealed(text: string): string {
  const start = Buffer.from(`${text}\x09\x00`, 'latin1')
  return Buffer.concat([start, new Crc64().update(start).littleEndian()]).toString('latin1')
}

export function unsealed(payload: string): string {
  return payload.slice(0, -FOOTER_BYTES)
}
