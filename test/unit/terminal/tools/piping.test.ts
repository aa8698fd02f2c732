import { PassThrough, Readable } from 'node:stream'
import { describe, expect, it, vi } from 'vitest'
import type { CliParts } from '../../../../src-main/cli/cli-parts.ts'
import { runPiped } from '../../../../src-main/cli/cli-piped.ts'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { ClusterClient } from '../../../../src-main/client/router/cluster-client.ts'
import { ClusterLink } from '../../../../src-main/terminal/cluster-link.ts'
import { Conversation } from '../../../../src-main/terminal/conversation.ts'
import { LineRunner } from '../../../../src-main/terminal/line-runner.ts'
import { STANDARD_FORMAT } from '../../../../src-main/client/replies/reply-format.ts'
import { type Answer, type MemoryNodes, nodeAt } from '../../client/memory-nodes.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { HOST, moved, oneServer, type Ran, tool, twoPrimaries, workOf } from './two-primaries.ts'

const SENT = 'All data transferred. Waiting for the last reply...\n'
const DONE = `${SENT}Last reply received from server.\n`
const pipe = (nodes: MemoryNodes, ...chunks: (string | Buffer)[]): Promise<Ran> => tool(nodes, '--pipe', { chunks })
const failing: Answer = (command) =>
  command.includes('bad') ? { error: 'WRONGTYPE' } : command[0] === 'ECHO' ? command[1] : undefined

