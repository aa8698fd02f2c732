import type { Value } from '../../../../../src-main/engine/keyspace/value.ts'
import { HashValue } from '../../../../../src-main/engine/keyspace/types/hash-value.ts'
import { ListValue } from '../../../../../src-main/engine/keyspace/types/list-value.ts'
import { SetValue } from '../../../../../src-main/engine/keyspace/types/set-value.ts'
import { SortedSetValue } from '../../../../../src-main/engine/keyspace/types/sorted-set-value.ts'
import { StreamValue } from '../../../../../src-main/engine/keyspace/types/stream-value.ts'

/** A value, and what a real server's DUMP gives for it: in base64, or its SHA-1 where that is long. */
export type RealPayload = readonly [name: string, make: () => Value, payload: string]

function streamOf(
  ...entries: readonly (readonly [ms: number | bigint, seq: number | bigint, ...content: string[]])[]
): StreamValue {
  const stream = new StreamValue()
  for (const [ms, seq, ...content] of entries) stream.append({ ms, seq }, content)
  return stream
}

/** By redis-server 7.0.15 with `rdbcompression no`. */
export const REDIS_7: readonly RealPayload[] = [
  ['a text', () => 'hello', 'AAVoZWxsbwoAY3LfdmU0IAo='],
  ['nothing', () => '', 'AAAKAF2bXEAPf6La'],
  ['a number of one byte', () => '-7', 'AMD5CgBeJtEw16JCqw=='],
  ['a number of two bytes', () => '30000', 'AMEwdQoASZd/kpiMNls='],
  ['a number of four bytes', () => '-2000000000', 'AMIAbMqICgA1/669fx16Zw=='],
  ['a number too long for that', () => '9223372036854775807', 'ABM5MjIzMzcyMDM2ODU0Nzc1ODA3CgA6ZX6UgehfIg=='],
  ['what only looks like a number', () => '007', 'AAMwMDcKAHJY4ntMabrZ'],
  ['bytes', () => '\u0000\u0001\u00ff\r\n', 'AAUAAf8NCgoALvqENUFU5P8='],
  [
    '64 bytes',
    () => 'x'.repeat(63) + 'y',
    'AEBAeHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eQoAiVTdzBSUO4c=',
  ],
  [
    '20,000 bytes',
    () => Array.from({ length: 20000 }, (_, i) => String.fromCharCode(33 + ((i * 7919) % 90))).join(''),
    'sha1 ab90b6fbc6651fb54956675f542f3ad101e94ddf',
  ],
  [
    'a list of numbers of every width',
    () =>
      new ListValue([
        'a',
        '1',
        '-1',
        '127',
        '128',
        '-4096',
        '4095',
        '4096',
        '-32768',
        '8388607',
        '-2147483648',
        '9223372036854775807',
        '',
      ]),
    'EgECOTkAAAANAIFhAgEB3/8CfwHAgALQAALP/wLxABAD8QCAA/L//38E8wAAAIAF9P////////9/CYAB/woAuupTRXd4a9I=',
  ],
  [
    'a list of large elements',
    () => new ListValue(['x'.repeat(9000), 'y'.repeat(70000), 'z']),
    'sha1 d84f8cbe0e02d1aa926e28889de941e34b694f30',
  ],
  [
    'a list with lengths around each limit',
    () => new ListValue(['a'.repeat(63), 'b'.repeat(64), 'c'.repeat(4095), 'd'.repeat(4096)]),
    'sha1 a6c23fb122940d36332eee63bacd8940a0263720',
  ],
  [
    'a small hash',
    () =>
      new HashValue([
        ['field', 'value'],
        ['number', '12'],
        ['', 'empty field'],
      ]),
    'EC4uAAAABgCFZmllbGQGhXZhbHVlBoZudW1iZXIHDAGAAYtlbXB0eSBmaWVsZAz/CgDhCfB29w/bkA==',
  ],
  [
    'a hash with a long value',
    () => new HashValue([['field', 'v'.repeat(65)]]),
    'BAEFZmllbGRAQXZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2dnZ2CgDpf2PztMTRmg==',
  ],
  ['a set of small numbers', () => new SetValue(['1', '2', '-3']), 'Cw4CAAAAAwAAAP3/AQACAAoA0beO2bwHwn8='],
  ['a set of greater numbers', () => new SetValue(['1', '70000']), 'CxAEAAAAAgAAAAEAAABwEQEACgAnNUNu/WZWxA=='],
  [
    'a set of the greatest numbers',
    () => new SetValue(['1', '-9223372036854775808', '9223372036854775807']),
    'CyAIAAAAAwAAAAAAAAAAAACAAQAAAAAAAAD/////////fwoApiWkbWCkj8k=',
  ],
  ['a set of words', () => new SetValue(['b', '3', 'a']), 'AgMBYsADAWEKAFVOT9Lgq4pw'],
  [
    'a small sorted set',
    () =>
      new SortedSetValue([
        ['one', 1],
        ['two and a half', 2.5],
        ['least', -Infinity],
        ['most', Infinity],
        ['also one', 1],
        ['nought', -0],
      ]),
    'EUBRUQAAAAwAhWxlYXN0BoQtaW5mBYZub3VnaHQHAAGIYWxzbyBvbmUJAQGDb25lBAEBjnR3byBhbmQgYSBoYWxmD4MyLjUEhG1vc3QFg2luZgT/CgCjuTNd/eEP0Q==',
  ],
  [
    'a sorted set with a long member',
    () => new SortedSetValue([['m'.repeat(65), 5]]),
    'BQFAQW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tbW1tAAAAAAAAFEAKAOkL4iPd29ic',
  ],
  [
    'a stream',
    () => streamOf([1, 1, 'field', 'value']),
    'EwEQAAAAAAAAAAEAAAAAAAAAASUlAAAACgABAQABAQGFZmllbGQGAAECAQABAAGFdmFsdWUGBAH/AQEBAQEAAAEACgBw7wEqoapUeg==',
  ],
  [
    'a stream of the greatest ids',
    () =>
      streamOf(
        [0, 1, '', ''],
        [9007199254740993n, 9007199254740995n, 'f', '9223372036854775807'],
        [18446744073709551615n, 18446744073709551614n, '\u0000\u00ff', '-9223372036854775808'],
      ),
    'EwEQAAAAAAAAAAAAAAAAAAAAAUBcXAAAABgAAwEAAQEBgAEAAQIBAAEAAYABBAEAAfQBAAAAAAAgAAn0AgAAAAAAIAAJAQGBZgL0/////////38JBgEAAd//At/9AgEBggD/A/QAAAAAAAAAgAkGAf8Dgf//////////gf/////////+AAEAAAMACgDqJqr/unZE3Q==',
  ],
]

