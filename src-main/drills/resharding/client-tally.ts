import type { ClientFigures } from '../drill-data.ts'

/** What a client met within some time. */
export class ClientTally {
  readonly #latenciesMs: number[] = []
  #errors = 0
  #moved = 0
  #ask = 0
  #figures: ClientFigures | undefined

  add(latencyMs: number, { moved, ask }: { readonly moved: number; readonly ask: number }, isError: boolean): void {
    this.#latenciesMs.push(latencyMs)
    this.#errors += Number(isError)
    this.#moved += moved
    this.#ask += ask
    this.#figures = undefined
  }

  get figures(): ClientFigures {
    return (this.#figures ??= this.#count())
  }

  #count(): ClientFigures {
    const sorted = Float64Array.from(this.#latenciesMs).sort()
    const atShare = (share: number): number =>
      Math.round((sorted[Math.ceil(share * sorted.length) - 1] ?? 0) * 100) / 100
    return {
      operations: sorted.length,
      errors: this.#errors,
      moved: this.#moved,
      ask: this.#ask,
      p50Ms: atShare(0.5),
      p99Ms: atShare(0.99),
      mostMs: atShare(1),
    }
  }
}
