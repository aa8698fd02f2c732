import { describe, expect, it } from 'vitest'
import type { TerminalState } from '../../../src-main/terminal/terminal-state.ts'
import type { TribRunner } from '../../../src-main/terminal/trib-dialog.ts'
import { memoryCluster } from '../client/memory-cluster.ts'
import { type MemoryNodes, OK } from '../client/memory-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { answerTo, terminalOn } from './memory-terminal.ts'

const AT = '224.0.0.7'
const progress = { slotsDone: 1, slotCount: 2, keysDone: 0, keyCount: 0, keysPerSecond: 7, leftMs: undefined }

describe('trib in a terminal', () => {
  it('is given the node of the prompt, and may print, ask and show how far it is', async () => {
    const states: TerminalState[] = []
    const given: (readonly string[])[] = []
    const trib: TribRunner = async (args, dialog) => {
      given.push(args)
      dialog.progress(progress)
      dialog.print(`you said ${await dialog.ask('How many? ')}`)
    }
    const opened = await terminalOn(memoryCluster(), { trib, onState: (state) => states.push(state) })
    await opened.type('trib check\r', /How many\?$/)
    expect(await opened.type('12\r')).toContain(`How many? 12\nyou said 12\n${AT}:1>`)
    expect(given).toEqual([['check', `${AT}:1`]])
    expect(states.map(({ activity, progress: known }) => [activity, known?.slotsDone])).toEqual([
      ['idle', undefined],
      ['trib', undefined],
      ['trib', 1],
      ['question', 1],
      ['trib', 1],
      ['idle', undefined],
    ])
    expect(opened.history.entries()).toEqual(['trib check'])
  })

  it('is asked to stop by Ctrl-C, and answers no more questions then', async () => {
    const trib: TribRunner = async (_, dialog) => {
      await new Promise((resolve) => dialog.signal.addEventListener('abort', resolve))
      dialog.print(`answered: ${await dialog.ask('More? ')}`)
    }
    const opened = await terminalOn(memoryCluster(), { trib })
    opened.session.input('trib reshard\r')
    await until('it runs', () => opened.screen.text.endsWith('trib reshard'))
    expect(await opened.type('\x03')).toMatch(/\^C\nStopping at the next safe point…\nanswered: undefined\n/)
  })

  it('says where else it runs if it cannot run here', async () => {
    expect(await answerTo(await terminalOn(memoryCluster()), 'trib check')).toEqual([
      'trib is not available here; use slotscope trib.',
    ])
  })

  it('that fails by a fault of ours ends the session, visibly', async () => {
    const opened = await terminalOn(memoryCluster(), { trib: () => Promise.reject(new Error('a fault')) })
    opened.session.input('trib check\r')
    await until('it is closed', opened.closed)
    expect(opened.screen.text).toContain('slotscope: internal error: Error: a fault')
  })
})

describe('messages in a terminal', () => {
  const subscribable = (): MemoryNodes =>
    memoryCluster(([name, channel]) =>
      /^subscribe$/i.test(name!)
        ? ['subscribe', channel!, 1]
        : /^unsubscribe$/i.test(name!)
          ? ['unsubscribe', channel!, 0]
          : name === 'reset'
            ? { status: 'RESET' }
            : undefined,
    )

  it('come in until Ctrl-C, above whatever is typed meanwhile', async () => {
    const nodes = subscribable()
    const opened = await terminalOn(nodes)
    opened.session.input('subscribe news\r')
    await until('it is subscribed', () => opened.screen.text.includes('(integer) 1'))
    expect(opened.screen.text).toContain(
      'Reading messages... (press Ctrl-C to quit or any key to type command)\n1) "subscribe"',
    )
    await opened.type('pi', /\(subscribed mode\)> pi/)
    nodes.tell(1, ['message', 'news', 'one\x1b[2J'])
    await until('the message is above the prompt', () =>
      /"one\\x1b\[2J"\n.*\(subscribed mode\)> pi/.test(opened.screen.text),
    )
    opened.session.input('ng\r')
    await until('its answer comes among the messages', () => opened.screen.text.endsWith('> ping\n"1"'))
    await opened.type('\x03', /:1>$/)
    expect(await answerTo(opened, 'ping')).toEqual(['"1"'])
  })

  it.each(['unsubscribe news', 'reset'])('end with %s', async (line) => {
    const opened = await terminalOn(subscribable())
    opened.session.input('subscribe news\r')
    await until('it is subscribed', () => opened.screen.text.includes('(integer) 1'))
    await opened.type(`${line}\r`, /:1>$/)
    expect(await answerTo(opened, 'ping')).toEqual(['"1"'])
  })

  it('stop where something else stops them', async () => {
    const opened = await terminalOn(subscribable())
    opened.session.input('subscribe news\r')
    await until('it is subscribed', () => opened.screen.text.includes('(integer) 1'))
    await opened.type('half', /> half/)
    opened.session.stop()
    await until('the prompt is back', () => opened.screen.text.endsWith(`${AT}:1>`))
  })

  it('are lost with the connection, and that is said', async () => {
    const nodes = subscribable()
    const opened = await terminalOn(nodes)
    opened.session.input('monitor\r')
    await until('it watches', () => nodes.heard.includes('1 monitor'))
    await nodes.hangUp(1)
    await until('it says so', () => opened.screen.text.endsWith('Error: Server closed the connection\nnot connected>'))
  })

  it('come in from the node that a redirect names', async () => {
    const nodes = memoryCluster(([name], port) =>
      name === 'ssubscribe'
        ? port === 1
          ? { error: `MOVED 5 ${AT}:2` }
          : ['ssubscribe', 'c', 1]
        : name === 'AUTH'
          ? OK
          : undefined,
    )
    const opened = await terminalOn(nodes)
    opened.session.input('ssubscribe c\r')
    await until(
      'it is subscribed there',
      () =>
        opened.screen.text.includes(`-> Redirected to slot [5] located at ${AT}:2`) &&
        opened.screen.text.endsWith('(integer) 1'),
    )
  })
})