/** A stream with groups, consumers and entries that wait, some of them deleted; and one without entries. By redis-server 7.0.15. */
export const STREAM_PAYLOADS: Readonly<Record<string, string>> = {
  'with groups':
    'EwEQAAAAAAAAAAEAAAAAAAAAAEDd3QAAAGkAEwEBAQEBhHRhc2sFAAECAQABAAEAAQQBAgEBAQABAQEEAQIBAgEAAQIBBAECAQMBAAEDAQQBAwEEAQABBAEEAQIBBQEAAQUBBAECAQYBAAEGAQQBAgEHAQABBwEEAQIBCAEAAQgBBAECAQkBAAEJAQQBAgEKAQABCgEEAQIBCwEAAQsBBAECAQwBAAEMAQQBAgENAQABDQEEAQIBDgEAAQ4BBAECAQ8BAAEPAQQBAgEQAQABEAEEAQIBEQEAAREBBAECARIBAAESAQQBAgETAQABEwEEAf8TFAABAAUAFAPADAcABwABwCI39i2YogEAAAAEaWRsZRQAgf//////////AAAHd29ya2VycwkACQgAAAAAAAAAAQAAAAAAAAAAN/YtmKIBAAABAAAAAAAAAAMAAAAAAAAAAACAbod0AQAAQSwAAAAAAAAABAAAAAAAAAAAAIBuh3QBAABBLAAAAAAAAAAFAAAAAAAAAAA39i2YogEAAAEAAAAAAAAABgAAAAAAAAAAN/YtmKIBAAABAAAAAAAAAAcAAAAAAAAAADf2LZiiAQAAAQAAAAAAAAAIAAAAAAAAAAA39i2YogEAAAEAAAAAAAAACQAAAAAAAAAAN/YtmKIBAAABAwNhbm439i2YogEAAAMAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAUAAAAAAAAAAAAAAAAAAAAGAAAAAAAAAAADYm9iOPYtmKIBAAAFAAAAAAAAAAMAAAAAAAAAAAAAAAAAAAAEAAAAAAAAAAAAAAAAAAAABwAAAAAAAAAAAAAAAAAAAAgAAAAAAAAAAAAAAAAAAAAJAAAAAAAAAAAEbGF6eTb2LZiiAQAAAAoAvctsm7563ds=',
  emptied: 'EwAABQUAAAUFAQAKAC7CnhmM9k4k',
  'begun by a group': 'EwAAAAAAAAAAAAEFZ3JvdXAHB4H//////////wAACgAV6jDZxe1uVg==',
}

