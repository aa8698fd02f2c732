import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { replyBytes } from '../../../src-main/resp/reply-value.ts'
import { type RunningSandbox, type SandboxOptions, startSandbox } from '../../../src-main/library.ts'
import { connectTo } from '../../../src-main/sandbox/connect.ts'
import { askAt } from '../../tools/support/ask-securely.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing, slotscope } from '../../tools/support/program.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'

/** Long enough for something to arrive that is not held back. */
const QUIET_MS = 400
/** Its slot, 866, is the first primary's. */
const KEY = 'hello'
let folder: string
let sandbox: RunningSandbox

beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'slotscope-faults-'))))

afterEach(async () => {
  await sandbox.stop()
  rmSync(folder, { recursive: true, force: true })
})

/** @returns the ports of the nodes */
async function start(options: SandboxOptions): Promise<[number, number, number, number, number, number]> {
  sandbox = await startSandbox({
    name: 'lab',
    folder: join(folder, 'sandboxes'),
    port: await freePortRow(6),
    relay: true,
    ...options,
  })
  return sandbox.nodes.map(({ port }) => port) as never
}

const ask = (port: number, ...args: (string | number)[]): Promise<string> =>
  askAt({ port, tls: sandbox.tls, password: sandbox.password }, ...args)
const untilAnswer = (port: number, args: string, answer: RegExp): Promise<unknown> =>
  until(`${port} answers ${args} with ${answer}`, async () => answer.test(await ask(port, ...args.split(' '))))

