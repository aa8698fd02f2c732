import type { Bytes } from '../../../shared/bytes.ts'
import { SentinelCore } from './core.ts'
import type { SentinelEffect } from './effects.ts'
import type { SentinelEnv } from './inputs.ts'
import { loadSetting, readingRank, type ScriptFiles, SettingError } from './load-settings.ts'
import { createState, type NodeSettings } from './state.ts'
import { Step } from './step.ts'

/** A `sentinel` line of the configuration, without that word. */
export interface SentinelLine {
  readonly words: readonly Bytes[]
}

/** A line that can't be read, and why. */
export class LineError<Line> extends Error {
  override readonly name = 'LineError'
  readonly line: Line

  constructor(line: Line, reason: string) {
    super(reason)
    this.line = line
  }
}

/**
 * Creates the core from its configuration. Lines may come in any order.
 * @returns the core, and effects to carry out before its first `begin`: host names to resolve
 * @throws LineError
 */
export function openCore<Line extends SentinelLine>(
  lines: readonly Line[],
  node: NodeSettings,
  files: ScriptFiles,
  env: SentinelEnv,
): { readonly core: SentinelCore; readonly effects: readonly SentinelEffect[] } {
  const state = createState(env.nowMs, node)
  const step = new Step(state, env.nowMs, env.random)
  for (const line of [...lines].sort((one, other) => readingRank(one.words) - readingRank(other.words))) {
    try {
      loadSetting(step, line.words, files)
    } catch (error) {
      if (error instanceof SettingError) throw new LineError(line, error.message)
      throw error
    }
  }
  return { core: new SentinelCore(state), effects: step.effects() }
}
