import { describe, expect, it } from 'vitest'
import { bytesFromText } from '../../../src-main/shared/text.ts'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import type { CommandTrace } from '../../../src-main/client/router/hop-trace.ts'
import { ClusterLink } from '../../../src-main/terminal/cluster-link.ts'
import { Conversation, isStreamCommand, type ConversationOptions } from '../../../src-main/terminal/conversation.ts'
import { STANDARD_FORMAT } from '../../../src-main/client/replies/reply-format.ts'
import { memoryCluster } from '../client/memory-cluster.ts'
import { nodeAt, OK, type MemoryNodes } from '../client/memory-nodes.ts'
import { withoutWaiting } from '../client/no-waiting.ts'
import { until } from '../../tools/support/until.ts'

const pauses = withoutWaiting()

const AT = '224.0.0.7'

/** As `slotscope cli COMMAND` speaks: nobody types, and errors are for scripts. */
async function script(
  nodes: MemoryNodes,
  options: Partial<ConversationOptions> = {},
): Promise<{ conversation: Conversation; link: ClusterLink; out: string[]; traces: CommandTrace[] }> {
  const out: string[] = []
  const traces: CommandTrace[] = []
  const link = new ClusterLink({
    client: new ClusterClient({
      seed: nodeAt(1),
      path: nodes.path(),
      mode: options.cluster === false ? 'direct' : 'follow',
    }),
    onTrace: (trace) => traces.push(trace),
  })
  const screen = {
    reply: (bytes: string) => void out.push(bytes),
    problem: (bytes: string) => void out.push(`! ${bytes}`),
    notice: (text: string) => void out.push(`* ${text}`),
  }
  const conversation = new Conversation({
    link,
    screen,
    format: STANDARD_FORMAT,
    interactive: false,
    cluster: true,
    explain: false,
    ...options,
  })
  await conversation.connect()
  return { conversation, link, out, traces }
}

