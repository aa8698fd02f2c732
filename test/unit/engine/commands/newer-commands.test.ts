import { beforeEach, describe, expect, it } from 'vitest'
import { splitInlineArguments } from '../../../../src-main/shared/quoting/inline.ts'
import { EmbeddedExecutor } from './differential/embedded-executor.ts'

const NOW_MS = 1_700_000_000_000
let node: EmbeddedExecutor

function run(line: string): string {
  return node.run(splitInlineArguments(line)!)
}

beforeEach(() => {
  node = new EmbeddedExecutor()
  node.clock.set(NOW_MS)
})

/** In forms that every version of a replica knows, as far as there is one. */
describe('commands of Redis 8 and Valkey 9 are sent to replicas', () => {
  it.each([
    ['msetex 2 a 1 b 2 ex 10', [`SET a 1 PXAT ${NOW_MS + 10_000}`, `SET b 2 PXAT ${NOW_MS + 10_000}`]],
    ['msetex 1 s new xx keepttl', ['SET s new KEEPTTL']],
    ['msetex 1 s new nx', []],
    ['set s new ifeq old', ['SET s new']],
    ['set s new ifeq old get keepttl', ['SET s new KEEPTTL']],
    ['set s new ifeq other', []],
    ['set s new ifeq old px 5', [`SET s new PXAT ${NOW_MS + 5}`]],
    ['delifeq s old', ['DEL s']],
    ['delifeq s other', []],
    ['hsetex h px 5 fields 2 a 9 x 8', ['HSET h a 9 x 8', `HPEXPIREAT h ${NOW_MS + 5} FIELDS 2 a x`]],
    ['hsetex h keepttl fields 2 c 9 a 8', ['HSET h c 9 a 8', `HPEXPIREAT h ${NOW_MS + 1000} FIELDS 1 c`]],
    ['hsetex h fields 1 c 9', ['HSET h c 9']],
    ['hsetex h ex 0 fields 2 a 1 nobody 2', ['HDEL h a']],
    ['hsetex h fnx fields 2 new 1 a 2', []],
    ['hgetex h ex 1 fields 2 a nobody', [`HPEXPIREAT h ${NOW_MS + 1000} FIELDS 1 a`]],
    ['hgetex h persist fields 2 a c', ['HPERSIST h FIELDS 1 c']],
    ['hgetex h exat 1 fields 2 a nobody', ['HDEL h a']],
    ['hgetex h fields 1 a', []],
    ['hgetdel h fields 3 a a nobody', ['HDEL h a a nobody']],
    ['hincrbyfloat h c 1.5', ['HSET h c 4.5', `HPEXPIREAT h ${NOW_MS + 1000} FIELDS 1 c`]],
  ])('%s', (line, sent) => {
    run('set s old')
    run('hset h a 1 b 2 c 3')
    run('hpexpire h 1000 fields 1 c')
    run(line)
    expect((node.propagated ?? []).map((args) => args.join(' '))).toEqual(sent)
  })
})

describe('a replica', () => {
  it('takes expiries that lie far in the future or in the past as its primary gives them', () => {
    node.db.isReplica = true
    expect(run('hsetex h pxat 1 fields 1 a 1')).toBe(':1\r\n')
    node.db.seesExpired = true
    expect(run('hpexpiretime h fields 1 a')).toBe('*1\r\n:1\r\n')
    run('hsetex h pxat 99999999999999999 fields 1 a 1')
    expect(run('hget h a')).toBe('$1\r\n1\r\n')
  })
})
