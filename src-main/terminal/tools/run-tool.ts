import { type ClientAccess, ClusterClient } from '../../client/router/cluster-client.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { connectFailureLine } from '../connect-failure-line.ts'
import { bigKeys } from './big-keys.ts'
import { evalFile } from './eval.ts'
import { hotKeys } from './hot-keys.ts'
import { intrinsicLatency } from './intrinsic-latency.ts'
import { latency } from './latency.ts'
import { latencySpectrum } from './latency-spectrum.ts'
import { lruTest } from './lru-test.ts'
import { pipe } from './pipe.ts'
import { rdb } from './rdb.ts'
import { replica } from './replica.ts'
import { scan } from './scan.ts'
import { stat } from './stat.ts'
import { type Tool, type ToolConsole, ToolFailure } from './tool.ts'
import type { ToolName, ToolOptions } from './tool-options.ts'

const TOOLS: Readonly<Record<ToolName, Tool>> = {
  scan,
  bigkeys: bigKeys,
  memkeys: bigKeys,
  hotkeys: hotKeys,
  stat,
  latency,
  'latency-history': latency,
  'latency-dist': latencySpectrum,
  'intrinsic-latency': intrinsicLatency,
  'lru-test': lruTest,
  pipe,
  rdb,
  'functions-rdb': rdb,
  replica,
  eval: evalFile,
}

/** They write, or make a server fork. */
const NOT_FOR_READ_ONLY: readonly ToolName[] = ['pipe', 'lru-test', 'rdb', 'functions-rdb', 'replica']
/** After Ctrl-C, a tool has this long to get the replies that it waits for. */
const GRACE_MS = 500
const PROGRESS_EVERY_MS = 250

/** Runs a tool over connections of its own. Prints what goes wrong. @returns the exit code */
export async function runTool(
  tool: ToolName,
  options: Readonly<ToolOptions>,
  access: ClientAccess,
  console: ToolConsole,
): Promise<number> {
  const client = new ClusterClient({ ...access, mode: 'direct' })
  let grace: NodeJS.Timeout | undefined
  const onStop = (): void => {
    grace = setTimeout(() => client.close(), GRACE_MS)
  }
  console.signal.addEventListener('abort', onStop)
  try {
    console.signal.throwIfAborted()
    if (access.path?.guard?.isOn === true && NOT_FOR_READ_ONLY.includes(tool))
      throw new ToolFailure(`--${tool} was not run: this connection is read-only.`)
    return await TOOLS[tool]({
      ...console,
      progress: paced(console.progress),
      mode: console.mode === 'table' ? 'standard' : console.mode,
      options,
      client,
    })
  } catch (error) {
    console.problem(
      `${console.signal.aborted ? 'Stopped.' : error instanceof ToolFailure ? error.message : connectFailureLine(error)}\n`,
    )
    if (error instanceof ConnectFailure && error.address !== access.seed && !console.signal.aborted)
      console.problem('--this-node uses only the node that you named.\n')
    return 1
  } finally {
    console.signal.removeEventListener('abort', onStop)
    clearTimeout(grace)
    client.close()
  }
}

function paced(show: (text: string) => void): (text: string) => void {
  let shownAtMs = performance.now()
  return (text) => {
    if (performance.now() - shownAtMs < PROGRESS_EVERY_MS) return
    shownAtMs = performance.now()
    show(text)
  }
}
