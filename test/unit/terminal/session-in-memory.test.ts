import { describe, expect, it } from 'vitest'
import type { Answers } from '../../../src-main/terminal/broadcast/answers.ts'
import type { TerminalState } from '../../../src-main/terminal/terminal-state.ts'
import { clusterNodesText } from '../client/cluster-nodes-sample.ts'
import { memoryCluster } from '../client/memory-cluster.ts'
import { OK, type Said } from '../client/memory-nodes.ts'
import { addressOf } from '../topology/watched-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { answerTo, terminalOn } from './memory-terminal.ts'
import type { OpenTerminal } from './open-terminal.ts'

const AT = '224.0.0.7'
const lastRow = ({ screen }: OpenTerminal): string => screen.text.split('\n').at(-1)!
const cluster = (special: (words: readonly string[], port: number) => Said | undefined = () => undefined) =>
  memoryCluster(
    (words, port) =>
      special(words, port) ??
      (words.join(' ') === 'CLUSTER NODES'
        ? clusterNodesText(4, port - 1, addressOf)
        : /^(auth|select|multi|discard|flushall)$/i.test(words[0]!)
          ? OK
          : undefined),
  )

describe('a terminal session', () => {
  it('answers, follows redirects with its prompt, and says so', async () => {
    const opened = await terminalOn(cluster())
    expect(await answerTo(opened, 'get b')).toEqual(['"1"'])
    expect(await answerTo(opened, 'get key:test:2')).toEqual([`-> Redirected to slot [9252] located at ${AT}:2`, '"2"'])
    expect(lastRow(opened)).toBe(`${AT}:2>`)
  })

  it('says more than redis-cli where keys cross slots, and where a redirect is not followed', async () => {
    const opened = await terminalOn(
      cluster(([name, key]) =>
        name === 'mset' ? { error: 'CROSSSLOT Keys' } : key === 'loop' ? { error: `MOVED 5 ${AT}:1` } : undefined,
      ),
    )
    expect((await answerTo(opened, 'mset a 1 b 2')).slice(0, 3)).toEqual([
      '(error) CROSSSLOT Keys',
      'a is in slot 15495',
      'b is in slot 3300',
    ])
    expect(await answerTo(opened, 'mset a 1')).toEqual(['(error) CROSSSLOT Keys'])
    expect((await answerTo(opened, 'get loop')).at(-1)).toBe(
      'Not followed any further: the nodes redirect to each other in a loop.',
    )
  })

  it('shows the database and the transaction in its prompt', async () => {
    const opened = await terminalOn(cluster())
    for (const [line, prompt] of [
      ['select 4', `${AT}:1[4]>`],
      ['multi', `${AT}:1[4](TX)>`],
      ['discard', `${AT}:1[4]>`],
      ['select 0', `${AT}:1>`],
    ]) {
      await opened.type(`${line}\r`)
      expect(lastRow(opened)).toBe(prompt)
    }
  })

  it('begins in the database that was asked for', async () => {
    const nodes = cluster()
    expect(lastRow(await terminalOn(nodes, { db: 3 }))).toBe(`${AT}:1[3]>`)
    const refused = await terminalOn(
      cluster(([name]) => (name === 'SELECT' ? { error: 'ERR no' } : undefined)),
      { db: 3 },
    )
    expect(refused.screen.text).toBe(`SELECT 3 failed: ERR no\n${AT}:1>`)
  })

  it('remembers lines, and none with a password', async () => {
    const kept: string[] = []
    const opened = await terminalOn(cluster(), { onHistory: (line) => kept.push(line) })
    for (const line of ['get b', 'auth secret', 'get b', '', 'ping']) await opened.type(`${line}\r`)
    expect([kept, opened.history.entries()]).toEqual([
      ['get b', 'ping'],
      ['get b', 'ping'],
    ])
    await opened.type('\x1b[A\x1b[A', /> get b$/)
  })

  it('repeats a command as often as it is told', async () => {
    const nodes = cluster()
    expect(await answerTo(await terminalOn(nodes), '3 ping')).toEqual(['"1"', '"1"', '"1"'])
  })

  it('obeys the words of its own prompt', async () => {
    const states: TerminalState[] = []
    const opened = await terminalOn(cluster(), { onState: (state) => states.push(state) })
    await answerTo(opened, ':set format json')
    expect(await answerTo(opened, 'mget b b')).toEqual(['"1"'])
    await opened.type('getx', />/)
    await opened.type('\x15', /> *$/)
    await answerTo(opened, ':set target masters')
    expect(lastRow(opened)).toBe(`${AT}:1(masters)>`)
    expect(states.at(-1)).toEqual({
      activity: 'idle',
      address: { host: AT, port: 1 },
      db: 0,
      isConnected: true,
      isElsewhere: false,
      mode: 'json',
      target: 'masters',
      progress: undefined,
    })
    opened.session.prefer({ kind: 'target', target: 'node' })
    opened.session.prefer({ kind: 'mode', mode: 'standard' })
    expect([lastRow(opened), states.at(-1)]).toEqual([
      `${AT}:1>`,
      expect.objectContaining({ target: 'node', mode: 'standard' }),
    ])
    expect(await answerTo(opened, ':set nonsense')).toEqual(["unknown redis-cli preference 'nonsense'"])
    await opened.type('clear\r')
    expect(opened.screen.text).toBe(`${AT}:1>`)
  })

  it('hints at what is still to be typed, unless told not to', async () => {
    const opened = await terminalOn(cluster())
    await opened.type('get', /> get key$/)
    await opened.type('\x15:set nohints\r')
    await opened.type('get', /> get$/)
  })

  it.each(['help @slots', 'help trib che'])('explains its own words, which Tab offers: %s', async (typed) => {
    const opened = await terminalOn(cluster())
    await opened.type(`${typed}\t`, /> help (@slotscope|trib check)$/)
    expect(await opened.type('\r')).toContain('trib check [options] [host:port]\n  summary: ')
  })

  it('goes to another node, and says when it is gone', async () => {
    const nodes = cluster()
    const opened = await terminalOn(nodes)
    await answerTo(opened, `connect ${AT} 3`)
    expect(lastRow(opened)).toBe(`${AT}:3>`)
    await nodes.hangUp(3)
    await until('the prompt says so', () => lastRow(opened) === 'not connected>')
    nodes.down.add(3)
    expect(await answerTo(opened, 'ping')).toEqual([`Could not connect to Redis at ${AT}:3: Connection refused`])
    nodes.down.clear()
    expect(await answerTo(opened, 'ping')).toEqual(['"3"'])
  })

  it('stays where it was after a redirect to a node that cannot be used', async () => {
    const nodes = cluster()
    nodes.down.add(2)
    const opened = await terminalOn(nodes)
    const said = await answerTo(opened, 'get key:test:2')
    expect(said.join('')).toContain(
      `Could not connect to Redis at ${AT}:2: Connection refusedThe cluster redirects its clients to ${AT}:2, which cannot be used from here.`,
    )
    expect(await answerTo(opened, 'ping')).toEqual(['"1"'])
  })

  it('gives up a command that hangs at Ctrl-C, and goes on with a new connection', async () => {
    const nodes = cluster(([name]) => (name === 'blpop' ? { wire: '' } : undefined))
    const opened = await terminalOn(nodes)
    opened.session.input('blpop k 0\rping\r')
    await until('it waits', () => nodes.heard.includes('1 blpop k 0'))
    await opened.type('\x03')
    expect(opened.screen.text.split('\n').slice(-2)).toEqual(['^C', `${AT}:1>`])
    expect(await answerTo(opened, 'ping')).toEqual(['"1"'])
    expect(nodes.heard.filter((line) => line === '1 ping')).toHaveLength(1)
  })

  it('drops what was typed ahead at Escape', async () => {
    const nodes = cluster()
    const opened = await terminalOn(nodes)
    opened.session.input('get b\rping\r\x1b\x1b[Cget b\r')
    await until('both are answered', () => opened.screen.text.split('"1"').length === 3)
    expect(nodes.heard).not.toContain('1 ping')
  })

  it('runs none of too many lines that were typed ahead, and says so', async () => {
    const nodes = cluster()
    const opened = await terminalOn(nodes)
    opened.session.input(`get b\r${'ping\r'.repeat(3000)}`)
    await until('it says so', () => opened.screen.text.includes('none of it was run'), 5000)
    expect(nodes.heard).not.toContain('1 ping')
  })

  it('runs what was typed ahead, and pasted lines once they are confirmed', async () => {
    const opened = await terminalOn(cluster())
    await opened.type('get b\rping\rget b\r', /1>$/)
    await until('all three are answered', () => opened.screen.text.split('"1"').length === 4)
    await opened.type('\x1b[200~ping\nget b\n\x1b[201~', /\(y\/N\)/)
    await opened.type('y\r')
    await until('both are answered', () => opened.screen.text.endsWith(`> ping\n"1"\n${AT}:1> get b\n"1"\n${AT}:1>`))
  })

  it.each(['quit\r', 'exit\r', '\x04'])('ends at %j', async (keys) => {
    const nodes = cluster()
    const opened = await terminalOn(nodes)
    opened.session.input(keys)
    await until('it is closed', opened.closed)
    const shown = opened.raw()
    expect(shown.endsWith('\x1b[?2004l')).toBe(true)
    opened.session.input('ping\r')
    await until('the connection is closed', () => nodes.openCount === 0)
    expect(opened.raw()).toBe(shown)
  })

  it('ends at Ctrl-C on an empty line only where that is asked for', async () => {
    const staying = await terminalOn(cluster())
    await staying.type('\x03')
    await staying.type('some\x03', /> *$/)
    expect([staying.closed(), staying.screen.text.includes('some^C')]).toEqual([false, true])
    const leaving = await terminalOn(cluster(), { interruptCloses: true })
    await leaving.type('some\x03', /> *$/)
    expect(leaving.closed()).toBe(false)
    leaving.session.input('\x03')
    expect(leaving.closed()).toBe(true)
  })
})