const LATE_MS = 33_000_000_000_000

function hash(fields: readonly (readonly [string, string])[], expiring: readonly string[]): HashValue {
  const value = new HashValue(fields)
  for (const field of expiring) value.setExpiry(field, LATE_MS)
  return value
}

/** What 7.0 has no type for. */
export const NEWER: readonly RealPayload[] = [
  [
    'Redis 8.0: a small hash with expiring fields',
    () =>
      hash(
        [
          ['c', '3'],
          ['a', '1'],
          ['b', '2'],
        ],
        ['a', 'c'],
      ),
    'GQAQR2kDHgAALCwAAAAJAIFjAgMB9AAQR2kDHgAACYFhAgEB9AAQR2kDHgAACYFiAgIBAAH/DACb2pf7Yhh7GQ==',
  ],
  [
    'Redis 8.0: a larger one',
    () =>
      hash(
        [
          ['b', '2'],
          ['a', '1'],
        ],
        ['b'],
      ),
    'GAAQR2kDHgAAAgEBYsACAAFhwAEMAAy3j1k34eRs',
  ],
  ['Redis 8.0: a small set', () => new SetValue(['a', 'b']), 'FA0NAAAAAgCBYQKBYgL/DACoRYMHThahlA=='],
  [
    'Valkey 9.1: a hash with expiring fields',
    () =>
      hash(
        [
          ['a', '1'],
          ['b', '2'],
        ],
        ['a'],
      ),
    'FgIBYcABABBHaQMeAAABYsAC//////////9QABa6C5Byy/+o',
  ],
]

/** A stream as Redis 8.0 has it, with the time each consumer was last active. */
export const REDIS_8_STREAM =
  'FQEQAAAAAAAAAAEAAAAAAAAAAR0dAAAACgABAQABAQGBZgIAAQIBAAEAAYF2AgQB/wEBAQEBAAABAQFnAQEBAQAAAAAAAAABAAAAAAAAAAHNEy6YogEAAAEBAWPNEy6YogEAAM0TLpiiAQAAAQAAAAAAAAABAAAAAAAAAAEMAIvBgkK8IYOw'

/** Whole files, by SAVE. */
export const REDIS_8_FILE =
  'UkVESVMwMDEy+glyZWRpcy12ZXIFOC4wLjL6CnJlZGlzLWJpdHPAQPoFY3RpbWXCjgEpa/oIdXNlZC1tZW3C6DsPAPoIYW9mLWJhc2XAAP4A+wUBFANzZXQNDQAAAAIAgWECgWIC/xgFdGFibGUAEEdpAx4AAAIBAWLAAgABYcABGQVzbWFsbAAQR2kDHgAALCwAAAAJAIFjAgMB9AAQR2kDHgAACYFhAgEB9AAQR2kDHgAACYFiAgIBAAH/FQFzARAAAAAAAAAAAQAAAAAAAAABHR0AAAAKAAEBAAEBAYFmAgABAgEAAQABgXYCBAH/AQEBAQEAAAEBAWcBAQEBAAAAAAAAAAEAAAAAAAAAAc0TLpiiAQAAAQEBY80TLpiiAQAAzRMumKIBAAABAAAAAAAAAAEAAAAAAAAAAfwAEEdpAx4AAAABeAF5/3tony+5/jIT'
export const VALKEY_9_FILE =
  'VkFMS0VZMDgw+gp2YWxrZXktdmVyBTkuMS4y+gpyZWRpcy1iaXRzwED6BWN0aW1lwpABKWv6CHVzZWQtbWVtwmheEAD6CGFvZi1iYXNlwAD+APsBABYFc21hbGwCAWHAAQAQR2kDHgAAAWLAAv///////////xQ1Noo/ISTH'

/** `ab`, 5000 times, compressed by redis-server 7.0.15. */
export const COMPRESSED =
  'AMNAeWcQAmFiYeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeD/AeDaAQFhYgoAw/VFkmOPaPo='
