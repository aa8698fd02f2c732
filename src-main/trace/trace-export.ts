import { storyOf } from './hop-story.ts'
import type { CommandTrace } from '../client/router/hop-trace.ts'
import { traceMermaid } from './trace-mermaid.ts'

export type TraceFormat = 'json' | 'mermaid' | 'text'

export const EXTENSIONS = { json: 'json', mermaid: 'mmd', text: 'txt' } as const

/** Traces as the text of a file. JSON has each trace as `slotscope trace --json` prints it, `text` explains them in English. */
export function exportTraces(traces: readonly CommandTrace[], format: TraceFormat): string {
  if (format === 'json') return JSON.stringify({ traces }, undefined, 2)
  if (format === 'mermaid') return traceMermaid(traces)
  return traces.map((trace) => storyOf(trace).join('\n')).join('\n\n')
}
