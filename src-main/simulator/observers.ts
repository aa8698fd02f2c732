import type { Bytes } from '../shared/bytes.ts'
import type { StepResult } from '../engine/cluster/core.ts'
import type { ClusterInput } from '../engine/cluster/inputs.ts'
import type { Write } from './ledger.ts'

/** What a checker of one family of invariants may watch. The gossip inspector needs `after` for every step, with the bytes of each packet, also in a large cluster. */
export interface Observer<Node> {
  before?(node: Node, input: ClusterInput): void
  after?(node: Node, input: ClusterInput, result: StepResult): void
  sent?(node: Node, linkId: number, bytes: Bytes): void
  started?(node: Node): void
  stopped?(node: Node): void
  /** With the ids of writes that had not reached its disk. */
  lostPower?(node: Node, lost: readonly number[]): void
  executed?(node: Node, write: Write): void
  migrating?(slot: number): void
  /** The run is over and the cluster had time to settle. */
  ended?(): void
}

/** Hands everything that happens to all checkers. */
export class Observers<Node> implements Required<Observer<Node>> {
  readonly #checkers: Observer<Node>[] = []

  add(checker: Observer<Node>): void {
    this.#checkers.push(checker)
  }

  before(node: Node, input: ClusterInput): void {
    for (const checker of this.#checkers) checker.before?.(node, input)
  }

  after(node: Node, input: ClusterInput, result: StepResult): void {
    for (const checker of this.#checkers) checker.after?.(node, input, result)
  }

  sent(node: Node, linkId: number, bytes: Bytes): void {
    for (const checker of this.#checkers) checker.sent?.(node, linkId, bytes)
  }

  started(node: Node): void {
    for (const checker of this.#checkers) checker.started?.(node)
  }

  stopped(node: Node): void {
    for (const checker of this.#checkers) checker.stopped?.(node)
  }

  lostPower(node: Node, lost: readonly number[]): void {
    for (const checker of this.#checkers) checker.lostPower?.(node, lost)
  }

  executed(node: Node, write: Write): void {
    for (const checker of this.#checkers) checker.executed?.(node, write)
  }

  migrating(slot: number): void {
    for (const checker of this.#checkers) checker.migrating?.(slot)
  }

  ended(): void {
    for (const checker of this.#checkers) checker.ended?.()
  }
}