describe.each(['embedded', 'redis-server'] as const)('faults of %s nodes', { timeout: 90_000 }, (engine) => {
  const test = it.skipIf(engine === 'redis-server' && isMissing(engine, 'faults of real servers'))

  test.each(variants([false, true], engine === 'embedded'))(
    'a cut holds back one link and loses nothing (TLS: %s)',
    async (tls) => {
      const [primary, cutOff, other] = await start({ engine, mode: 'replication', tls, password: 'secret' })
      await sandbox.cut(primary, { others: cutOff })
      // More than a lane takes before it makes the sender wait.
      await ask(primary, 'SETRANGE', KEY, 0, 'x'.repeat(6_000_000))
      await untilAnswer(other, `STRLEN ${KEY}`, /^6000000$/)
      await sleep(QUIET_MS)
      expect(await ask(cutOff, 'STRLEN', KEY)).toBe('0')
      await sandbox.heal()
      await untilAnswer(cutOff, `STRLEN ${KEY}`, /^6000000$/)
      expect(await ask(primary, 'INFO', 'stats')).toMatch(/sync_full:2\r\nsync_partial_ok:0/)
    },
  )

  test('a cut of one way lets writes reach the replica, but not its confirmation the primary', async () => {
    const [primary, replica] = await start({ engine, mode: 'replication', replicas: 1 })
    const client = await connectTo({ host: '127.0.0.1', port: primary }, 30_000)
    // redis-server sends a new replica nothing before its first confirmation.
    await client.pipeline([
      ['SET', KEY, 'first'],
      ['WAIT', '1', '20000'],
    ])
    await sandbox.cut(replica, { oneWay: true })
    await client.send(['SET', KEY, 'there'])
    await untilAnswer(replica, `GET ${KEY}`, /there/)
    expect(replyBytes(await client.send(['WAIT', '1', String(QUIET_MS)]))).toBe('0')
    await sandbox.heal(replica)
    expect(replyBytes(await client.send(['WAIT', '1', '20000']))).toBe('1')
    client.close()
  })

  test('a slow link loses what was under way when its sender dies; a lossy one keeps the order', async () => {
    const [primary, slow, lossy] = await start({ engine, mode: 'replication' })
    await sandbox.slow(primary, { others: slow, delayMs: 60_000 })
    await sandbox.lossy(lossy, { others: primary, lossPercent: 30 })
    for (const digit of '0123456789') await ask(primary, 'APPEND', KEY, digit)
    await untilAnswer(lossy, `GET ${KEY}`, /^0123456789$/)
    await sandbox.kill(primary)
    await untilAnswer(slow, 'INFO replication', /master_link_status:down/)
    await sandbox.heal()
    await sleep(QUIET_MS)
    expect(await ask(slow, 'GET', KEY)).toBe('nil')
    expect(await ask(primary, 'PING')).toMatch(/^failed/)
  })

  test('a paused node answers nobody, and catches up when it goes on', async () => {
    const [primary, replica] = await start({ engine, mode: 'replication', replicas: 1 })
    const [reader, writer] = [
      await connectTo({ host: '127.0.0.1', port: replica }, 30_000),
      await connectTo({ host: '127.0.0.1', port: primary }, 30_000),
    ]
    await sandbox.pause(replica)
    const answers = [reader.send(['ECHO', 'first']), reader.send(['ECHO', 'second'])]
    await writer.send(['SET', KEY, 'meanwhile'])
    expect(replyBytes(await writer.send(['WAIT', '1', '1500']))).toBe('0')
    expect(await Promise.race([answers[0], 'silent'])).toBe('silent')
    await sandbox.resume(replica)
    expect((await Promise.all(answers)).map(replyBytes)).toEqual(['first', 'second'])
    await untilAnswer(replica, `GET ${KEY}`, /meanwhile/)
    await sandbox.pause(primary)
    await sandbox.restart(primary)
    expect(await ask(primary, 'GET', KEY)).toBe('meanwhile')
    for (const client of [reader, writer]) client.close()
  })

  test.each([
    ['cut', 'heal'],
    ['pause', 'resume'],
  ] as const)('after a %s, a cluster replaces the primary and takes it back as a replica', async (fault, cure) => {
    const [primary] = await start({ engine, nodeTimeoutMs: 1500 })
    await ask(primary, 'SET', KEY, 'kept')
    await until('its replica has the key', async () => /offset=[1-9]/.test(await ask(primary, 'INFO', 'replication')))
    await sandbox[fault](primary)
    await until('the sandbox knows of the new roles', () => sandbox.nodes[0]!.role === 'replica', 40_000)
    if (fault === 'cut') await untilAnswer(primary, `SET ${KEY} late`, /^CLUSTERDOWN/)
    await sandbox[cure](primary)
    await untilAnswer(primary, `GET ${KEY}`, /^MOVED/)
    await untilAnswer(Number((await ask(primary, 'GET', KEY)).split(':')[1]), `GET ${KEY}`, /kept/)
  })

  test('sentinels replace a primary that is cut off', async () => {
    const [primary, , , sentinel] = await start({ engine, mode: 'sentinel', nodeTimeoutMs: 1000 })
    await sandbox.cut(primary)
    await until(
      'they name another primary',
      async () =>
        /^127\.0\.0\.1 \d+$/.test(
          await ask(sentinel, 'SENTINEL', 'get-master-addr-by-name', 'mymaster').then((named) =>
            named.replace(String(primary), ''),
          ),
        ),
      60_000,
    )
    expect(await ask(primary, 'ROLE')).toMatch(/^master/)
    await sandbox.heal()
    await untilAnswer(primary, 'ROLE', /^slave 127\.0\.0\.1 /)
  })

  test('a restart without data keeps the node, and sets kept keys aside', async () => {
    const [primary] = await start({ engine, replicas: 0, keep: true })
    const id = await ask(primary, 'CLUSTER', 'MYID')
    await ask(primary, 'SET', KEY, 'kept')
    await sandbox.restartEmpty(primary)
    expect([await ask(primary, 'CLUSTER', 'MYID'), await ask(primary, 'DBSIZE')]).toEqual([id, '0'])
    const files = readdirSync(join(folder, 'sandboxes', 'lab', `node-${primary}`), {
      recursive: true,
      encoding: 'utf8',
    })
    expect(files.filter((name) => /^set-aside-.*(dump\.rdb|manifest)$/.test(name))).toHaveLength(2)
  })

  test('kept data start again without faults, and remember their relay', async () => {
    const [primary, replica] = await start({ engine, mode: 'replication', replicas: 1, keep: true })
    await ask(primary, 'CONFIG', 'REWRITE')
    await sandbox.cut(primary)
    await ask(primary, 'SET', KEY, 'kept')
    await sandbox.stop()
    sandbox = await startSandbox({ name: 'lab', folder: join(folder, 'sandboxes') })
    expect(sandbox.faults.links).toEqual([])
    await untilAnswer(replica, `GET ${KEY}`, /kept/)
  })
})

