import { describe, expect, it } from 'vitest'
import {
  CALL_CHANNEL,
  PAGE_CHANNEL,
  serveIpc,
  TAKEN_CHANNEL,
  type IpcWindow,
} from '../../../src-main/contract/ipc-bridge.ts'
import type { EventSink, Session } from '../../../src-main/contract/session.ts'

type Message = 'own' | 'foreign'

/** The contents of a window, with the messages that a page can send. */
function served() {
  const heard = new Map<string, (message: Message, ...args: unknown[]) => unknown>()
  const opened: { readonly sink: EventSink; isClosed: boolean }[] = []
  const window: IpcWindow<Message> = {
    ipc: {
      on: (channel, listener) => heard.set(channel, listener),
      handle: (channel, listener) => void heard.set(channel, listener as never),
    },
    isDestroyed: () => false,
    send: () => undefined,
  }
  const openSession = (sink: EventSink): Session => {
    const session = { sink, isClosed: false }
    opened.push(session)
    return {
      handle: async (call) => ({ ok: true, value: call }),
      changes: () => [],
      close: () => void (session.isClosed = true),
    }
  }
  serveIpc({ openSession }, window, (message) => message === 'own', undefined)
  return {
    opened,
    say: (channel: string, message: Message = 'own', ...args: unknown[]) => heard.get(channel)?.(message, ...args),
  }
}

describe('the bridge to a window', () => {
  it('gives each document a session of its own', () => {
    const { opened, say } = served()
    say(PAGE_CHANNEL)
    say(PAGE_CHANNEL)
    expect(opened.map(({ isClosed }) => isClosed)).toEqual([true, false])
  })

  it('listens to our own page only', async () => {
    const { opened, say } = served()
    say(PAGE_CHANNEL, 'foreign')
    expect(opened).toEqual([])
    say(PAGE_CHANNEL)
    expect(await say(CALL_CHANNEL, 'foreign', 'app.info', {})).toMatchObject({ ok: false, code: 'REFUSED' })
    expect(await say(CALL_CHANNEL, 'own', 'app.info', {})).toEqual({ ok: true, value: 'app.info' })
  })

  it('knows when the page lags behind', () => {
    const { opened, say } = served()
    say(PAGE_CHANNEL)
    const { sink } = opened[0]!
    for (let i = 0; i < 65; i++) sink.emit('sandbox.changed', { sandboxes: [] })
    expect(sink.isCongested()).toBe(true)
    say(TAKEN_CHANNEL, 'foreign')
    expect(sink.isCongested()).toBe(true)
    say(TAKEN_CHANNEL)
    expect(sink.isCongested()).toBe(false)
  })
})
