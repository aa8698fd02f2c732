import {
  chmodSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { ClusterClient } from '../../../../src-main/client/router/cluster-client.ts'
import { ReadOnlyGuard } from '../../../../src-main/client/transport/read-only-guard.ts'
import { historyPath } from '../../../../src-main/terminal/history-file.ts'
import { readPreferences } from '../../../../src-main/terminal/preferences-file.ts'
import { SyncStream } from '../../../../src-main/terminal/tools/sync-stream.ts'
import { type Answer, type MemoryNodes, nodeAt, type Said, wireOf } from '../../client/memory-nodes.ts'
import { answerTo, terminalOn } from '../memory-terminal.ts'
import { HOST, nodeLine, oneServer, tool, twoPrimaries, workOf } from './two-primaries.ts'

let folder: string
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'tools-'))))
afterEach(() => rmSync(folder, { recursive: true }))

const at = (name: string): string => join(folder, name)
const saved = (name: string, content: string | Buffer): string => (writeFileSync(at(name), content), at(name))
const files = (): Record<string, string> =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(at(name), 'latin1')]))
const MARK = '0123456789'.repeat(4)
const HELLO = 'sending REPLCONF capa eof\nsending REPLCONF rdb-only 1\n'
const snapshots: Answer = ([name], port) =>
  name === 'SYNC' ? { wire: port === 1 ? '\n\n$4\r\none\xff' : `$EOF:${MARK}\r\ntwo${MARK}` } : undefined

describe('--rdb', () => {
  it('saves each primary, and replaces an earlier file behind its link and with its rights', async () => {
    chmodSync(saved('real', 'an earlier and longer one'), 0o600)
    symlinkSync(at('real'), at('d.rdb'))
    saved('d-shard3.rdb', 'old')
    const { code, problems } = await tool(twoPrimaries(snapshots), `--rdb ${at('d.rdb')}`)
    expect([code, files(), statSync(at('real')).mode & 0o777, lstatSync(at('d.rdb')).isSymbolicLink()]).toEqual([
      0,
      { real: 'one\xff', 'd.rdb': 'one\xff', 'd-shard2.rdb': 'two', 'd-shard3.rdb': 'old' },
      0o600,
      true,
    ])
    expect(problems.replaceAll(`${folder}/`, '')).toBe(
      [
        `Primary 1 of 2: ${HOST}:1\n${HELLO}SYNC sent to master, writing 4 bytes to 'd.rdb'\nTransfer finished with success.\n`,
        `Primary 2 of 2: ${HOST}:2\n${HELLO}SYNC sent to master, writing bytes of bulk transfer until EOF marker to 'd-shard2.rdb'\nTransfer finished with success after 3 bytes\n`,
        "Warning: 'd-shard3.rdb' is older and no part of this snapshot.\n",
      ].join(''),
    )
  })

  it('leaves earlier files as they are, however often it is interrupted', async () => {
    const line = `--rdb ${saved('d.rdb', 'earlier')}`
    const stop = new AbortController()
    const cutShort = (cut: (nodes: MemoryNodes) => unknown): MemoryNodes => {
      const nodes = twoPrimaries((command, port) =>
        command[0] === 'SYNC' && port === 2
          ? (setImmediate(() => cut(nodes)), { wire: '$99\r\nhalf' })
          : snapshots(command, port),
      )
      return nodes
    }
    let lastSlot = 5
    const runs = [
      await tool(
        cutShort((nodes) => nodes.hangUp(2)),
        line,
      ),
      await tool(
        cutShort(() => stop.abort()),
        line,
        { signal: stop.signal },
      ),
      await tool(
        twoPrimaries((command, port) =>
          command[1] === 'NODES'
            ? nodeLine(1, 'myself,master', `0-${lastSlot++} ${lastSlot}-16383`)
            : snapshots(command, port),
        ),
        line,
      ),
      await tool(
        oneServer(() => ({ error: 'NOPERM' })),
        line,
      ),
    ]
    expect(runs.map(({ code, problems }) => `${code} ${problems.split('\n').at(-2)}`)).toEqual([
      '1 I/O Error reading RDB payload from socket',
      '1 Stopped.',
      '1 The snapshots were not kept. Try again when the slots have stopped moving.',
      '1 SYNC with master failed: -NOPERM',
    ])
    expect(files()).toEqual({ 'd.rdb': 'earlier' })
  })

  it('writes one node to standard output, and asks for no snapshot that it cannot keep', async () => {
    const nodes = twoPrimaries(snapshots)
    expect((await tool(nodes, '--rdb -')).problems).toBe(
      'This cluster has 2 primaries, and each needs a file. Name a file, or add --this-node.\n',
    )
    expect((await tool(nodes, `--rdb ${at('no/d.rdb')} --this-node`)).problems).toBe(
      `Error opening '${at('no/d.rdb')}': No such file or directory\n`,
    )
    expect((await tool(nodes, `--rdb ${folder} --this-node`)).problems).toMatch(/^Error opening .*EISDIR/)
    expect(await tool(nodes, '--functions-rdb -')).toMatchObject({ code: 0, out: 'one\xff' })
    expect(workOf(nodes).slice(2).join()).toBe(
      '1 REPLCONF capa eof,1 REPLCONF rdb-only 1,1 REPLCONF rdb-filter-only functions,1 SYNC',
    )
    expect(
      (
        await tool(
          oneServer(() => ({ error: 'ERR old' })),
          '--functions-rdb -',
        )
      ).problems,
    ).toMatch(/REPLCONF rdb-filter-only error: ERR old\nFailed requesting functions only RDB from server, aborting\n$/)
  })

  it.each([1, 7, 41, 500])('finds the end of a snapshot that comes in pieces of %i bytes', async (size) => {
    for (const body of ['', `${MARK.slice(0, 39)}x`.repeat(3)])
      for (const wire of [`\n$${body.length}\r\n${body}rest`, `$EOF:${MARK}\r\n${body}${MARK}rest`]) {
        const stream = new SyncStream(
          Readable.from(wire.match(new RegExp(`[^]{1,${size}}`, 'g'))!.map((piece) => Buffer.from(piece))),
        )
        expect([await stream.header(), await text(stream.snapshot())]).toEqual([
          wire.includes('EOF') ? undefined : body.length,
          body,
        ])
        let rest = ''
        await expect(async () => {
          for await (const chunk of stream.commands()) rest += chunk.toString()
        }).rejects.toThrow('Server closed')
        expect(rest).toBe('rest')
      }
  })
})

