import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { CliCommand } from '../../../src-main/cli/io.ts'
import { builtSlotscope, type Finished, slotscope } from '../../tools/support/program.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { capture } from '../../unit/trib/capture.ts'

/** Benchmarks time the whole program, and another release has other files. */
const NEEDS_PROCESS = IS_FULL || process.env['VITEST'] === undefined || process.env['SLOTSCOPE_PROGRAM'] !== undefined

let loaded: CliCommand | undefined

/** `slotscope trib` as it was built, for this process. Node loads it, which is much quicker than Vitest is with the source. */
export const builtTrib: CliCommand = (argv, io) => (loaded ??= load())(argv, io)

function load(): CliCommand {
  const folder = join(builtSlotscope(), '../../out/main')
  const chunks = JSON.parse(readFileSync(join(folder, 'chunks.json'), 'utf8'))
  return createRequire(import.meta.url)(join(folder, chunks['src-main/cli/trib.ts'].file)).tribCommand
}

/** `slotscope trib …` to its end. `npm test` calls it in this process, at a third of the CPU time; `npm run test:full` starts the program. */
export async function runTrib(args: readonly string[], dataHome: string, input = ''): Promise<Finished> {
  const env = { XDG_DATA_HOME: dataHome }
  if (NEEDS_PROCESS) return slotscope(['trib', ...args], { env, input, timeoutMs: 120_000 })
  const { exitCode, stdout, stderr } = await capture(builtTrib, [...args], { input, env: { ...process.env, ...env } })
  return { code: exitCode, stdout, stderr }
}
