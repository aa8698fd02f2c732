import { SandboxRefusal } from '../sandbox/refusal.ts'
import type { CliIo } from './io.ts'

/** Prints why a sandbox has refused. @returns the exit code */
export async function refusing(io: CliIo, act: () => Promise<unknown>): Promise<number> {
  try {
    await act()
    return 0
  } catch (failure) {
    if (!(failure instanceof SandboxRefusal)) throw failure
    io.stderr.write(`slotscope sandbox: ${failure.message}\n`)
    return 1
  }
}
