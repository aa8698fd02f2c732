import { describe, expect, it } from 'vitest'
import { parseCliOptions } from '../../../src-main/cli/cli-options.ts'
import type { CliOptions } from '../../../src-main/cli/cli-options.ts'

function options(argv: string[], env: Record<string, string> = {}): CliOptions {
  const parsed = parseCliOptions(argv, env)
  if (parsed.kind !== 'options') throw new Error(`not taken: ${JSON.stringify(parsed)}`)
  return parsed.options
}

describe('the options of slotscope cli', () => {
  it('end where the command begins', () => {
    expect(options(['-c', '-p', '7000', 'set', '-p', '7001'])).toMatchObject({
      cluster: true,
      port: 7000,
      command: ['set', '-p', '7001'],
    })
  })

  it('take the password from the environment unless one is given', () => {
    expect(options([], { REDISCLI_AUTH: 'env' })).toMatchObject({ password: 'env', warnAboutPassword: false })
    expect(options(['-a', 'given'], { REDISCLI_AUTH: 'env' })).toMatchObject({
      password: 'given',
      warnAboutPassword: true,
    })
    expect(options(['-a', 'given', '--no-auth-warning'])).toMatchObject({ warnAboutPassword: false })
  })

  it('ask for RESP3 with --json only where -2 does not forbid it', () => {
    expect(options(['--json']).protocol).toBe('3-if-possible')
    expect(options(['--json', '-2']).protocol).toBe(2)
    expect(options(['-3', '--json']).protocol).toBe(3)
  })

  it.each([
    [['-p', '0'], "Invalid server port: '0'"],
    [['-p', '70000'], "Invalid server port: '70000'"],
    [['-p'], "Unrecognized option or bad number of args for: '-p'"],
    [['--bigkey'], "Unrecognized option or bad number of args for: '--bigkey'\nDid you mean --bigkeys?"],
    [['--ldb'], 'Options --ldb and --ldb-sync-mode require --eval.'],
    [['-t', 'x'], 'Invalid connection timeout for -t.'],
    [['-u', 'http://x'], 'Invalid URI scheme'],
    [['-u', 'redis://:%zz@h'], 'Illegal character in URI encoding'],
  ])('refuse %j', (argv, message) => {
    expect(parseCliOptions(argv, {})).toEqual({ kind: 'refused', message })
  })

  it.each([
    ['-n 5', 'redis://h/3', 'the database'],
    ['-n 0', 'redis://h?db=3', 'the database'],
    ['-h a', 'redis://b', 'the host'],
    ['-p 1', 'redis://h:2', 'the port'],
    ['-s sock', 'redis://h', 'the host'],
    ['--tls', 'redis://h?ssl=false', 'TLS'],
    ['--user a', 'redis://b:p@h', 'the user'],
    ['-a one', 'redis://:two@h', 'the password'],
    ['--askpass', 'redis://:two@h', 'the password'],
    ['--sentinel a', 'redis+sentinel://h/b', 'the Sentinel group'],
    ['--sentinel-pass one', 'redis+sentinel://h/b?sentinelPassword=two', "the sentinels' password"],
  ])('refuse %s before or after %s', (words, uri, meaning) => {
    const message = `Option ${words.split(' ')[0]} and the URI of -u disagree about ${meaning}. Give it once.`
    for (const line of [`${words} -u ${uri}`, `-u ${uri} ${words}`])
      expect(parseCliOptions(line.split(' '), {})).toEqual({ kind: 'refused', message })
  })

  it.each([
    ['-n db3', "for -n: 'db3'"],
    ['-n 3x', "for -n: '3x'"],
    ['-n -1', "for -n: '-1'"],
    ['-r many', "'many' for -r"],
    ['-i 0,5', "'0,5' for -i"],
    ['-u redis://a/3 -u redis://b', 'given twice'],
    ['-a x --askpass', 'mutually exclusive'],
    ['--sentinel a --cluster check h:1', 'does not go with sentinels'],
  ])('refuse %s', (line, text) => {
    expect(parseCliOptions(line.split(' '), {})).toEqual({ kind: 'refused', message: expect.stringContaining(text) })
  })

  it('may repeat a URI, or add what it leaves out', () => {
    expect(options('-n 3 --tls -u redis://h/3 -p 7001 --user me -a pw'.split(' '))).toMatchObject({
      host: 'h',
      port: 7001,
      db: 3,
      tls: true,
      username: 'me',
      password: 'pw',
    })
  })

  it('may stand anywhere beside --cluster, whose own words stay in order', () => {
    expect(
      options('--cluster-timeout 9 -a x --cluster call a:1 lrange k 0 -2 --tls --replica'.split(' ')),
    ).toMatchObject({
      tribSubcommand: 'call',
      password: 'x',
      tls: true,
      tool: undefined,
      command: '--cluster-timeout 9 a:1 lrange k 0 -2 --replica'.split(' '),
    })
  })

  it('read a URI whole', () => {
    expect(options(['-u', 'rediss://al%3Ace:p%40ss@[::1]:7001/3'])).toMatchObject({
      tls: true,
      username: 'al:ce',
      password: 'p@ss',
      host: '::1',
      port: 7001,
      db: 3,
    })
  })

  it('ask for help with -h at the end, as redis-cli does', () => {
    expect(parseCliOptions(['-h'], {}).kind).toBe('help')
  })
})
