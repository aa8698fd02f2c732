import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { CallAnswers, CallArgument, CallName } from '../../../src-main/contract/contract.ts'
import type { Fault, SandboxInfo } from '../../../src-main/contract/model.ts'
import { untilAgreed } from '../../../src-main/sandbox/modes/agreement.ts'
import { builtSlotscope, start } from '../support/program.ts'
import { until } from '../support/until.ts'
import { keepTable } from './results.ts'
import { InspectedThreads } from './soak/inspected-threads.ts'
import { openJsonSocket } from './soak/json-socket.ts'
import { SteadyLoad } from './soak/steady-load.ts'

const MINUTE_MS = 60_000
/** Long enough for a failover at the sandbox's node timeout of 5 s. */
const FAULT_MS = 13_000
const RECOVERY_LIMIT_MS = 45_000
const MAX_GROWTH_PERCENT = 5

type Call = <N extends CallName>(name: N, arg: CallArgument<N>) => Promise<CallAnswers[N]>

const FAULTS: readonly ((ports: number[]) => Fault)[] = [
  (ports) => ({ kind: 'kill', ports }),
  (ports) => ({ kind: 'cut', ports }),
  (ports) => ({ kind: 'slow', ports, delayMs: 800 }),
  (ports) => ({ kind: 'pause', ports }),
  (ports) => ({ kind: 'disk-full', ports }),
  (ports) => ({ kind: 'restart-empty', ports }),
  (ports) => ({ kind: 'lossy', ports, lossPercent: 30 }),
  (ports) => ({ kind: 'clock-jump', ports, byMs: 10_000 }),
  (ports) => ({ kind: 'cut', ports, oneWay: true }),
  (ports) => ({ kind: 'shutdown', ports }),
]

/** The built app runs a sandbox with kept data. ioredis uses it, and each minute another fault hits one of its primaries. */
export async function soak([minutesText = '30']: readonly string[]): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), 'slotscope-soak-'))
  const app = start(process.execPath, ['--inspect=127.0.0.1:0', builtSlotscope(), 'web', '--port', '0', '--json'], {
    env: { SLOTSCOPE_HOME: home },
  })
  try {
    const page = new URL(await until('the app listens', () => /"url":"(.*?)"/.exec(app.output())?.[1]))
    const threads = await InspectedThreads.attach(/ws:\/\/\S+/.exec(app.output())![0])
    const bridge = await openJsonSocket(`ws://${page.host}/bridge?${page.hash.slice(1)}`, { Origin: page.origin })
    const call: Call = async (name, arg) => {
      const result = (await bridge.requests.ask({ call: name, arg }))['result'] as {
        ok: boolean
        value: never
        message: string
      }
      if (!result.ok) throw new Error(`${name}: ${result.message}`)
      return result.value
    }
    await soakFor(Number(minutesText), call, threads).finally(() => [threads, bridge].forEach((each) => each.close()))
  } finally {
    await app.stop()
    process.stderr.write(
      app
        .output()
        .split('\n')
        .filter((line) => !/^(Debugger|For help|Waiting for the deb|\{"url|$)/.test(line))
        .map((line) => `the app said: ${line}\n`)
        .join(''),
    )
    rmSync(home, { recursive: true, force: true })
  }
}

async function soakFor(minutes: number, call: Call, threads: InspectedThreads): Promise<void> {
  const { nodes } = await call('sandbox.up', { keep: true })
  const load = new SteadyLoad(nodes.map(({ host, port }) => ({ host, port })))
  try {
    // Code is compiled into the heap as it is used, which is no leak. So each fault comes twice before the count begins.
    for (let turn = 0; turn < 2 * FAULTS.length; turn++) await survive(turn, call, load)
    await sleep(MINUTE_MS - FAULT_MS)
    const before = await threads.heapsBytes()
    const [startMs, doneBefore, failedBefore] = [performance.now(), load.doneCount, load.failedCount]
    const recoveriesMs: number[] = []
    let after = before
    for (let minute = 1; minute <= minutes; minute++) {
      recoveriesMs.push(await survive(minute - 1, call, load))
      await sleep(startMs + minute * MINUTE_MS - performance.now())
      after = await threads.heapsBytes()
      process.stderr.write(
        `minute ${minute}: heaps ${after.map(inMb).join(' + ')} MB, process ${inMb(await threads.evaluate('process.memoryUsage.rss()'))} MB\n`,
      )
    }
    const [growthPercent, unhandled] = [(sum(after) / sum(before) - 1) * 100, await threads.unhandledCount()]
    keepTable('soak', `${minutes} minutes with a fault each minute, six built-in nodes in the app under ioredis`, [
      ['what', 'result'],
      ['faults recovered from', `${recoveriesMs.length} of ${minutes}`],
      ['longest recovery after the cure', `${(Math.max(...recoveriesMs) / 1000).toFixed(1)} s`],
      ['commands done, failed', `${load.doneCount - doneBefore}, ${load.failedCount - failedBefore}`],
      [
        `heap of all ${after.length} threads after collecting garbage`,
        `${inMb(sum(before))} MB, then ${inMb(sum(after))} MB: ${growthPercent.toFixed(1)} %`,
      ],
      ['unhandled rejections', String(unhandled)],
    ])
    if (growthPercent >= MAX_GROWTH_PERCENT || unhandled !== 0) process.exitCode = 1
  } finally {
    await load.stop()
  }
}

/** Hits a primary, cures it, and waits until all nodes agree and the client's commands succeed. @returns how long that took after the cure */
async function survive(turn: number, call: Call, load: SteadyLoad): Promise<number> {
  const look = async (): Promise<SandboxInfo> => (await call('sandbox.list', {}))[0]!
  const { sandboxId, nodes } = await look()
  const inject = (fault: Fault): Promise<null> =>
    call('sandbox.fault', { sandboxId, fault: fault as CallArgument<'sandbox.fault'>['fault'] })
  const fault = FAULTS[turn % FAULTS.length]!([nodes.filter(({ role }) => role === 'primary')[turn % 3]!.port])
  await inject(fault)
  await sleep(FAULT_MS)
  const curedAtMs = performance.now()
  await inject({ kind: 'heal' })
  for (const { port, status } of (await look()).nodes) {
    // A node that can't save its nodes.conf ends itself, as redis-server does. Any other crash is ours.
    if (status === 'crashed' && fault.kind !== 'disk-full')
      throw new Error(`Node ${port} has crashed after ${fault.kind}.`)
    if (status !== 'running') await inject({ kind: status === 'paused' ? 'resume' : 'restart', ports: [port] })
  }
  await untilAgreed(nodes, { timeoutMs: RECOVERY_LIMIT_MS, signal: new AbortController().signal })
  load.cleanBatches = 0
  await until('the client has no failures', () => load.cleanBatches >= 10, RECOVERY_LIMIT_MS)
  const tookMs = performance.now() - curedAtMs
  process.stderr.write(`${JSON.stringify(fault)}: well again ${Math.round(tookMs)} ms after the cure\n`)
  return tookMs
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)
const inMb = (bytes: number): string => (bytes / 1e6).toFixed(2)