describe('--pipe into a cluster', () => {
  it.each([
    ['lines', ['set b 1\r\nse', 't a é']],
    ['RESP', [requestBytes(['set', 'b', '1']), '*3\r\n$3\r\nset\r\n$1\r\na\r\n$2\r\né\r\n']],
    ['a byte-order mark', ['\ufeffset b 1\n\nset a é\n']],
    ['UTF-16', [Buffer.from('\ufeffset b 1\r\nset a é\r\n', 'utf16le')]],
  ])('sends each command to its node: %s', async (_, chunks) => {
    const nodes = twoPrimaries()
    expect(await pipe(nodes, ...chunks)).toEqual({ code: 0, out: `${DONE}errors: 0, replies: 2\n`, problems: '' })
    expect(workOf(nodes)).toEqual(['1 set b 1', '2 set a \xc3\xa9'])
  })

  it('names each command that failed, also in a transaction, without its password', async () => {
    const nodes = twoPrimaries(failing)
    const { code, out, problems } = await pipe(
      nodes,
      'set a 1\nset a bad\nmulti\nping\nset a bad\nexec\nmulti\nset b 1\ndiscard\nauth bad\n',
    )
    expect([code, out]).toEqual([1, `${DONE}errors: 3, replies: 10\n`])
    expect(problems).toMatch(
      /^WRONGTYPE \(command 2: set a bad\)\nWRONGTYPE \(command 5: set a bad\)\nWRONGTYPE \(command 10: auth (?!bad).*\)\n$/i,
    )
    expect(
      workOf(nodes)
        .filter((line) => line.startsWith('2'))
        .join(),
    ).toBe('2 MULTI,2 set a 1,2 set a bad,2 EXEC,2 multi,2 ping,2 set a bad,2 exec')
  })

  it('gives every primary what later commands depend on, and flushes only the named one', async () => {
    const nodes = twoPrimaries(([name], port) => (name === 'script' && port === 2 ? { error: 'OOM' } : undefined))
    const { problems } = await pipe(
      nodes,
      'set a 1\nscript load x\nselect 3\nauth me pw\nspublish a hi\nblpop a 1\nquit\nflushall\nflushdb\n',
    )
    expect(workOf(nodes).join()).toBe(
      '2 set a 1,1 script load x,2 script load x,1 select 3,1 auth me pw,2 AUTH me pw,2 SELECT 3,2 INFO server,2 spublish a hi,2 blpop a 1,1 quit,1 AUTH me pw,1 SELECT 3,1 INFO server,1 flushall,1 flushdb',
    )
    expect(problems).toMatch(
      new RegExp(`^OOM \\(command 2: .*\nWarning: FLUSHALL went to ${HOST}:1 only.\nWarning: FLUSHDB .*\n$`),
    )
  })

  it.each([
    ['subscribe x\nset a 2\n', "SUBSCRIBE can't be piped into a cluster.", 1],
    ['multi\nselect 1\nexec\n', "SELECT can't be piped into a cluster in a transaction.", 1],
    ['multi\nset a 2\n', 'The input ends in the middle of a transaction.', 1],
    ['*3\r\n$3\r\nset\r\n$1\r\na\r\n$2\r\n22', 'The input ends in the middle of a command.', 1],
    ['set a "2\n', 'The input is neither RESP nor commands in lines: .*unbalanced.*', 1],
    ['select bad\nset a 2\n', 'WRONGTYPE.*\nThe commands after it would write to the wrong database.', 2],
  ])('stops at %j, and says how far it got', async (rest, cause, count) => {
    const nodes = twoPrimaries(failing)
    expect(await pipe(nodes, `set a 1\n${rest}`)).toMatchObject({
      code: 1,
      problems: expect.stringMatching(`^${cause}\nNothing after command ${count} was sent.\n$`),
    })
    expect(workOf(nodes).filter((line) => line.includes('set'))).toEqual(['2 set a 1'])
  })

  it('tells what may have run when a connection is lost, and sends nothing more', async () => {
    const nodes: MemoryNodes = twoPrimaries(
      ([name], port) => void ((name === 'blpop' || name === 'ping') && nodes.hangUp(port)),
    )
    const lost = 'Error: Server closed the connection'
    expect((await pipe(nodes, 'blpop a 1\nset a 2\nset b 1\n', 'set b 2\n')).problems.toLowerCase()).toBe(
      `${lost}; it may have run (command 1: blpop a 1)\n${lost}; not sent (command 2: set a 2)\nA part of the cluster is out of reach.\nNothing after command 3 was sent.\n`.toLowerCase(),
    )
    expect((await pipe(nodes, 'ping\n')).problems).toMatch(
      /may have run \(command 1: ping\)\nError: .*\nNothing after command 1 /i,
    )
  })

  it('waits for a node as long as --pipe-timeout says', async () => {
    useStillTime()
    const nodes = twoPrimaries()
    nodes.down.add(2)
    expect([(await tool(nodes, '--pipe --pipe-timeout 2', { chunks: ['set a 1\n'] })).code, performance.now()]).toEqual(
      [1, 2000],
    )
  })

  it('stops between two batches at Ctrl-C', async () => {
    const stop = new AbortController()
    const nodes = twoPrimaries(([name]) => void (name === 'set' && stop.abort()))
    expect(await tool(nodes, '--pipe', { chunks: ['set a 1\n', 'set a 2\n'], signal: stop.signal })).toEqual({
      code: 1,
      out: 'errors: 1, replies: 1\n',
      problems: 'Stopped.\nNothing after command 1 was sent.\n',
    })
  })

  it('refuses lines that end in CR alone', async () => {
    const nodes = twoPrimaries()
    expect([(await pipe(nodes, 'set a 1\rset b 2\r')).problems, workOf(nodes)]).toEqual([
      expect.stringMatching(/^The lines of the input end in CR alone/),
      [],
    ])
    expect((await pipe(nodes, 'set a 1\r', '\n', 'set a "\r"')).code).toBe(0)
  })

  it('needs the command table', async () => {
    expect(
      (
        await pipe(
          twoPrimaries(([name]) => (name === 'COMMAND' ? { error: 'NOPERM' } : undefined)),
          'set a 1\n',
        )
      ).problems,
    ).toMatch(/^--pipe finds the keys of commands with COMMAND/)
  })
})

describe('--pipe into one server', () => {
  const input = [requestBytes(['ECHO', 'x']), requestBytes(['set', 'a', 'bad'])]

  it('counts replies and prints errors', async () => {
    expect(await pipe(oneServer(failing), ...input)).toEqual({
      code: 1,
      out: `${DONE}errors: 1, replies: 2\n`,
      problems: 'WRONGTYPE\n',
    })
  })

  it('gives up when replies stop, or are no replies', async () => {
    useStillTime({ stopsTimeouts: true })
    const ran = pipe(oneServer(), ...input)
    while (vi.getTimerCount() === 0) await new Promise(setImmediate)
    await vi.runAllTimersAsync()
    expect([await ran, performance.now()]).toEqual([
      { code: 1, out: `${SENT}errors: 1, replies: 3\n`, problems: 'No replies for 30 seconds: exiting.\n' },
      30_000,
    ])
    const nodes: MemoryNodes = oneServer(([name]) =>
      name === 'INFO' || name === 'HELLO' ? undefined : void nodes.hangUp(1),
    )
    expect((await pipe(nodes, ...input)).problems).toBe('Error reading replies from server\n')
    expect(
      (
        await pipe(
          oneServer(() => ({ wire: 'HTTP\r\n' })),
          ...input,
        )
      ).problems,
    ).toMatch(/^Error: Protocol error/)
  })
})

