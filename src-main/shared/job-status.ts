export type JobEnd = 'done' | 'stopped' | 'failed'

/** `stopping`: it was told to stop, and has not reached a safe point yet. */
export type JobStatus = 'running' | 'stopping' | JobEnd
