import { describe, expect, it } from 'vitest'
import {
  accessOptions,
  decimalOption,
  givenJournalPlace,
  givesAccess,
  moveSettings,
  nodeOperand,
  numberOption,
  parseTribArguments,
  seedOperand,
  UsageError,
} from '../../../../src-main/trib/command-line/arguments.ts'
import { MOVE_OPTIONS, RANGES, REPLICAS, WEIGHT } from '../../../../src-main/trib/command-line/options.ts'

const WORDS = { name: 'try', operands: '', summary: '', options: [REPLICAS, RANGES, WEIGHT, ...MOVE_OPTIONS] }
const parsed = (...args: string[]) => parseTribArguments(WORDS, args)
const optionsOf = (...args: string[]): Record<string, string> => Object.fromEntries(parsed(...args).options)
const given = (options: Record<string, string>): ReadonlyMap<string, string> => new Map(Object.entries(options))
const usageError = (message: string): UsageError => new UsageError(message)

describe('the words after a subcommand', () => {
  it.each([
    [['--replicas', '1', 'a', 'b'], ['a', 'b'], { replicas: '1' }],
    [['a', '--cluster-replicas=2'], ['a'], { replicas: '2' }],
    [['--yes=true', '--replace', '--replace=False', '--allow-eviction=0'], [], { yes: '' }],
    [['--plan-out=a=b'], [], { 'plan-out': 'a=b' }],
    [['-a', 'secret', '--yes', '-', 'x=y'], ['-', 'x=y'], { pass: 'secret', yes: '' }],
    [['--replicas', '1', '--replicas', '2'], [], { replicas: '2' }],
    [['--weight', 'a=1', 'b=2', 'c=3', 'seed', 'd=4'], ['seed', 'd=4'], { weight: 'a=1\nb=2\nc=3' }],
    [['--weight', 'a=1', '--weight=b=2', 'c=3'], ['c=3'], { weight: 'a=1\nb=2' }],
    [['--weight', 'a=1', '--timeout=5'], [], { weight: 'a=1', timeout: '5' }],
    [['--timeout', '5', 'a=1'], ['a=1'], { timeout: '5' }],
  ])('%j are operands and options', (args, operands, options) => {
    expect(parsed(...args).operands).toEqual(operands)
    expect(optionsOf(...args)).toEqual(options)
  })

  it('names a choice that a later one replaces', () => {
    const { options, replaced } = parsed('--ranges', '1', '--ranges=2', '--timeout', '1', '--timeout', '2')
    expect([options.get('ranges'), replaced]).toEqual(['2', new Set(['ranges'])])
  })

  it.each([
    [['--nonsense=1'], "Unrecognized option '--nonsense' for trib try"],
    [['--yes='], "Invalid value '' for --yes: give true, false or no value"],
    [['-x=1'], "Unrecognized option '-x=1' for trib try"],
    [['a', '--replicas'], "Option '--replicas' needs a value"],
    [['--cluster-weight'], "Option '--cluster-weight' needs a value"],
  ])('%j are refused', (args, message) => {
    expect(() => parsed(...args)).toThrow(usageError(message))
  })

  it('belong to the command where one is sent', () => {
    const { operands, options } = parseTribArguments({ ...WORDS, takesForeignWords: true }, [
      'seed',
      'SORT',
      '--by',
      '--json',
    ])
    expect([operands, [...options]]).toEqual([['seed', 'SORT', '--by'], [['json', '']]])
  })
})

describe('the address of a node', () => {
  it.each([
    ['10.0.0.1:7000', '10.0.0.1', 7000],
    [':7000', '127.0.0.1', 7000],
    ['[::1]:7000', '::1', 7000],
  ])('%s', (text, host, port) => expect(nodeOperand(text)).toEqual({ host, port }))

  it.each(['', 'localhost', 'a:0', 'a:65536'])("can't be '%s'", (text) => {
    expect(() => nodeOperand(text)).toThrow(usageError(`Invalid address '${text}': give host:port`))
  })

  it('may be two words, as for redis-cli', () =>
    expect(seedOperand(parsed('10.0.0.1', '7000'))).toEqual({ host: '10.0.0.1', port: 7000 }))

  it.each([
    [[], 'trib try needs the address of a node'],
    [['a:1', 'b:2'], 'trib try takes one node, not 2 arguments'],
    [['a', '7x'], 'trib try takes one node, not 2 arguments'],
    [['a', 'x7'], 'trib try takes one node, not 2 arguments'],
    [['a', '7', '8'], 'trib try takes one node, not 3 arguments'],
  ])('is one, not %j', (operands, message) => {
    expect(() => seedOperand(parsed(...operands))).toThrow(usageError(message))
  })
})

