import { describe, expect, it } from 'vitest'
import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import { ConnectFailure } from '../../../src-main/client/connect-failure.ts'
import { docsFromCommandDocs, fallbackDocs, type CommandDocs } from '../../../src-main/terminal/command-docs.ts'
import { completions } from '../../../src-main/terminal/completion.ts'
import { loadDocs } from '../../../src-main/terminal/docs-source.ts'
import { GENERAL_HELP, helpText } from '../../../src-main/terminal/help-text.ts'
import { hintFor } from '../../../src-main/terminal/hints.ts'
import { withOwnWords } from '../../../src-main/terminal/own-words.ts'

type Plain = string | number | readonly Plain[]
const reply = (value: Plain): RespValue =>
  typeof value === 'string'
    ? { type: 'bulk', bytes: value }
    : typeof value === 'number'
      ? { type: 'integer', value: BigInt(value) }
      : { type: 'array', items: value.map(reply) }
const argument = (type: string, name: string, more: readonly Plain[] = []): Plain => [
  'name',
  name,
  'type',
  type,
  ...more,
]
const token = (word: string): Plain[] => ['token', word]
const OPTIONAL: Plain[] = ['flags', ['optional']]

const DOCS = reply([
  'set',
  [
    'summary',
    'Sets a key.',
    'since',
    '1.0.0',
    'group',
    'string',
    'arguments',
    [
      argument('key', 'key'),
      argument('string', 'value'),
      argument('oneof', 'condition', [
        ...OPTIONAL,
        'arguments',
        [argument('pure-token', 'nx', token('NX')), argument('pure-token', 'xx', token('XX'))],
      ]),
      argument('integer', 'seconds', [...token('EX'), ...OPTIONAL]),
    ],
  ],
  'mset',
  [
    'summary',
    'Sets many.',
    'group',
    'string',
    'arguments',
    [
      argument('block', 'data', [
        'flags',
        ['multiple'],
        'arguments',
        [argument('key', 'key'), argument('string', 'value')],
      ]),
    ],
  ],
  'sort',
  [
    'summary',
    'Sorts.',
    'arguments',
    [
      argument('pattern', 'pattern', [...token('GET'), 'flags', ['optional', 'multiple', 'multiple_token']]),
      argument('string', ''),
      argument('string', 'end', token('')),
    ],
  ],
  'config',
  [
    'summary',
    'A container.',
    'group',
    'server',
    'subcommands',
    [
      'config|get',
      [
        'summary',
        'Gets\x1b settings.',
        'since',
        '2.0.0',
        'group',
        'server',
        'arguments',
        [argument('string', 'parameter', ['flags', ['multiple']])],
      ],
    ],
  ],
])
const learned = (): CommandDocs => docsFromCommandDocs(DOCS)!

