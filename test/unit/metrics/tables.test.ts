import Papa from 'papaparse'
import { describe, expect, it } from 'vitest'
import { bytesFromText } from '../../../src-main/shared/text.ts'
import { bytesFromExact, exactText } from '../../../src-main/shared/quoting/exact-text.ts'
import { shortText } from '../../../src-main/metrics/asking.ts'
import { clientsIn } from '../../../src-main/metrics/tables/clients.ts'
import { commandCosts } from '../../../src-main/metrics/tables/command-costs.ts'
import { loggedCommand } from '../../../src-main/metrics/tables/command-logs.ts'
import { csvPortion } from '../../../src-main/metrics/tables/csv-portion.ts'
import { differencesIn } from '../../../src-main/metrics/tables/differences.ts'
import { readSetup } from '../../../src-main/metrics/tables/node-setup.ts'
import type { Differences } from '../../../src-main/metrics/tables/table-data.ts'
import { HOSTILE_CORPUS } from '../../tools/support/hostile-corpus.ts'
import { nodeAt, replyOf, type Plain } from './samples.ts'

describe('an entry of the slow log', () => {
  const commandOf = (...args: string[]): string => loggedCommand(replyOf([1, 2, 3, args, '', '']), nodeAt(0)).command

  it('reads as it would be typed, in any script and of any bytes', () => {
    expect(commandOf('SET', bytesFromText('用户:1'), 'a b', '', '\xff\n')).toBe('SET 用户:1 "a b" "" "\\xff\\n"')
  })

  it('keeps its letters where the server has cut one in half', () => {
    expect(commandOf('SET', `${bytesFromText('键'.repeat(50)).slice(0, 128)}... (22 more bytes)`)).toBe(
      `SET "${'键'.repeat(42)}... (22 more bytes)"`,
    )
  })

  it('has no password, and a bounded length', () => {
    expect(commandOf('CONFIG', 'SET', 'requirepass', 'sesame')).not.toContain('sesame')
    expect(commandOf(...Array<string>(500).fill('x'.repeat(5000))).length).toBeLessThan(1100)
    expect(shortText(bytesFromText('键'.repeat(1000)))).toBe(`${'键'.repeat(333)}...`)
  })

  it.each<Plain>(['OK', 7, [[]], [1, '9'.repeat(20), 'soon', 'GET']])(
    'is unknown where the server sends %j',
    (entry) => {
      expect(loggedCommand(replyOf(entry), nodeAt(0))).toEqual({
        atMs: undefined,
        amount: undefined,
        command: '',
        clientAddress: '',
        clientName: '',
        isOwn: false,
      })
    },
  )
})

describe('a long list of clients', () => {
  const list = Array.from(
    { length: 2500 },
    (_, at) =>
      `id=${at} addr=10.0.0.1:${at} name=${at === 3 ? 'Shop=1' : ''} age=5 tot-mem=${(at * 7) % 2500} cmd=NULL user=default\n`,
  ).join('')

  it('is cut to those with the most memory', async () => {
    const { rows, totalCount } = await clientsIn(list, '', 3, nodeAt(0))
    expect([rows.map(({ memoryBytes }) => memoryBytes), totalCount]).toEqual([[2499, 2498, 2497], 2500])
  })

  it('is searched before it is cut, and only in its texts', async () => {
    expect(await clientsIn(list, 'shop', 3, nodeAt(0))).toMatchObject({
      totalCount: 1,
      rows: [{ address: '10.0.0.1:3', name: 'Shop=1', ageS: 5, idleS: undefined, lastCommand: '' }],
    })
    expect((await clientsIn(list, 'age', 3, nodeAt(0))).totalCount).toBe(0)
  })
})

it('commands are ranked by their time, with their share of all', () => {
  const stats = new Map([
    ['cmdstat_get', 'calls=10,usec=25'],
    ['cmdstat_config|get', 'calls=1,usec=75,failed_calls=1'],
    ['other', '1'],
  ])
  expect(commandCosts(stats, new Map([['latency_percentiles_usec_config|get', 'p50=7.5,p99.9=9']]), 1)).toEqual({
    totalCount: 2,
    rows: [{ command: 'config|get', callCount: 1, totalUs: 75, share: 0.75, p50Us: 7.5, failedCount: 1 }],
  })
})

