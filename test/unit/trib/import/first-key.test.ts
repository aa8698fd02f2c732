import { expect, it } from 'vitest'
import { sendFirstKey } from '../../../../src-main/trib/import/first-key.ts'

const node = (name: string, counts: bigint[]) =>
  ({
    name,
    sendAll: () =>
      Promise.resolve([{ type: 'simple' }, { type: 'integer', value: counts.length > 1 ? counts.shift() : counts[0] }]),
  }) as never
const OK = { type: 'bulk', bytes: 'OK' } as const
const error = (message: string) => ({ type: 'error', message }) as const

it.each([
  ['has arrived', OK, 1n, 1n, false],
  ['was taken, but is not at its owner', OK, 1n, 0n, true],
  [
    'was there already, but is not at its owner',
    error('ERR Target instance replied with error: BUSYKEY'),
    1n,
    0n,
    true,
  ],
  ['has expired at both', OK, 0n, 0n, false],
  ['could not be sent', error('IOERR error or timeout'), 1n, 0n, false],
])('a copy that %s', async (_, reply, atSource, atOwner, isRefused) => {
  const outcome = await sendFirstKey({
    sender: node('s:1', [atSource]),
    receiver: node('o:1', [0n, atOwner]),
    key: 'key',
    isCopied: true,
    migrate: async () => reply,
    advice: '',
    onEvent() {},
  }).then(() => '', String)
  expect(outcome.includes('s:1 reaches another server at o:1')).toBe(isRefused)
})