it.each([
  ['$3\r\nrdb', '3 bytes of bulk transfer...\nSYNC done'],
  [`$EOF:${MARK}\r\nrdb${MARK}`, 'bytes of bulk transfer until EOF marker...\nSYNC done after 43 bytes'],
])('--replica prints the commands after %j', async (wire, told) => {
  const commands = requestBytes(['set', 'a', '\xff']).repeat(2)
  const nodes: MemoryNodes = oneServer((command) =>
    command[0] === 'SYNC'
      ? { wire: wire.includes('EOF') ? wire : wire + commands }
      : command.join() === 'REPLCONF,ACK,0'
        ? { wire: commands }
        : undefined,
  )
  let out = ''
  const { problems } = await tool(nodes, '--replica', { print: (line) => void ((out += line), nodes.hangUp(1)) })
  expect([out, problems]).toEqual([
    '"set","a","\\xff"\n'.repeat(2),
    `sending REPLCONF capa eof\nsending REPLCONF rdb-filter-only \nSYNC with master, discarding ${told}. Logging commands from master.\nError: Server closed the connection\n`,
  ])
})

describe('--eval', () => {
  it.each([
    ['', '0'],
    [' a b', '2|a|b'],
    [' a , x , y', '1|a|x|,|y'],
  ])('with "%s" counts the keys before the first comma', async (words, sent) => {
    expect(await tool(oneServer(), `--eval ${saved('s.lua', '\ufeffreturn "é"')}${words}`)).toEqual({
      code: 0,
      out: `issued EVAL|return "\xc3\xa9"|${sent}\n`,
      problems: '',
    })
  })

  it('fails without its file', async () => {
    expect(await tool(oneServer(), `--eval ${at('no')}`)).toEqual({
      code: 1,
      out: '',
      problems: `Can't open file '${at('no')}': No such file or directory\n`,
    })
  })

  it.each([
    ['--ldb', 'yes', ' -- dataset changes rolled back'],
    ['--ldb-sync-mode', 'sync', ''],
  ])('with %s debugs where the keys are, and starts again with the changed file', async (option, mode, ending) => {
    const said: Record<string, Said> = {
      EVAL: ['stopped', 'at 1'],
      e: ['2'],
      c: { wire: wireOf(['<endsession>']) + wireOf(7) },
    }
    const nodes = twoPrimaries(([name]) => said[name!])
    const typed = ['e "x" .. 1', '', '"', 'c', 'e "x"', 'restart', 'exit', 'never read']
    const prompts: string[] = []
    const ask = async (prompt: string): Promise<string | undefined> => (
      prompts.push(prompt),
      saved('s.lua', 'second'),
      typed.shift()
    )
    const { out } = await tool(nodes, `${option} --eval ${saved('s.lua', 'first')} a`, { ask })
    expect(out.replaceAll(/Lua debugging session started[^]*?\n\n/g, '>')).toBe(
      `>stopped\nat 1\n2\nInvalid argument(s)\n\n(integer) 7\n\n(Lua debugging session ended${ending})\n\nissued e|x\n\n>stopped\nat 1\n`,
    )
    expect(workOf(nodes)).toEqual([
      `2 SCRIPT DEBUG ${mode}`,
      '2 EVAL first 1 a',
      '2 e "x" .. 1',
      '2 c',
      `2 SCRIPT DEBUG ${mode}`,
      '2 EVAL second 1 a',
    ])
    expect(prompts.slice(3)).toEqual(['lua debugger> ', `${HOST}:2> `, `${HOST}:2> `, 'lua debugger> '])
  })

  it('with --ldb runs nothing where there is no debugger, and shows why a script does not start', async () => {
    const line = `--ldb --eval ${saved('s.lua', 'x')}`
    const nodes = twoPrimaries(([name]) => (name === 'SCRIPT' ? { error: 'NOPERM' } : undefined))
    expect([(await tool(nodes, `${line} , a`)).problems, workOf(nodes)]).toEqual([
      'The script was not run, because the debugger is not available: NOPERM\n',
      ['1 SCRIPT DEBUG yes'],
    ])
    expect(
      (
        await tool(
          oneServer(([name]) => (name === 'EVAL' ? { wire: `${wireOf(['<endsession>'])}-ERR syntax\r\n` } : undefined)),
          line,
        )
      ).out,
    ).toMatch(/can't start:\n\(error\) ERR syntax\n$/)
    const dying: MemoryNodes = oneServer(([name]) => void (name === 'EVAL' && dying.hangUp(1)))
    expect((await tool(dying, line)).problems).toBe('Error: Server closed the connection\n')
  })
})

describe('a tool at the prompt', () => {
  it('works as the user and in the database of the session, and keys stay text', async () => {
    const nodes = twoPrimaries(([name], port) =>
      name === 'SCAN' ? ['0', [`\x1b[2J${port}`]] : name === 'DBSIZE' ? 1 : undefined,
    )
    const opened = await terminalOn(nodes)
    for (const line of ['auth pw', 'select 4', ':set format raw']) await answerTo(opened, line)
    expect(await answerTo(opened, "--scan --pattern 'a b'")).toEqual(['\\x1b[2J1', '\\x1b[2J2'])
    expect(workOf(nodes).filter((line) => line.startsWith('2'))).toEqual([
      '2 AUTH pw',
      '2 SELECT 4',
      '2 INFO server',
      '2 DBSIZE',
      '2 SCAN 0 MATCH a b COUNT 1000',
    ])
  })

  it('is shown as running until it is stopped, and its last result stays', async () => {
    const activities: string[] = []
    const opened = await terminalOn(oneServer(), { onState: ({ activity }) => activities.push(activity) })
    await opened.type('--latency\r', /samples\)$/)
    expect(await opened.type('\x03')).toMatch(/--latency\n\^C\nmin: .*samples\)\n\S+> ?$/)
    expect(activities).toEqual(['idle', 'tool', 'idle'])
  })

  it('takes files of its own kind only, and overwrites none', async () => {
    const opened = await terminalOn(twoPrimaries(snapshots))
    const answer = async (line: string): Promise<string> => (await answerTo(opened, line)).join('')
    expect(await answer(`--pipe < ${saved('my keys.TXT', 'set a 1')}`)).toMatch(/errors: 0, replies: 1$/)
    expect(await answer(`--eval ${saved('s.lua', 'x')} a , b`)).toBe('OK')
    saved('d-shard2.rdb', 'earlier')
    expect(await answer(`--rdb ${at('d.rdb')}`)).toBe(`'${at('d-shard2.rdb')}' is there already. Choose another name.`)
    for (const [option, ending] of [
      ['--pipe', '.txt or .resp'],
      ['--eval', '.lua'],
      ['--rdb', '.rdb'],
      ['--functions-rdb', '.rdb'],
    ])
      expect(await answer(`${option} ${at('other')}`)).toContain(`Name a file that ends in ${ending}`)
    expect(await answer('--scan | wc')).toBe("--scan has no use for '|'. --help lists the options.")
    expect(await answer('--lru-test 5')).toBe('Run this in a shell: slotscope cli --lru-test')
    expect(await answer('--this-node')).toMatch(/^Say what to do/)
    expect(await answer('--help')).toMatch(/ {2}--scan +List all keys\./)
  })

  it('writes nothing over a read-only connection', async () => {
    const nodes = twoPrimaries()
    const opened = await terminalOn(nodes, {
      client: new ClusterClient({
        seed: nodeAt(1),
        path: nodes.path({ guard: new ReadOnlyGuard(true) }),
        mode: 'follow',
      }),
    })
    for (const line of [
      `--pipe ${saved('k.txt', 'set a 1')}`,
      `--rdb ${at('d.rdb')}`,
      '--replica',
      `--eval ${saved('s.lua', 'x')}`,
      `--ldb --eval ${at('s.lua')}`,
    ])
      expect((await answerTo(opened, line)).join('')).toMatch(/read-only/)
    expect(workOf(nodes).filter((line) => !line.includes('INFO'))).toEqual([])
  })
})

