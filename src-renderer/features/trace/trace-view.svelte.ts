import { createContext } from 'svelte'
import type { CommandTrace } from '../../../src-main/contract/model.ts'
import { filterTraces, type TraceFilter } from './trace-filter.ts'
import { toggleTerm } from './trace-query.ts'

export type TraceMode = 'list' | 'sequence' | 'counters' | 'clients'

/** How the trace panel shows the recorded traces. */
export class TraceView {
  mode = $state<TraceMode>('list')
  only = $state<TraceFilter['only']>('all')
  search = $state('')
  exporting = $state(false)

  filter(traces: readonly CommandTrace[]): readonly CommandTrace[] {
    return filterTraces(traces, { only: this.only, text: this.search })
  }

  /** Filters the list by one slot or node, or removes that filter again. */
  toggle(name: 'slot' | 'node', value: string | number): void {
    this.search = toggleTerm(this.search, name, value)
    this.mode = 'list'
  }
}

export const [getTraceView, setTraceView] = createContext<TraceView>()
