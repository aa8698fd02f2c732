import { HOST } from './host.ts'
import { keptMemberships } from './kept-members.ts'
import { sandboxMessages } from './messages.ts'
import { untilInSync } from './modes/in-sync.ts'
import type { ReadyOptions, SandboxMode } from './modes/mode.ts'
import { SANDBOX_MODES } from './modes/modes.ts'
import { writeConfigFiles } from './node-config.ts'
import { nodeCount } from './options.ts'
import { placesOf } from './places.ts'
import { reservePorts, reserveThese, WITHOUT_BUS } from './ports.ts'
import { asRefusal, SandboxRefusal } from './refusal.ts'
import type { SandboxNodes } from './sandbox-nodes.ts'
import { settleRoles } from './settle-roles.ts'
import type { SandboxStep } from './snapshot.ts'
import { startOrder } from './start-order.ts'

const MIN_AGREE_TIMEOUT_MS = 30_000
/** Every two nodes open two connections to each other, and a busy machine takes its time over them. */
const AGREE_TIMEOUT_PER_NODE_MS = 600
/** For replicas on kept data that may have been left without a way to their primary. Loading and copying don't count. */
const KEPT_REPLICAS_TIMEOUT_MS = 10_000

/** The start of a sandbox, step by step: ports, nodes, joining them, and waiting until they can be used. */
export class SandboxStart {
  readonly #nodes: SandboxNodes
  readonly #signal: AbortSignal
  readonly #onStep: (step: SandboxStep, done: number, total: number) => void

  constructor(
    nodes: SandboxNodes,
    signal: AbortSignal,
    onStep: (step: SandboxStep, done: number, total: number) => void,
  ) {
    this.#nodes = nodes
    this.#signal = signal
    this.#onStep = onStep
  }

  /** Starts new nodes on ports from `firstPort` on, or those whose data was kept on the ports that they had. @throws SandboxRefusal */
  async openNodes(firstPort: number | undefined): Promise<void> {
    const { folder, plan, board } = this.#nodes
    if (folder.kept !== undefined) return this.#openKept(folder.kept.ports)
    const count = nodeCount(plan)
    this.#onStep('ports', 0, count)
    await this.#nodes.startNew(
      () => reservePorts(HOST, count, firstPort, this.#offsets),
      async (ports) => {
        board.open(HOST, ports)
        this.#onStep('ports', count, count)
        writeConfigFiles(
          ports.map((port) => ({ host: HOST, port })),
          plan,
          (port) => folder.nodeFolder(port),
        )
        await this.#startInOrder(ports)
      },
      firstPort === undefined,
    )
  }

  /** Joins new nodes, and waits until all are ready. Nodes on kept data know each other already. @throws SandboxRefusal */
  async join(): Promise<void> {
    const { folder, board, host, plan } = this.#nodes
    const members = board.list.filter(({ membership }) => membership === 'member')
    this.#checkCancelled()
    const places = placesOf(
      folder,
      members.map(({ port }) => port),
    )
    if (folder.kept === undefined && this.#mode.form !== undefined) {
      this.#onStep('create', 0, 1)
      await this.#mode.form(host, places, plan, this.#signal)
      this.#onStep('create', 1, 1)
    }
    let shown = -1
    const onAgreed = (nodes: number): void => {
      if (nodes !== shown) this.#onStep('agree', (shown = nodes), members.length)
    }
    board.identify(await this.#mode.untilReady(places, { ...this.#readyOptions(members.length), onAgreed }))
  }

  /** Nodes that are no members of the cluster stay stopped. */
  async #openKept(all: readonly number[]): Promise<void> {
    const { folder, plan, board } = this.#nodes
    const folderOf = (port: number): string => folder.nodeFolder(port)
    const memberships = plan.mode === 'cluster' ? keptMemberships(all, folderOf) : undefined
    const ports = all.filter((port) => (memberships?.get(port) ?? 'member') === 'member')
    this.#onStep('ports', 0, ports.length)
    this.#nodes.hold(await reserveThese(HOST, ports, this.#offsets))
    board.open(HOST, all)
    for (const [port, membership] of memberships ?? []) {
      if (membership === 'member') continue
      board.setMembership(port, membership)
      board.setStatus(port, 'stopped')
    }
    this.#onStep('ports', ports.length, ports.length)
    if (this.#mode.primaryName !== undefined)
      settleRoles(ports, folder.kept?.roles ?? [], folderOf, this.#mode.primaryName)
    await this.#startInOrder(ports)
  }

  /** Starts the nodes, at once where none needs another, and waits for every outcome. @throws SandboxRefusal, the first of them */
  async #startInOrder(ports: readonly number[]): Promise<void> {
    const { folder } = this.#nodes
    const started: number[] = []
    this.#onStep('nodes', 0, ports.length)
    for (const group of startOrder(ports, (port) => folder.nodeFolder(port))) {
      this.#checkCancelled()
      if (started.length > 0 && folder.kept === undefined)
        await untilInSync(placesOf(folder, started), this.#readyOptions(started.length))
      const outcomes = await Promise.allSettled(
        group.map(async (port) => {
          await this.#nodes.start(port)
          this.#onStep('nodes', started.push(port), ports.length)
        }),
      )
      const failed = outcomes.find((outcome) => outcome.status === 'rejected')
      if (failed !== undefined) throw asRefusal(failed.reason)
    }
  }

  /** Data that was kept opens in whatever state it is: a cluster may have lost a node that was never part of the sandbox. */
  #readyOptions(nodes: number): ReadyOptions {
    const isKept = this.#nodes.folder.kept !== undefined
    const timeoutMs =
      isKept && this.#mode.files !== undefined
        ? KEPT_REPLICAS_TIMEOUT_MS
        : Math.max(MIN_AGREE_TIMEOUT_MS, nodes * AGREE_TIMEOUT_PER_NODE_MS)
    return { timeoutMs, signal: this.#signal, mayStayInDoubt: isKept }
  }

  get #mode(): SandboxMode {
    return SANDBOX_MODES[this.#nodes.plan.mode]
  }

  get #offsets(): readonly number[] | undefined {
    return this.#mode.hasBus === true ? undefined : WITHOUT_BUS
  }

  #checkCancelled(): void {
    if (this.#signal.aborted) throw new SandboxRefusal('CANCELLED', sandboxMessages.stoppedWhileStarting)
  }
}
