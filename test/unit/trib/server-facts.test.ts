import { describe, expect, it } from 'vitest'
import { readServerFacts } from '../../../src-main/client/server-facts.ts'

/** The first lines of INFO server, as the servers print them. */
const REDIS_7 =
  '# Server\r\nredis_version:7.0.15\r\nredis_git_sha1:00000000\r\nredis_mode:cluster\r\ngcc_version:12.2.0\r\nrun_id:0a1b\r\n'
const OURS =
  '# Server\r\nredis_version:7.2.5\r\nserver_name:slotscope\r\nredis_mode:cluster\r\nnode_version:24.21.0\r\n'
const VALKEY_8 =
  '# Server\r\nredis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.0.1\r\nserver_mode:cluster\r\ngcc_version:12.2.0\r\n'
const NAMELESS_FORK = '# Server\r\nredis_version:7.4.0\r\ndragonfly_version:df-v1.27.1\r\nredis_mode:cluster\r\n'

describe('a script opens slots', () => {
  it.each([
    ['redis-server', REDIS_7],
    ['an embedded node', OURS],
  ])('at %s', (_, info) => expect(readServerFacts(info).opensSlotsInScripts).toBe(true))
  it.each([
    ['Valkey, which would end', VALKEY_8],
    ['a fork that has no name of its own', NAMELESS_FORK],
    ['a server that does not tell', ''],
  ])('not at %s', (_, info) => expect(readServerFacts(info).opensSlotsInScripts).toBe(false))
})

it('a replica that takes over deletes stray keys at Valkey 9, and maybe where nobody knows', () => {
  const dropping = [REDIS_7, OURS, VALKEY_8, VALKEY_8.replace('8.0.1', '9.1.0'), NAMELESS_FORK, ''].map(
    (info) => readServerFacts(info).dropsStrays,
  )
  expect(dropping).toEqual([false, false, false, true, true, true])
})

it('knows versions as numbers, and a run by its id', () => {
  expect(readServerFacts(REDIS_7)).toMatchObject({ redisVersion: 7_000_015, runId: '0a1b' })
  expect(readServerFacts('')).toMatchObject({ redisVersion: undefined, runId: undefined })
})

it('Redis 7.0.12 to 7.2.1 keep their doubts about a slot', () => {
  const keeping = ['6.2.14', '7.0.11', '7.0.12', '7.0.15', '7.2.0', '7.2.1', '7.2.2', '8.0.2'].filter(
    (version) => readServerFacts(REDIS_7.replace('7.0.15', version)).keepsDoubts,
  )
  expect(keeping).toEqual(['7.0.12', '7.0.15', '7.2.0', '7.2.1'])
  expect([OURS, VALKEY_8, ''].map((info) => readServerFacts(info).keepsDoubts)).toEqual([false, false, false])
})

it('Valkey takes a slot that its source does not claim, and maybe a server that nobody knows', () => {
  expect(
    [REDIS_7, OURS, VALKEY_8, NAMELESS_FORK, ''].map((info) => readServerFacts(info).takesUnclaimedImports),
  ).toEqual([false, false, true, true, true])
})

it('a server newer than any that the tests run is named, and opens no slots in scripts', () => {
  const infos = [
    REDIS_7.replace('7.0.15', '8.8.9'),
    REDIS_7.replace('7.0.15', '8.10.0'),
    VALKEY_8.replace('8.0.1', '9.1.4'),
    VALKEY_8.replace('8.0.1', '10.0.0'),
    OURS,
    '',
  ]
  expect(infos.map((info) => readServerFacts(info).untestedName)).toEqual([
    undefined,
    'Redis 8.10.0',
    undefined,
    'Valkey 10.0.0',
    undefined,
    undefined,
  ])
  expect(infos.slice(0, 2).map((info) => readServerFacts(info).opensSlotsInScripts)).toEqual([true, false])
})
