import { createContext } from 'svelte'
import type { CallAnswers, CallArgument, CallName, EventName, Events } from '../src-main/contract/contract.ts'
import type { Result } from '../src-main/contract/errors.ts'

/** Whether the services can be reached. `refused` means that the server does not accept our token, so there is no point in retrying. */
export type LinkStatus = 'connecting' | 'open' | 'offline' | 'refused'

/** The renderer's only connection to the outside: typed calls, which return a {@link Result} and never throw, and typed events. */
export interface Bridge {
  call<N extends CallName>(name: N, arg: CallArgument<N>): Promise<Result<CallAnswers[N]>>
  /** @returns a function that ends the subscription */
  on<N extends EventName>(name: N, handler: (payload: Events[N]) => void): () => void
  /** Calls `handler` with the current status now and after every change. */
  onLink(handler: (status: LinkStatus) => void): () => void
}

export const [getBridge, setBridge] = createContext<Bridge>()
