import { beforeEach, expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { replyBytes } from '../../../src-main/resp/reply-value.ts'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import {
  isPlain,
  type PipelineOptions,
  type Request,
  SlotPipeline,
} from '../../../src-main/client/router/slot-pipeline.ts'
import { useStillTime } from '../../tools/support/still-time.ts'
import { HOST, moved, twoPrimaries, workOf } from '../terminal/tools/two-primaries.ts'
import { type MemoryNodes, nodeAt } from './memory-nodes.ts'

beforeEach(() => useStillTime({ ageMs: 5000 }))

/** A line is a command, or a transaction with semicolons. @returns the node and the last reply of each, and `gave up` if it did */
async function send(nodes: MemoryNodes, lines: string[], options: Partial<PipelineOptions> = {}): Promise<string[]> {
  const client = new ClusterClient({ seed: nodeAt(1), path: nodes.path(), mode: 'smart' })
  await client.connect()
  const table = await client.commandTable()
  const requests = lines.map((line): Request => {
    const commands = line.split('; ').map((command) => command.split(' '))
    return {
      commands,
      slot: keySlot(commands.find((args) => args.length > 1)![1]!),
      mayBundle: isPlain(commands[0]!, table),
    }
  })
  const pipeline = new SlotPipeline(client.host, { seed: nodeAt(1), retryTimeoutMs: 1000, ...options })
  await pipeline.send(requests)
  client.close()
  const told = requests.map(({ outcome }) =>
    outcome!.kind === 'answered'
      ? `${outcome!.node.port} ${replyBytes(outcome!.replies.at(-1)) ?? outcome!.replies.at(-1)!.type}`
      : outcome!.kind,
  )
  return pipeline.hasGivenUp ? [...told, 'gave up'] : told
}

it('bundles the plain commands of a slot, a hundred at most, and sends others by themselves', async () => {
  const nodes = twoPrimaries(([name, , value]) => (name === 'set' ? value : undefined))
  expect(await send(nodes, ['set b 1', 'set a 2', 'set c 3', 'get b'])).toEqual(['1 1', '2 2', '1 3', '1 OK'])
  expect(workOf(nodes).join()).toBe('1 MULTI,1 set b 1,1 get b,1 EXEC,1 set c 3,2 set a 2')
  const others = twoPrimaries()
  await send(others, [
    ...Array<string>(101).fill('get b'),
    ...['blpop b', 'slow b', 'lua b', 'watch b'].flatMap((line) => [line, 'get b']),
  ])
  expect([workOf(others).lastIndexOf('1 MULTI'), workOf(others).lastIndexOf('1 EXEC')]).toEqual([0, 101])
})

it('lets no command overtake one that is sent on with ASK', async () => {
  const nodes = twoPrimaries(([, key], port) =>
    port === 1 && (key === '{b}gone' || key === 'c') ? moved(key, 2, 'ASK') : key?.startsWith('{') ? key : undefined,
  )
  expect(await send(nodes, ['get {b}gone', 'get {b}here', 'get c', 'blpop a', 'get a'])).toEqual([
    '2 {b}gone',
    '1 {b}here',
    '2 OK',
    '2 OK',
    '2 OK',
  ])
  expect(workOf(nodes).slice(-3)).toEqual(['2 ASKING', '2 get {b}gone', '1 get {b}here'])
})

it('sends a transaction on as a whole after MOVED, and what follows it straight there', async () => {
  const nodes = twoPrimaries(([name], port) => (name === 'set' && port === 1 ? moved('b', 3) : undefined))
  expect(await send(nodes, ['multi; set b 1; exec', 'set b 2'], { retryTimeoutMs: 0 })).toEqual(['3 array', '3 OK'])
  expect([workOf(nodes).slice(3).join(), performance.now()]).toEqual(['3 multi,3 set b 1,3 exec,3 set b 2', 5000])
})

it('runs the others of a bundle when one is refused, and each only once where MULTI is forbidden', async () => {
  expect(
    await send(
      twoPrimaries(([name]) => (name === 'set' ? { error: 'OOM' } : undefined)),
      ['set b 1', 'get b'],
    ),
  ).toEqual(['1 error', '1 OK'])
  const nodes = twoPrimaries(([name]) => (name === 'MULTI' || name === 'EXEC' ? { error: 'NOPERM' } : undefined))
  expect(await send(nodes, ['set b 1', 'set b 2', 'blpop b', 'set b 3', 'set b 4'])).toEqual(Array(5).fill('1 OK'))
  expect(workOf(nodes).slice(3).join()).toBe('1 EXEC,1 blpop b,1 set b 3,1 set b 4')
})

it.each(['TRYAGAIN', 'CLUSTERDOWN', 'LOADING'])(
  'waits after %s, as long as its patience lasts for each command',
  async (code) => {
    const nodes = twoPrimaries(([name, , readyAtMs]) =>
      name === 'blpop' && performance.now() < Number(readyAtMs) ? { error: `${code} not now` } : undefined,
    )
    expect(await send(nodes, ['blpop b 6000', 'blpop b 7000', 'blpop b 8001'])).toEqual([
      '1 OK',
      '1 OK',
      '1 error',
      'gave up',
    ])
    expect([await send(nodes, ['blpop b 8001'], { signal: AbortSignal.abort() }), performance.now()]).toEqual([
      ['1 error', 'gave up'],
      8000,
    ])
  },
)

it('leaves a loop of redirects', async () => {
  const nodes = twoPrimaries(([name], port) => (name === 'get' ? moved('b', 3 - port) : undefined))
  expect([await send(nodes, ['get b'], { retryTimeoutMs: 0 }), workOf(nodes).length, performance.now()]).toEqual([
    ['1 error', 'gave up'],
    17,
    5700,
  ])
})

it('finds the successor of a dead primary', async () => {
  const nodes = twoPrimaries(([, second]) =>
    second === 'SLOTS' && performance.now() > 5500 ? [[0, 16383, [HOST, 3, '3']]] : undefined,
  )
  nodes.down.add(2)
  expect(await send(nodes, ['get a', 'get b'], { retryTimeoutMs: 100 })).toEqual(['unsent', '1 OK', 'gave up'])
  expect(await send(nodes, ['get a'])).toEqual(['3 OK'])
})

it('never sends again what may have run, nor anything after it in its slot', async () => {
  const nodes: MemoryNodes = twoPrimaries(([name]) => void (name === 'set' && nodes.hangUp(2)))
  expect(await send(nodes, ['blpop a', 'set a 1', 'set a 2', 'blpop a', 'get b'])).toEqual([
    '2 OK',
    'unanswered',
    'unanswered',
    'unsent',
    '1 OK',
    'gave up',
  ])
})