describe('the files of redis-cli', () => {
  it.each(['.redisclirc', '.valkeyclirc'])('%s sets preferences, and sends nothing', async (name) => {
    expect(readPreferences({ HOME: folder })).toEqual([])
    saved(
      name,
      Buffer.from(
        '\ufeff# mine\r\n :SET nohints \r\n\r\n:set format csv\n:set target all\nauth secret\n:set colour',
        'utf16le',
      ),
    )
    const preferences = readPreferences({ HOME: folder })
    expect(preferences.slice(0, 2)).toEqual([
      { kind: 'hints', shown: false },
      { kind: 'mode', mode: 'csv' },
    ])
    expect((await terminalOn(oneServer(), { preferences })).screen.text.trim()).toBe(
      `${name}: unknown redis-cli internal command 'auth'\n${name}: unknown redis-cli preference 'colour'\n${HOST}:1(all)>`,
    )
  })

  it.each(['REDISCLI', 'VALKEYCLI'])('are where %s_RCFILE and _HISTFILE say', (prefix) => {
    expect(readPreferences({ [`${prefix}_RCFILE`]: saved('rc', Buffer.of(0xe9, 10)) })).toEqual([
      { kind: 'say', text: expect.stringMatching(/^rc: This file is not in UTF-8/) },
    ])
    expect([
      historyPath({ [`${prefix}_HISTFILE`]: '/x' }),
      historyPath({ [`${prefix}_HISTFILE`]: '/x', SLOTSCOPE_HISTFILE: '/y' }),
    ]).toEqual(['/x', '/y'])
  })
})