describe('lines on standard input', () => {
  const routing: Answer = ([name, key, value], port) => {
    if (!['set', 'get', 'blpop'].includes(name!)) return name === 'ping' ? `pong of ${port}` : undefined
    if (name === 'set' && value === undefined) return { error: 'ERR wrong number of arguments' }
    return port !== (key === 'a' ? 2 : 1)
      ? moved(key!, 3 - port)
      : value === 'bad'
        ? { error: 'WRONGTYPE' }
        : `${name} ${key} ${value}`
  }

  /** Empty lines make the input long enough to be worth pipelining. */
  async function piped(
    nodes: MemoryNodes,
    lines: string,
    pipelines = true,
  ): Promise<{ code: number; text: string; prints: number }> {
    const printed: string[] = []
    const print = (text: string): void => void printed.push(text)
    const screen = { reply: print, problem: print, notice: print }
    const link = new ClusterLink({ client: new ClusterClient({ seed: nodeAt(1), path: nodes.path(), mode: 'follow' }) })
    const conversation = new Conversation({
      link,
      screen,
      format: { ...STANDARD_FORMAT, mode: 'raw' },
      interactive: true,
      cluster: true,
      explain: false,
    })
    const io = {
      stdin: Readable.from([Buffer.from(lines.replaceAll('; ', '\n') + '\n'.repeat(64))]),
      stdout: new PassThrough(),
    }
    const code = await runPiped({
      options: { pipelines },
      io,
      link,
      screen,
      conversation,
      runner: new LineRunner({ conversation, link, screen, reader: {} }),
    } as unknown as CliParts)
    link.close()
    return { code, text: printed.join(''), prints: printed.length }
  }

  it('print what they print one by one, but go straight to their nodes', async () => {
    const lines =
      'ping; set a 1; get a; set b bad; get a; ping; get b; get c; set a; ping; 2 get b; multi; get b; get b; exec; mget a b; --scan; get b; get a; quit; get b'
    const nodes = twoPrimaries(routing)
    expect(await piped(nodes, lines)).toMatchObject({
      code: 0,
      text: (await piped(twoPrimaries(routing), lines, false)).text,
    })
    expect(nodes.heard.filter((line) => /^(1 \w+ a( 1)?$|2 \w+ [bc])/.test(line))).toEqual([])
    expect(nodes.heard).toContain('1 --scan')
  })

  it.each([
    ['ping', true],
    ['auth pw', true],
    ['watch b', false],
    ['client setname x', false],
    [`connect ${HOST} 1`, false],
    [':set format table', false],
    [':set target masters', false],
  ])('after %s are sent together: %s', async (line, isTogether) => {
    const nodes = twoPrimaries(routing)
    await piped(nodes, `ping; ${line}; ping; get b; get b`)
    expect(nodes.heard.includes('1 MULTI')).toBe(isTogether)
  })

  it('for one server are a plain pipeline, in batches that grow', async () => {
    const nodes = oneServer(routing)
    expect(await piped(nodes, `ping${'; set b 1'.repeat(64 + 256 + 10)}`)).toEqual({
      code: 0,
      text: `pong of 1\n${'set b 1\n'.repeat(330)}`,
      prints: 4,
    })
    expect(workOf(nodes)).toHaveLength(331)
  })

  it.each([oneServer, twoPrimaries])(
    'are each reported when their connection is lost, and the next ones go on',
    async (servers) => {
      const nodes: MemoryNodes = servers(([name]) => void (name === 'set' && nodes.hangUp(1)))
      const { code, text } = await piped(nodes, 'ping; set b 1; get c; ping')
      expect([code, text.toLowerCase()]).toEqual([
        1,
        'ok\nerror: server closed the connection (may have run: set b 1)\nerror: server closed the connection (may have run: get c)\nok\n',
      ])
    },
  )
})