describe('faults that only built-in nodes have', () => {
  it('a full disk stops writes until it is healed', async () => {
    const [primary, replica] = await start({ mode: 'replication', replicas: 1, keep: true })
    await sandbox.fillDisk(primary)
    expect([await ask(primary, 'SAVE'), await ask(replica, 'SAVE')]).toEqual([expect.stringMatching(/^ERR/), 'OK'])
    await untilAnswer(primary, `SET ${KEY} 1`, /^MISCONF .*No space left on device/)
    await sandbox.heal(primary)
    await untilAnswer(primary, `SET ${KEY} 2`, /^OK$/)
  })

  it.each([false, true])(
    'a node with a full disk is not stopped in an orderly way, for it would lose its keys (kept: %s)',
    async (keep) => {
      const [primary] = await start({ mode: 'replication', replicas: 1, keep })
      await ask(primary, 'SET', KEY, 'kept')
      await sandbox.fillDisk(primary)
      for (const stop of [sandbox.restart, sandbox.shutdown])
        await expect(stop(primary)).rejects.toMatchObject({
          code: 'UNSUPPORTED',
          message: expect.stringContaining('its disk is full'),
        })
      await sandbox.heal()
      await sandbox.restart(primary)
      await untilAnswer(primary, `GET ${KEY}`, /^kept$/)
    },
  )

  it('a clock that jumps lets keys expire, and stays wrong after a restart', async () => {
    const [primary, replica] = await start({ mode: 'replication', replicas: 1 })
    const hoursAhead = async (port: number): Promise<number> =>
      Math.abs(Math.round((Number((await ask(port, 'TIME')).split(' ')[0]) - Date.now() / 1000) / 3600))
    await ask(primary, 'SET', KEY, 'soon gone', 'EX', 3600)
    await sandbox.jumpClock(primary, 2 * 3_600_000)
    expect(await ask(primary, 'GET', KEY)).toBe('nil')
    await sandbox.restart(primary)
    expect([await hoursAhead(primary), await hoursAhead(replica)]).toEqual([2, 0])
    await sandbox.heal()
    expect(await hoursAhead(primary)).toBe(0)
  })
})

describe('a fault that cannot be had', () => {
  it('is refused before anything happens', async () => {
    const [primary, replica] = await start({ mode: 'replication', replicas: 1 })
    await expect(sandbox.kill([primary, 1])).rejects.toMatchObject({ code: 'NOT_FOUND' })
    for (const asked of [
      () => sandbox.kill([]),
      () => sandbox.cut([primary, replica]),
      () => sandbox.cut(primary, { others: primary }),
      () => sandbox.slow(primary, { delayMs: 0.5 }),
      () => sandbox.lossy(primary, undefined as never),
      () => sandbox.jumpClock(primary, NaN),
    ]) {
      await expect(asked()).rejects.toMatchObject({ name: 'SandboxRefusal', code: 'BAD_OPTIONS' })
    }
    expect([await ask(primary, 'PING'), sandbox.faults]).toEqual(['PONG', { links: [], fullDisks: [], clocks: [] }])
  })

  it.skipIf(isMissing('redis-server', 'faults of real servers'))('says what real servers lack', async () => {
    const [primary] = await start({ engine: 'redis-server', mode: 'replication', replicas: 1, relay: false })
    await expect(sandbox.cut(primary)).rejects.toMatchObject({
      code: 'UNSUPPORTED',
      message: expect.stringContaining('--relay'),
    })
    await expect(sandbox.fillDisk(primary)).rejects.toMatchObject({
      code: 'UNSUPPORTED',
      message: expect.stringContaining('only built-in nodes'),
    })
  })
})

it('`slotscope sandbox fault` reaches a sandbox of another process, and says what stands', async () => {
  const [a, b, c] = await start({ mode: 'replication' })
  const fault = async (...args: (string | number)[]): Promise<unknown[]> => {
    const { code, stdout, stderr } = await slotscope(['sandbox', 'fault', 'lab', ...args.map(String)], {
      env: { SLOTSCOPE_HOME: folder },
    })
    return [code, stdout + stderr]
  }
  expect(await fault('cut', `${a},${b}`, '--one-way')).toEqual([0, `${a} ${b} -> ${c}: cut\n`])
  expect(await fault('slow', a, '--from', b, '--delay', 30)).toEqual([
    0,
    `${a} ${b} -> ${c}: cut\n${a} -> ${b}: 30 ms slower\n${b} -> ${a}: 30 ms slower\n`,
  ])
  expect(await fault('heal')).toEqual([0, 'All links, disks and clocks are sound.\n'])
  expect(await fault('clock-jump', c, '--by', -5000)).toEqual([0, `${c}: clock 5000 ms behind\n`])
  expect(await fault('pause', b, c)).toEqual([0, ''])
  expect(sandbox.nodes.map(({ status }) => status)).toEqual(['running', 'paused', 'paused'])
  expect(await fault('slow', a)).toEqual([2, 'slotscope sandbox: slow needs --delay\n'])
  expect(await fault('cut', 'nobody')).toEqual([1, expect.stringContaining('no node is called "nobody"')])
}, 60_000)
