/** What a sentinel asks of the thread that runs its scripts. */
export type ScriptRequest =
  | {
      readonly kind: 'run'
      readonly scriptId: number
      readonly path: string
      readonly args: readonly string[]
      readonly folder: string
    }
  | { readonly kind: 'kill'; readonly scriptId: number }

/** What that thread tells. `signal` is its number, 0 if there was none. */
export type ScriptEvent =
  | { readonly kind: 'started'; readonly scriptId: number; readonly pid: number }
  | { readonly kind: 'ended'; readonly scriptId: number; readonly exitCode: number; readonly signal: number }
