import { createReadStream } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromText } from '../../shared/text.ts'
import { systemText } from '../../client/connect-failure.ts'
import { withoutMark } from '../../shared/user-text.ts'
import { debugScript } from './lua-debugger.ts'
import { ToolFailure, type ToolRun } from './tool.ts'

/** --eval */
export async function evalFile(run: ToolRun): Promise<number> {
  if (run.options.debugging === undefined) return (await run.issue(await evalCommand(run))) ? 0 : 1
  // The file is read anew each time: people restart because they have changed it.
  while ((await debugScript(run, await evalCommand(run))) === 'restart') run.print('\n')
  return 0
}

async function evalCommand({ options }: ToolRun): Promise<Bytes[]> {
  const script = await buffer(withoutMark(chunksOfFile(options.scriptFile)))
  const words = options.command.map(bytesFromText)
  const keyCount = words.includes(',') ? words.indexOf(',') : words.length
  return ['EVAL', script.toString('latin1'), String(keyCount), ...words.toSpliced(keyCount, 1)]
}

/** @throws ToolFailure */
export async function* chunksOfFile(path: string, signal?: AbortSignal): AsyncGenerator<Buffer> {
  try {
    yield* createReadStream(path, { signal })
  } catch (error) {
    throw new ToolFailure(bytesFromText(`Can't open file '${path}': ${systemText(error as Error)}`))
  }
}
