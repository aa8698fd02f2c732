import { describe, expect, it } from 'vitest'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import { ReadOnlyGuard } from '../../../src-main/client/transport/read-only-guard.ts'
import type { TerminalState } from '../../../src-main/terminal/terminal-state.ts'
import { clusterNodesText } from '../client/cluster-nodes-sample.ts'
import { memoryCluster } from '../client/memory-cluster.ts'
import { nodeAt, OK } from '../client/memory-nodes.ts'
import { addressOf } from '../topology/watched-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { answerTo, terminalOn } from './memory-terminal.ts'

const cluster = () =>
  memoryCluster(([name, second], port) =>
    second === 'NODES'
      ? clusterNodesText(4, port - 1, addressOf)
      : name === 'subscribe'
        ? ['subscribe', second!, 1]
        : name === 'hang'
          ? { wire: '' }
          : name === 'flushall' || name === 'multi'
            ? OK
            : undefined,
  )

describe('what a session is doing', () => {
  it('is told while it does it', async () => {
    const states: TerminalState[] = []
    const opened = await terminalOn(cluster(), { onState: (state) => states.push(state) })
    for (const line of [
      'ping',
      ':all ping',
      ':set target replicas',
      'ping',
      'help get',
      `connect ${nodeAt(2).host} 2`,
      ':set target node',
    ])
      await opened.type(`${line}\r`)
    opened.session.input('subscribe news\r')
    await until('it is subscribed', () => opened.screen.text.includes('(integer) 1'))
    await opened.type('\x03')
    expect(states.map(({ activity, target, address }) => `${activity} ${target} ${address.port}`)).toEqual([
      'idle node 1',
      'command node 1',
      'idle node 1',
      'several node 1',
      'idle node 1',
      'idle replicas 1',
      'several replicas 1',
      'idle replicas 1',
      'command replicas 1',
      'idle replicas 1',
      'command replicas 1',
      'idle replicas 2',
      'idle node 2',
      'stream node 2',
      'idle node 2',
    ])
  })

  it('is a question only until it is answered', async () => {
    const activities: string[] = []
    const nodes = memoryCluster(([name, second], port) =>
      second === 'NODES'
        ? clusterNodesText(4, port - 1, addressOf)
        : second === 'INFO'
          ? [['flushall', 1, ['write'], 0, 0, 0]]
          : name === 'flushall'
            ? OK
            : undefined,
    )
    const opened = await terminalOn(nodes, { onState: ({ activity }) => activities.push(activity) })
    await opened.type(':masters flushall\r', /\(y\/N\)$/)
    await opened.type('y\r')
    expect(activities).toEqual(['idle', 'several', 'question', 'several', 'idle'])
  })

  it('goes on when its cluster becomes read-only: the next connection is bound', async () => {
    const nodes = cluster()
    const guard = new ReadOnlyGuard(false)
    const opened = await terminalOn(nodes, {
      client: new ClusterClient({ seed: nodeAt(1), path: nodes.path({ guard }), mode: 'follow' }),
    })
    guard.turn(true)
    await until('there is another connection', () => nodes.dials.length === 2 && nodes.openCount === 1)
    expect((await answerTo(opened, 'set b 1')).join('')).toBe(
      '(error) SET was not sent: this connection is read-only, and it writes (COMMAND says: write).',
    )
    expect(await answerTo(opened, 'get b')).toEqual(['"1"'])
    expect(opened.screen.text).not.toContain('not connected')
  })
})

describe('a question before a command for several nodes', () => {
  it.each([
    ['yes', 2],
    ['Y', 2],
    ['nay', 0],
    ['yesterday', 0],
    ['', 0],
  ])('is answered with %j: it goes to %d nodes', async (answer, count) => {
    const nodes = memoryCluster(([name, second], port) =>
      second === 'NODES'
        ? clusterNodesText(4, port - 1, addressOf)
        : second === 'INFO'
          ? [['flushall', 1, ['write'], 0, 0, 0]]
          : name === 'flushall'
            ? OK
            : undefined,
    )
    const opened = await terminalOn(nodes)
    await opened.type(':masters flushall\r', /\(y\/N\)$/)
    await opened.type(`${answer}\r`)
    expect(nodes.heard.filter((line) => /^\d flushall/.test(line))).toHaveLength(count)
  })
})

describe('keys of a session', () => {
  it('complete, go back, and step through the history', async () => {
    const opened = await terminalOn(cluster())
    for (const line of ['get b', 'ping']) await opened.type(`${line}\r`)
    await opened.type('\x10\x10', /> get b$/)
    await opened.type('\x0e', /> ping \[message\]$/)
    await opened.type('\x15config ge\t', /> CONFIG GET/)
    await opened.type('\x1b[Z', /> config ge$/)
  })

  it('take a new width from the terminal', async () => {
    const opened = await terminalOn(cluster())
    opened.session.resize(30)
    await opened.type('get', /> get key$/)
    opened.session.resize(20)
    opened.session.input(' k'.repeat(3))
    const before = opened.raw().length
    opened.session.input('k')
    expect(opened.raw().slice(before)).toContain('\x1b[1A')
  })

  it('typed over a stream run each pasted line, or end the session', async () => {
    const nodes = cluster()
    const opened = await terminalOn(nodes)
    opened.session.input('subscribe news\r')
    await until('it is subscribed', () => opened.screen.text.includes('(integer) 1'))
    await opened.type('\x1b[200~ping\nget b\n\x1b[201~', /\(y\/N\)/)
    opened.session.input('y\r')
    await until('both are sent', () => nodes.heard.includes('1 ping') && nodes.heard.includes('1 get b'))
    await opened.type('x\x15', /> *$/)
    opened.session.input('\x04')
    await until('it is closed', opened.closed)
  })

  it('stop a command, and nothing where nothing runs', async () => {
    const nodes = cluster()
    const opened = await terminalOn(nodes)
    opened.session.stop()
    expect(opened.screen.text).toBe('224.0.0.7:1>')
    opened.session.input('hang\r')
    await until('it runs', () => nodes.heard.includes('1 hang'))
    opened.session.stop()
    await until('it is stopped', () => opened.screen.text.endsWith('^C\n224.0.0.7:1>'))
  })
})
