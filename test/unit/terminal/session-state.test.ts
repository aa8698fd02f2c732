import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { STANDARD_FORMAT } from '../../../src-main/client/replies/reply-format.ts'
import { SessionState } from '../../../src-main/terminal/session-state.ts'

const OK: RespValue = { type: 'simple', text: 'OK' }
const ERROR: RespValue = { type: 'error', message: 'EXECABORT Transaction discarded because of previous errors.' }
const NIL: RespValue = { type: 'nil' }
const ARRAY: RespValue = { type: 'array', items: [OK] }

function after(...steps: readonly (readonly [string, RespValue])[]): SessionState {
  const state = new SessionState(STANDARD_FORMAT)
  for (const [line, reply] of steps) state.note(line.split(' '), reply)
  return state
}

describe('the database of the prompt', () => {
  it('is the one selected, unless the server refused it', () => {
    expect(after(['select 3', OK])).toMatchObject({ db: 3, wantedDb: 3 })
    expect(after(['select 3', OK], ['select 99', ERROR])).toMatchObject({ db: 3, wantedDb: 3 })
  })

  it('is not one that the server refused within a transaction', () => {
    const queued = ['multi', 'get a', 'select 3', 'select 20'].map((line) => [line, OK] as const)
    expect(after(...queued, ['exec', { type: 'array', items: [NIL, OK, ERROR] }]).db).toBe(3)
    expect(after(...queued, ['exec', { type: 'array', items: [NIL, ERROR, ERROR] }]).db).toBe(0)
  })

  it('stays with a transaction that ran', () => {
    expect(after(['multi', OK], ['select 3', OK], ['exec', ARRAY])).toMatchObject({
      db: 3,
      wantedDb: 3,
      inTransaction: false,
    })
  })

  it.each([
    ['was aborted', 'exec', ERROR],
    ['met a watched key that had changed', 'exec', NIL],
    ['was discarded', 'discard', OK],
  ] as const)('is the former one when the transaction %s', (_, line, reply) => {
    expect(after(['select 2', OK], ['multi', OK], ['select 3', OK], [line, reply])).toMatchObject({
      db: 2,
      wantedDb: 2,
      inTransaction: false,
    })
  })

  it('is 0 after RESET, which ends a transaction, too', () => {
    expect(after(['select 2', OK], ['multi', OK], ['reset', OK])).toMatchObject({
      db: 0,
      wantedDb: 0,
      inTransaction: false,
    })
  })
})