describe('the commands of a server, by its own documentation', () => {
  it('have their arguments as redis-cli writes them', () => {
    const docs = learned()
    expect(docs.commands.map(({ name, params, since, group }) => [name, params, since, group])).toEqual([
      ['CONFIG', '', undefined, 'server'],
      ['CONFIG GET', 'parameter [parameter ...]', '2.0.0', 'server'],
      ['MSET', 'key value [key value ...]', undefined, 'string'],
      ['SET', 'key value [NX|XX] [EX seconds]', '1.0.0', 'string'],
      ['SORT', '[GET pattern [GET pattern ...]] "" "" end', undefined, 'generic'],
    ])
    expect([docs.groups, docs.commands[1]!.words, docs.commands[3]!.summary]).toEqual([
      ['generic', 'server', 'string'],
      ['CONFIG', 'GET'],
      'Sets a key.',
    ])
  })

  it('are explained one by one, by first word and by group', () => {
    const docs = learned()
    const entry = (name: string, params: string, summary: string, since: string, group: string): string =>
      `\n  \x1b[1m${name}\x1b[0m \x1b[90m${params}\x1b[0m\n  \x1b[33msummary:\x1b[0m ${summary}\n${since && `  \x1b[33msince:\x1b[0m ${since}\n`}${group && `  \x1b[33mgroup:\x1b[0m ${group}\n`}`
    const [container, get] = [
      entry('CONFIG', '', 'A container.', '', 'server'),
      entry('CONFIG GET', 'parameter [parameter ...]', 'Gets\\x1b settings.', '2.0.0', 'server'),
    ]
    expect(helpText(['config'], docs)).toBe(`${container}${get}\n`)
    expect(helpText(['Config', 'get'], docs)).toBe(`${get}\n`)
    expect(helpText(['@Server'], docs)).toBe(
      `${entry('CONFIG', '', 'A container.', '', '')}${entry('CONFIG GET', 'parameter [parameter ...]', 'Gets\\x1b settings.', '2.0.0', '')}\n`,
    )
    expect([helpText([], docs), helpText(['nosuch'], docs), helpText(['config', 'get', 'x'], docs)]).toEqual([
      GENERAL_HELP,
      '\n',
      '\n',
    ])
  })

  it('are all explained where Tab offers them after help', () => {
    const docs = withOwnWords(fallbackDocs())
    const topics = completions('help ', docs).map((line) => line.slice('help '.length))
    expect(topics).toContain('@slotscope')
    expect(topics.filter((topic) => !helpText(topic.split(' '), docs).includes('summary:'))).toEqual([])
  })

  it('are hinted at and completed, ours among them', () => {
    const own = withOwnWords(learned())
    expect(
      ['set', 'set ', 'SET k', 'set k v ', 'config get', ':masters config get ', 'nosuch', 'set "k'].map((line) =>
        hintFor(line, own),
      ),
    ).toEqual([
      ' key value [NX|XX] [EX seconds]',
      'key value [NX|XX] [EX seconds]',
      ' value [NX|XX] [EX seconds]',
      '[NX|XX] [EX seconds]',
      ' parameter [parameter ...]',
      'parameter [parameter ...]',
      undefined,
      undefined,
    ])
    expect([
      completions('se', own),
      completions(':all CO', own),
      completions('help @s', own),
      completions(':set f', own),
      completions('trib che', own),
    ]).toEqual([
      ['SET'],
      [':all CONFIG', ':all CONFIG GET'],
      ['help @server', 'help @string', 'help @slotscope'],
      [':set format'],
      ['trib check'],
    ])
    expect(hintFor('trib check', own)).toBe(' [options] [host:port]')
  })
})

describe('a server without documentation', () => {
  const row = (name: string, arity: number, firstKey: number): Plain => [name, arity, [], firstKey]

  it('has ours, with what it knows besides put in by its arity', () => {
    const found = fallbackDocs(
      reply([row('get', 2, 1), row('json.set', -4, 1), row('ft.list', 1, 0), ['odd', 'x'], []]),
    )
    const named = (name: string): unknown =>
      found.commands.filter((doc) => doc.name === name).map(({ params, summary }) => [params, summary])
    expect([named('JSON.SET'), named('FT.LIST'), named('ODD')]).toEqual([
      [['key arg arg ...options...', 'Help not available']],
      [['', 'Help not available']],
      [],
    ])
    expect(named('GET')).toEqual([['key', expect.stringMatching(/value/i)]])
    expect(found.commands.map(({ name }) => name)).toEqual(found.commands.map(({ name }) => name).toSorted())
  })

  it('is asked in the order of what tells most', async () => {
    const asked: string[] = []
    const source =
      (answers: Readonly<Record<string, RespValue>>) =>
      async (args: readonly string[]): Promise<RespValue> => {
        asked.push(args.join(' '))
        return answers[args.join(' ')] ?? { type: 'error', message: 'ERR' }
      }
    expect((await loadDocs(source({ 'COMMAND DOCS': DOCS }))).commands).toHaveLength(5)
    expect(
      (await loadDocs(source({ COMMAND: reply([row('mine', 2, 0)]) }))).commands.find(({ name }) => name === 'MINE')
        ?.params,
    ).toBe('arg')
    expect(asked).toEqual(['COMMAND DOCS', 'COMMAND DOCS', 'COMMAND'])
    expect(await loadDocs(() => Promise.reject(new ConnectFailure('lost', { host: 'h', port: 1 }, 'x')))).toEqual(
      fallbackDocs(),
    )
    await expect(loadDocs(() => Promise.reject(new TypeError('a bug')))).rejects.toThrow('a bug')
  })
})