describe('a command for several nodes', () => {
  it('is answered side by side, and told to whoever shows it otherwise', async () => {
    const all: Answers[] = []
    const opened = await terminalOn(cluster(), { onAnswers: (answers) => all.push(answers) })
    const rows = await answerTo(opened, ':masters dbsize')
    expect(rows).toEqual([`≠ ${AT}:1  primary  1`, `≠ ${AT}:2  primary  2`, '2 nodes: answers differ'])
    expect(all).toMatchObject([
      { command: 'dbsize', target: 'masters', rows: [{ cells: ['1', '2'], differs: true }], cutRowCount: 0 },
    ])
    expect((await answerTo(opened, ':replicas role')).slice(0, 2)).toEqual([
      `≠ ${AT}:3  replica  3`,
      `≠ ${AT}:4  replica  4`,
    ])
  })

  it('is asked about where it may change something', async () => {
    const nodes = cluster(([name, second, third]) =>
      name === 'COMMAND' && second === 'INFO' ? [[third!, 1, [{ status: 'write' }], 0, 0, 0]] : undefined,
    )
    const opened = await terminalOn(nodes)
    for (const [answer, sent] of [
      ['n', 0],
      ['\x03', 0],
      ['y', 2],
    ] as const) {
      await opened.type(':masters flushall\r', /FLUSHALL may change these 2 nodes\. Send it\? \(y\/N\)$/)
      await opened.type(answer === '\x03' ? answer : `${answer}\r`)
      expect(nodes.heard.filter((line) => /^\d flushall$/.test(line))).toHaveLength(sent)
    }
    expect(opened.history.entries()).toEqual([':masters flushall'])
  })

  it.each([
    [':all multi', 'MULTI is for a single connection. Send it to one node only.'],
    [':all', 'Give a command after :all, such as :all DBSIZE'],
  ])('makes no sense everywhere: %s', async (line, refusal) => {
    expect(await answerTo(await terminalOn(cluster()), line)).toEqual([refusal])
  })

  it('waits for the end of a transaction', async () => {
    const opened = await terminalOn(cluster())
    await opened.type('multi\r')
    expect(await answerTo(opened, ':all ping')).toEqual([
      'A transaction is open on this connection; finish it with EXEC or DISCARD first.',
    ])
  })

  it('is told why nobody can be asked', async () => {
    const refusing = await terminalOn(
      cluster(([, second]) =>
        second === 'NODES' ? { error: 'ERR This instance has cluster support disabled' } : undefined,
      ),
    )
    expect(await answerTo(refusing, ':all ping')).toEqual([
      'Cannot list the nodes of the cluster: ERR This instance has cluster support disabled',
    ])
    const lone = await terminalOn(
      cluster(([, second], port) => (second === 'NODES' ? clusterNodesText(1, port - 1, addressOf) : undefined)),
    )
    expect(await answerTo(lone, ':replicas ping')).toEqual(['This cluster has no replicas.'])
  })

  it('is not waited for after Ctrl-C', async () => {
    const nodes = cluster(([name]) => (name === 'hang' ? { wire: '' } : undefined))
    const opened = await terminalOn(nodes)
    opened.session.input(':masters hang\r')
    await until('they are asked', () => nodes.heard.filter((line) => /^\d hang$/.test(line)).length === 2)
    await opened.type('\x03')
    expect(await answerTo(opened, 'ping')).toEqual(['"1"'])
  })
})