describe('a number', () => {
  it.each(['1', '30', '007'])('%s', (text) =>
    expect(numberOption(given({ slots: text }), 'slots', 1, 30)).toBe(Number(text)),
  )
  it.each(['0', '31', '-1', '1.5', '1e1', '', ' 2', '2 '])("can't be '%s'", (text) => {
    expect(() => numberOption(given({ slots: text }), 'slots', 1, 30)).toThrow(
      usageError(`Invalid value '${text}' for --slots: give a whole number from 1 to 30`),
    )
  })

  it.each(['0', '2.55', '100'])('with a fraction: %s', (text) =>
    expect(decimalOption(given({ threshold: text }), 'threshold')).toBe(Number(text)),
  )
  it.each(['.5', '5.', '-1', 'x1', '1x', '1x5', '1234567'])('with a fraction cannot be %s', (text) => {
    expect(() => decimalOption(given({ threshold: text }), 'threshold')).toThrow(
      usageError(`Invalid value '${text}' for --threshold: give a number`),
    )
  })

  it('that is not given is none', () => {
    expect([numberOption(given({}), 'slots', 1, 2), decimalOption(given({}), 'threshold')]).toEqual([
      undefined,
      undefined,
    ])
  })
})

describe('how slots move', () => {
  it('is left to trib where nothing is said', () => {
    expect(moveSettings(given({}))).toEqual({
      migrateTimeoutMs: 60_000,
      batchKeys: undefined,
      replace: false,
      keysPerSecond: undefined,
      moveBigKeys: false,
      migration: undefined,
    })
  })

  it('is as the options say', () => {
    const { options } = parsed(
      '--timeout',
      '1',
      '--pipeline',
      '2',
      '--replace',
      '--throttle',
      '3',
      '--move-big-keys',
      '--migration',
      'keys',
    )
    expect(moveSettings(options)).toEqual({
      migrateTimeoutMs: 1,
      batchKeys: 2,
      replace: true,
      keysPerSecond: 3,
      moveBigKeys: true,
      migration: 'keys',
    })
  })

  it.each([
    [{ timeout: '0' }, "Invalid value '0' for --timeout: give a whole number from 1 to 86400000"],
    [{ pipeline: '0' }, "Invalid value '0' for --pipeline: give a whole number from 1 to 100000"],
    [{ throttle: '0' }, "Invalid value '0' for --throttle: give a whole number from 1 to 100000000"],
    [{ migration: 'fast' }, "Invalid value 'fast' for --migration: give auto, atomic, keys"],
    [
      { migration: 'atomic', pipeline: '1' },
      '--pipeline and --throttle apply to single keys and cannot be used with --migration atomic',
    ],
    [
      { migration: 'atomic', throttle: '1' },
      '--pipeline and --throttle apply to single keys and cannot be used with --migration atomic',
    ],
  ])('cannot be %j', (options: Record<string, string>, message) => {
    expect(() => moveSettings(given(options))).toThrow(usageError(message))
  })

  it('may be atomic, or key by key at some pace', () => {
    expect(moveSettings(given({ migration: 'atomic' })).migration).toBe('atomic')
    expect(moveSettings(given({ migration: 'keys', throttle: '9' }))).toMatchObject({
      migration: 'keys',
      keysPerSecond: 9,
    })
  })
})

describe('who logs in', () => {
  const ENV = { REDISCLI_AUTH: 'of the environment' }
  it.each([
    [{}, {}, undefined],
    [{}, { REDISCLI_AUTH: '' }, undefined],
    [{}, ENV, { username: undefined, password: 'of the environment' }],
    [{ user: 'ann' }, ENV, { username: 'ann', password: 'of the environment' }],
    [{ user: 'ann', pass: 'own' }, ENV, { username: 'ann', password: 'own' }],
    [{ user: 'ann', pass: '' }, {}, { username: 'ann', password: '' }],
    [{ user: 'ann' }, {}, { username: 'ann', password: '' }],
  ])('with %j in %j', (options: Record<string, string>, env, credentials) => {
    expect(accessOptions(given(options), env)).toEqual({ credentials, tls: undefined })
  })

  it.each([
    ['pass', true],
    ['user', true],
    ['tls', true],
    ['cacert', false],
    ['yes', false],
  ])('--%s says so: %s', (name, says) => expect(givesAccess(given({ [name]: '' }))).toBe(says))

  it('uses TLS only where it is asked for', () => {
    expect(accessOptions(given({ insecure: '', sni: 'example' }), {}).tls).toBeUndefined()
    expect(accessOptions(given({ tls: '', insecure: '', sni: 'example' }), {}).tls).toMatchObject({
      servername: 'example',
    })
  })

  it.each(['cacert', 'cert', 'key'])('hears which file of --%s cannot be read', (name) => {
    expect(() => accessOptions(given({ tls: '', [name]: '/nowhere/file.pem' }), {})).toThrow(
      /^Cannot read \/nowhere\/file\.pem/,
    )
  })
})

describe('journals', () => {
  it('are where the option says, or in the data folder', () => {
    expect(givenJournalPlace(given({ 'journal-dir': '/there' }), {})).toEqual({ journalFolder: '/there' })
    expect(givenJournalPlace(given({}), { SLOTSCOPE_HOME: '/data' }).journalFolder).toBe('/data/trib')
  })
})
