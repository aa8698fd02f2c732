/** The parts of the replication stream that don't count against the output limit of replicas. Offsets are in bytes. */
export class ExemptSpans {
  private spans: { readonly start: bigint; end: bigint }[] = []

  add(start: bigint, end: bigint): void {
    const last = this.spans.at(-1)
    if (last?.end === start) last.end = end
    else this.spans.push({ start, end })
  }

  /** How many of the last `bytes` before `offset` are exempt. */
  among(bytes: number, offset: bigint): number {
    let exemptBytes = 0
    for (const { start, end } of this.spans)
      exemptBytes += Math.max(0, Math.min(bytes, Number(offset - start)) - Math.max(0, Number(offset - end)))
    return exemptBytes
  }

  /** Forgets all that lies before the last `bytes`. */
  keep(bytes: number, offset: bigint): void {
    this.spans = this.spans.filter(({ start, end }) => start <= offset && offset - end < bytes)
  }
}
