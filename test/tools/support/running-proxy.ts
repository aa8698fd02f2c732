import type { ProxyReport } from '../../../src-main/proxy/report/report-data.ts'
import { freePortRow } from './free-ports.ts'
import { type Running, startSlotscope } from './program.ts'
import { until } from './until.ts'

export interface RunningProxy {
  readonly port: number
  readonly process: Running
  /** Ends it as Ctrl-C does. */
  stop(): Promise<ProxyReport>
}

/** `slotscope proxy` in a process of its own. */
export async function startProxy(args: readonly string[], env: Record<string, string> = {}): Promise<RunningProxy> {
  const port = await freePortRow(8)
  const process = startSlotscope(['proxy', '--json', '--port', String(port), ...args], { env })
  await until(
    'the proxy is ready or has ended',
    () => process.output().includes('"nodePorts"') || process.child.exitCode !== null,
    60_000,
  )
  if (process.child.exitCode !== null) throw new Error(process.output())
  return {
    port,
    process,
    async stop() {
      const code = await process.stop('SIGINT')
      if (code !== 0) throw new Error(`The proxy ended with ${code}: ${process.output().slice(-3000)}`)
      return (JSON.parse(process.output().trim().split('\n').at(-1)!) as { report: ProxyReport }).report
    },
  }
}