describe('a conversation without a person', () => {
  it('follows redirects without a word, and gives the reply', async () => {
    const { conversation, out, traces } = await script(memoryCluster())
    expect(await conversation.issue(['get', 'key:test:2'])).toBe(true)
    expect([out, traces.map(({ hops }) => hops.length), conversation.prompt]).toEqual([['"2"\n'], [2], `${AT}:2> `])
  })

  it('shows an error as a reply, or as a problem that ends it where that is asked for', async () => {
    const failing = (): MemoryNodes => memoryCluster(([name]) => (name === 'bad' ? { error: 'ERR no' } : undefined))
    const lenient = await script(failing())
    expect([
      await lenient.conversation.issue(['bad']),
      lenient.out,
      lenient.conversation.lastReplyFailed,
      lenient.conversation.lastError,
    ]).toEqual([true, ['(error) ERR no\n'], true, 'ERR no'])
    expect([
      await lenient.conversation.issue(['ping']),
      lenient.conversation.lastReplyFailed,
      lenient.conversation.lastError,
    ]).toEqual([true, false, ''])
    const strict = await script(failing(), { failOnError: true })
    expect([await strict.conversation.issue(['bad'], 3), strict.out]).toEqual([false, ['! ERR no\n']])
  })

  it('takes no redirect that was not followed for a value', async () => {
    const round = await script(memoryCluster(([name]) => (name === 'get' ? { error: `MOVED 5 ${AT}:1` } : undefined)))
    expect([await round.conversation.issue(['get', 'a']), round.out, round.conversation.hasLostTheWay]).toEqual([
      false,
      [`! Error: MOVED 5 ${AT}:1. Not followed any further: the nodes redirect to each other in a loop.\n`],
      true,
    ])
    const direct = await script(memoryCluster(), { cluster: false })
    expect([await direct.conversation.issue(['get', 'a']), direct.out, direct.conversation.hasLostTheWay]).toEqual([
      true,
      [`(error) MOVED 15495 ${AT}:3\n`],
      false,
    ])
  })

  it('repeats, with pauses, and for ever until it is stopped', async () => {
    const { conversation, out } = await script(memoryCluster())
    await conversation.issue(['ping'], 3, 250)
    expect([out.splice(0), pauses]).toEqual([
      ['"1"\n', '"1"\n', '"1"\n'],
      [250, 250, 250],
    ])
    let count = 0
    const stopping = await script(
      memoryCluster(([name]) =>
        name === 'ping' && ++count === 5 ? (stopping.conversation.abort(), 'last') : undefined,
      ),
    )
    await stopping.conversation.issue(['ping'], -1)
    expect(count).toBe(5)
  })

  it('explains commands without a server, too', async () => {
    const nodes = memoryCluster()
    nodes.down.add(1)
    const { conversation, out } = await script(nodes)
    expect([await conversation.issue(['help', 'get']), await conversation.issue(['ping'])]).toEqual([true, false])
    expect(out).toEqual([
      `! Could not connect to Redis at ${AT}:1: Connection refused\n`,
      expect.stringMatching(/^\* \n {2}\x1b\[1mGET/),
      `! Could not connect to Redis at ${AT}:1: Connection refused\n`,
    ])
    expect(conversation.prompt).toBe('not connected> ')
  })

  it('adds nothing of its own to a transaction, not even to explain a command', async () => {
    const nodes = memoryCluster(([name]) => (name === 'multi' ? OK : undefined))
    const { conversation, out } = await script(nodes)
    for (const line of ['multi', 'help get', 'exec']) await conversation.issue(line.split(' '))
    expect([nodes.heard.slice(nodes.heard.indexOf('1 multi')), out[1]]).toEqual([
      ['1 multi', '1 exec'],
      expect.stringMatching(/GET.*key/),
    ])
  })

  it('ends well when the server obeys SHUTDOWN', async () => {
    const nodes = memoryCluster(([name]) =>
      /shutdown|ping/.test(name!) ? (void nodes.hangUp(1), { wire: '' }) : undefined,
    )
    const { conversation, out } = await script(nodes)
    expect([await conversation.issue(['shutdown']), out]).toEqual([true, []])
    expect([await conversation.issue(['ping']), out]).toEqual([false, ['! Error: Server closed the connection\n']])
  })

  it('shows texts as they are, tables where they are wanted, and pushes', async () => {
    const nodes = memoryCluster(([name]) => (name === 'info' ? 'a:1\r\nb:2\r\n' : undefined))
    const { conversation, out } = await script(nodes, { showPushes: true, columns: () => 80 })
    await conversation.issue(['info'])
    conversation.state.prefer({ kind: 'mode', mode: 'table' })
    await conversation.issue(['info'])
    nodes.tell(1, { wire: '>2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nk\r\n' })
    await new Promise(setImmediate)
    conversation.state.prefer({ kind: 'mode', mode: 'json' })
    nodes.tell(1, { wire: '>1\r\n+x\r\n' })
    await new Promise(setImmediate)
    expect(out).toEqual([
      'a:1\r\nb:2\r\n',
      bytesFromText('field │ value\n──────┼──────\na     │     1\nb     │     2\n'),
      "-> invalidate: 'k'\n",
      '["x"]\n',
    ])
  })

  it('reads messages without a word in raw form', async () => {
    const nodes = memoryCluster(([name, channel]) => (name === 'subscribe' ? ['subscribe', channel!, 1] : undefined))
    const { conversation, link, out } = await script(nodes, { format: { ...STANDARD_FORMAT, mode: 'raw' } })
    const reading = conversation.issue(['subscribe', 'news'])
    await until('it is subscribed', () => out.length > 0)
    expect(out).toEqual(['subscribe\nnews\n1\n'])
    expect(conversation.state.isSubscribed).toBe(true)
    conversation.abort()
    expect([await reading, conversation.state.isSubscribed, link.isOpen]).toEqual([true, false, true])
    expect(
      ['SUBSCRIBE', 'psubscribe', 'ssubscribe', 'monitor', 'publish'].map((name) => isStreamCommand([name])),
    ).toEqual([true, true, true, true, false])
  })
})

describe('what was typed on one connection', () => {
  it('holds for those to which redirects lead', async () => {
    const nodes = memoryCluster(([name]) => (/^(auth|hello|select)$/i.test(name!) ? OK : undefined))
    const { conversation } = await script(nodes)
    for (const line of ['auth ops one', 'hello 3', 'select 2', 'get a']) await conversation.issue(line.split(' '))
    expect(nodes.heard.filter((line) => line.startsWith('3 '))).toEqual([
      '3 AUTH ops one',
      '3 HELLO 3',
      '3 SELECT 2',
      '3 INFO server',
      '3 get a',
    ])
    for (const line of ['auth two', 'hello 2', 'select 0', 'get b']) await conversation.issue(line.split(' '))
    expect(nodes.heard.filter((line) => line.startsWith('1 ')).slice(-2)).toEqual(['1 AUTH two', '1 get b'])
  })

  it('does not where it was refused', async () => {
    const nodes = memoryCluster(([name]) => (name === 'auth' ? { error: 'WRONGPASS' } : undefined))
    const { conversation } = await script(nodes)
    for (const line of ['auth two', 'get a']) await conversation.issue(line.split(' '))
    expect(nodes.heard.filter((line) => line.startsWith('3 '))).toEqual(['3 get a'])
  })

  it.each(['discard', 'reset'])('does not hold where it was undone by %s', async (undoing) => {
    const nodes = memoryCluster(([name]) => (/^(multi|select|discard|reset)$/i.test(name!) ? OK : undefined))
    const { conversation } = await script(nodes)
    for (const line of ['multi', 'select 2', undoing, 'get a']) await conversation.issue(line.split(' '))
    expect([nodes.heard.filter((line) => line.startsWith('3 ')), conversation.prompt]).toEqual([
      ['3 get a'],
      `${AT}:3> `,
    ])
  })

  it('chooses the database once the password is given that it was waiting for', async () => {
    let isLocked = true
    const nodes = memoryCluster(([name]) =>
      name === 'auth'
        ? ((isLocked = false), OK)
        : name === 'SELECT'
          ? isLocked
            ? { error: 'NOAUTH' }
            : OK
          : undefined,
    )
    const { conversation, out } = await script(nodes, { db: 5 })
    expect([out, conversation.prompt]).toEqual([['! SELECT 5 failed: NOAUTH\n'], `${AT}:1> `])
    await conversation.issue(['auth', 'x'])
    expect(conversation.prompt).toBe(`${AT}:1[5]> `)
  })
})

describe('a prompt', () => {
  function at(host: string): string {
    const conversation = new Conversation({
      link: { isOpen: true, address: { host, port: 1 } } as unknown as ClusterLink,
      screen: undefined as never,
      format: STANDARD_FORMAT,
      interactive: true,
      cluster: false,
      explain: false,
    })
    conversation.state.target = 'all'
    return conversation.prompt
  }

  it.each([
    ['redis-1', 'redis-1:1(all)> '],
    ['::1', '[::1]:1(all)> '],
    ['/run/redis.sock', 'redis /run/redis.sock(all)> '],
  ])('names %s', (host, prompt) => {
    expect(at(host)).toBe(prompt)
  })
})
