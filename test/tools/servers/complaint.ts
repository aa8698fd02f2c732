/** Something that is not as it has to be. */
export interface Complaint {
  /** A few words, for the table. */
  readonly brief: string
  /** All there is to know, for below it. */
  readonly detail: string
}

/** Ends an operation that did not do what it was to do. */
export class Complained extends Error {
  readonly complaint: Complaint

  constructor(brief: string, detail = brief) {
    super(detail)
    this.complaint = { brief, detail }
  }
}

/** Ends an operation that trib refused with good reason, and before the servers showed any change. */
export class Refused extends Error {}

export function asComplaint(error: unknown): Complaint {
  if (error instanceof Complained) return error.complaint
  const text = error instanceof Error ? error.message : String(error)
  return { brief: text.split('\n', 1)[0]!, detail: error instanceof Error ? (error.stack ?? text) : text }
}