describe('differences', () => {
  /** Each node is given by its replies. It refuses all other commands. */
  async function compared(...nodes: Readonly<Record<string, Plain>>[]): Promise<Differences> {
    const answers = await Promise.all(
      nodes.map(async (replies, at) => ({
        node: nodeAt(at),
        value: await readSetup({
          node: nodeAt(at),
          mostRows: 1,
          setting: async () => undefined,
          ask: async (name) => (name in replies ? replyOf(replies[name]!) : undefined),
        }),
      })),
    )
    return differencesIn({ takenAtMs: 0, nodeCount: nodes.length, answers, silences: [] })
  }
  const lines = ({ rows }: Differences): string[] =>
    rows.map(
      ({ area, name, nature, groups }) =>
        `${area} ${name} ${nature}: ${groups.map(({ kind, text, places }) => `${text || kind}@${places.join()}`).join(' ')}`,
    )

  it('are grouped by value, with what is expected to differ at the end', async () => {
    const config = (port: string, hz: string, ...more: string[]): Record<string, Plain> => ({
      CONFIG: ['port', port, 'hz', hz, 'save', '', 'slave-priority', hz, 'replica-priority', hz, ...more],
    })
    expect(
      lines(await compared(config('1', '50'), config('2', '10', 'new', 'yes'), config('3', '10', 'new', 'yes'))),
    ).toEqual([
      'config hz differs: 10@1,2 50@0',
      'config replica-priority differs: 10@1,2 50@0',
      'config new partial: yes@1,2 absent@0',
      'config port own: 1@0 2@1 3@2',
    ])
  })

  it('leave out a node that refuses, and do not take it for one that lacks a thing', async () => {
    const module = [['name', 'json', 'ver', 2, 'args', ['sesame']]]
    expect(lines(await compared({ MODULE: module }, {}, { MODULE: module }))).toEqual([])
    expect(lines(await compared({ MODULE: module }, {}, { MODULE: [] }))).toEqual(['module json differs: 2@0 absent@2'])
  })

  it('say that secrets differ, and nothing else about them', async () => {
    const node = (secret: string): Record<string, Plain> => ({
      CONFIG: ['requirepass', secret, 'tls-key-file-pass', secret, 'search.api-key', secret],
      ACL: [`user app on ${secret && `#${secret} `}~#* +@all`],
    })
    const found = await compared(node('sesame1'), node('sesame2'), node('sesame1'), node(''))
    expect(lines(found)).toEqual(
      ['config requirepass', 'config search.api-key', 'config tls-key-file-pass', 'password app'].map(
        (name) => `${name} differs: hidden@0,2 hidden@1 ""@3`,
      ),
    )
    expect(JSON.stringify(found)).not.toContain('sesame')
  })

  it('show the end of long values that begin alike', async () => {
    const { rows } = await compared(
      ...['+get', '+set'].map((last) => ({ ACL: [`user app ${'~key '.repeat(500)}${last}`] })),
    )
    expect(rows[0]!.groups.map(({ text }) => text.slice(-9))).toEqual(['~key +get', '~key +set'])
  })
})

it('hostile texts come out of a saved table as they went in, and none begins as a formula or a number', () => {
  const texts = [
    ...HOSTILE_CORPUS.filter((text) => text !== '' && text.length < 1000 && !/[^\0-\xff]/.test(text)),
    '=1+1',
    '+1',
    '-1',
    '@SUM(A1)',
    '007',
    'a;=1',
  ]
  const { data } = Papa.parse<string[]>(
    csvPortion(
      texts.map((text) => [{ exact: exactText(text) }, 1.5, null]),
      true,
    ),
    { delimiter: ',', skipEmptyLines: true },
  )
  expect(data.map(([cell, ...rest]) => [bytesFromExact(cell!), ...rest])).toEqual(
    texts.map((text) => [text, '1.5', '']),
  )
  expect(data.filter(([cell]) => /^[\s=+\-@\d]/.test(cell!))).toEqual([])
})
