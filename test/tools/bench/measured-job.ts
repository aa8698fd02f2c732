import { readFileSync } from 'node:fs'
import { builtSlotscope, start } from '../support/program.ts'
import type { TestNode } from '../support/redis-nodes.ts'

export interface Job {
  readonly name: string
  readonly command: readonly string[]
  /** A part of its output. */
  readonly expected: string
}

export interface Measured {
  readonly seconds: number
  readonly peakMb: number
}

export const slotscope = (...words: string[]): string[] => [process.execPath, builtSlotscope(), ...words]

/** Runs a whole process. Its memory is the peak as last seen while it ran. */
export async function measure({ command: [program, ...args], expected }: Job): Promise<Measured> {
  const startedAtMs = performance.now()
  const { child, pid, output } = start(program!, args)
  let peakMb = 0
  const timer = setInterval(() => {
    if (child.exitCode === null) peakMb = peakMbOf(pid) ?? peakMb
  }, 50)
  const code = await new Promise((resolve) => child.on('close', resolve))
  clearInterval(timer)
  if (code !== 0 || !output().includes(expected)) throw new Error(`exit ${String(code)}: ${output().slice(-1000)}`)
  return { seconds: (performance.now() - startedAtMs) / 1000, peakMb }
}

/** VmHWM of proc(5). A process that is ending has none. */
export function peakMbOf(pid: number): number | undefined {
  const peakKb = /^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]
  return peakKb === undefined ? undefined : Math.round(Number(peakKb) / 1024)
}

/** What a server has used since its start, by its own count. */
export async function processorSeconds(node: TestNode): Promise<number> {
  const times = (await node.text('info', 'cpu')).matchAll(/^used_cpu_(?:sys|user):([\d.]+)/gm)
  return [...times].reduce((sum, [, seconds]) => sum + Number(seconds), 0)
}
