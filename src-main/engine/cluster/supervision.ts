import type { ClusterNode } from './node.ts'

/** The period of the cron. */
const TICK_MS = 100
/** If the clock jumps by more ticks than this, all nodes are checked instead of every tick in between. */
const MAX_TICKS_AT_ONCE = 600

const AT_NEXT_CRON = -1
const NEVER = -2

/**
 * Decides which nodes the cron has to check. Redis checks every node ten times a second (clusterCron); with a thousand
 * nodes, nearly all of these checks find nothing. Here each node is filed under the earliest tick at which it can need
 * something, and only checked then. Whatever brings that time forward, such as a lost link, calls `soon`.
 */
export class Supervision {
  readonly #ticks = new Map<number, ClusterNode[]>()
  #next: ClusterNode[] = []
  /** Ticks are counted from here. That keeps them small integers, which V8 stores and looks up fastest. */
  #originTick = 0
  #lastTick = 0
  #isEverybodyDue = true

  /** Has the next cron check the node. */
  soon(node: ClusterNode): void {
    if (node.supervisedAtTick === AT_NEXT_CRON || node.supervisedAtTick === NEVER) return
    node.supervisedAtTick = AT_NEXT_CRON
    this.#next.push(node)
  }

  everybodySoon(): void {
    this.#isEverybodyDue = true
  }

  /** Has the node checked once the clock has passed `dueMs`, but never before the next cron. */
  later(node: ClusterNode, dueMs: number): void {
    if (node.supervisedAtTick === NEVER) return
    const tick = this.#tickAt(dueMs)
    if (tick <= this.#lastTick) return this.soon(node)
    node.supervisedAtTick = tick
    const due = this.#ticks.get(tick)
    if (due) due.push(node)
    else this.#ticks.set(tick, [node])
  }

  /** Has a removed node never checked again. */
  dismiss(node: ClusterNode): void {
    node.supervisedAtTick = NEVER
  }

  /** Takes the nodes that are due. The caller must file each of them again. `everybody` is only used if all nodes are due. */
  take(nowMs: number, everybody: Iterable<ClusterNode>): ClusterNode[] {
    const tick = this.#tickAt(nowMs)
    const isLeap = tick < this.#lastTick || tick - this.#lastTick > MAX_TICKS_AT_ONCE
    const due = isLeap || this.#isEverybodyDue ? this.#takeAll(everybody, tick) : this.#takeDue(tick)
    this.#lastTick = this.#tickAt(nowMs)
    for (const node of due) node.supervisedAtTick = 0
    return due
  }

  #tickAt(atMs: number): number {
    return Math.floor(atMs / TICK_MS) - this.#originTick
  }

  #takeAll(everybody: Iterable<ClusterNode>, tick: number): ClusterNode[] {
    this.#originTick += tick
    this.#isEverybodyDue = false
    this.#ticks.clear()
    this.#next = []
    return [...everybody]
  }

  #takeDue(untilTick: number): ClusterNode[] {
    const due = this.#next.filter((node) => node.supervisedAtTick === AT_NEXT_CRON)
    this.#next = []
    for (let tick = this.#lastTick + 1; tick <= untilTick; tick++) {
      // A node that was filed again since is in another list too, and only that one counts.
      for (const node of this.#ticks.get(tick) ?? []) if (node.supervisedAtTick === tick) due.push(node)
      this.#ticks.delete(tick)
    }
    return due
  }
}
