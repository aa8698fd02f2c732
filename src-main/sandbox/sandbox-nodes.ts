import { existsSync, mkdtempSync, renameSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { SendRedirects } from '../engine/redirect-batches.ts'
import { connectTo } from './connect.ts'
import type { DataFolder } from './data-folder.ts'
import { HOST } from './host.ts'
import type { NodeHost } from './hosts/node-host.ts'
import type { NodeBoard } from './node-board.ts'
import { prepareStart } from './node-config.ts'
import type { SandboxPlan } from './options.ts'
import { placeOf } from './places.ts'
import type { PortReservation } from './ports.ts'
import { asRefusal } from './refusal.ts'

/** `dbfilename`, which no sandbox changes. */
const SNAPSHOT = 'dump.rdb'
/** Where servers of all versions keep keys. */
const DATA_FILES = [SNAPSHOT, 'appendonlydir', 'appendonly.aof']
const MAX_PORT_ATTEMPTS = 5
/** Nodes whose data is kept save it when they stop. */
const SAVING_TIMEOUT_MS = 60_000

interface Parts {
  readonly host: NodeHost
  readonly folder: DataFolder
  readonly board: NodeBoard
  readonly plan: SandboxPlan
}

/** Starts, disturbs and ends single nodes of a sandbox. Each has a port and a folder of its own, and its state stands on the board. */
export class SandboxNodes {
  readonly host: NodeHost
  readonly folder: DataFolder
  readonly board: NodeBoard
  readonly plan: SandboxPlan
  /** When nodes were made to save their data for a restart, by their ports. */
  readonly #savedAtMs = new Map<number, number | undefined>()
  readonly #reservations: PortReservation[] = []

  constructor({ host, folder, board, plan }: Parts) {
    this.host = host
    this.folder = folder
    this.board = board
    this.plan = plan
  }

  /** Holds the ports until the sandbox ends. */
  hold(reservation: PortReservation): void {
    this.#reservations.push(reservation)
  }

  /**
   * Starts new nodes on free ports. Another program may take a port between our check and the node's own bind. Then other ports are tried,
   * if `reserve` may choose.
   * @throws SandboxRefusal after removing the nodes again
   */
  async startNew(
    reserve: () => Promise<PortReservation>,
    startAll: (ports: readonly number[]) => Promise<void>,
    mayChoose = true,
  ): Promise<readonly number[]> {
    for (let attempt = 1; ; attempt++) {
      const reservation = await reserve()
      this.hold(reservation)
      try {
        await startAll(reservation.ports)
        return reservation.ports
      } catch (failure) {
        const refusal = asRefusal(failure)
        await Promise.allSettled(reservation.ports.map((port) => this.host.kill(port)))
        for (const port of reservation.ports) this.folder.removeNodeFolder(port)
        reservation.release()
        if (refusal.code !== 'PORT_IN_USE' || !mayChoose || attempt === MAX_PORT_ATTEMPTS) throw refusal
      }
    }
  }

  async start(port: number): Promise<void> {
    await this.#startWith(port, [])
    this.board.setStatus(port, 'running')
  }

  /** Starts a cluster's node on its data, but without cluster mode. For looking at the data: on the board it stays stopped. */
  startAlone(port: number): Promise<void> {
    return this.#startWith(port, ['--cluster-enabled', 'no'])
  }

  #startWith(port: number, more: readonly string[]): Promise<void> {
    const folder = this.folder.nodeFolder(port)
    return this.host.start({
      host: HOST,
      port,
      folder,
      argv: [...prepareStart({ host: HOST, port }, this.plan, folder), ...more],
    })
  }

  /** Like kill -9. */
  async kill(port: number): Promise<void> {
    await this.host.kill(port)
    // What it saved for an earlier restart is out of date. What the user let it save stays.
    if (this.#savedAtMs.get(port) === this.#snapshotTimeMs(port)) rmSync(this.#snapshotOf(port), { force: true })
    this.board.setStatus(port, 'stopped', 'killed')
  }

  /** Ends the node in an orderly way, as a server ends that is told to. */
  async shutDown(port: number, savesData: boolean): Promise<void> {
    await this.stop(port, savesData)
    this.board.setStatus(port, 'stopped', 'shut down')
  }

  async pause(port: number): Promise<void> {
    await this.host.pause(port)
    this.board.setStatus(port, 'paused')
  }

  async resume(port: number): Promise<void> {
    await this.host.resume(port)
    this.board.setStatus(port, 'running')
  }

  /** Stops the node if it is running, and starts it again on its data. Its files tell it who it was, so it stays the same node. */
  async restart(port: number, savesData: boolean): Promise<void> {
    if (this.isUp(port)) await this.stop(port, savesData)
    await this.#startAgain(port)
  }

  /** The same, but it finds no keys. The files that have them are not deleted but moved to a folder beside them. */
  async restartEmpty(port: number, savesData: boolean): Promise<void> {
    if (this.isUp(port)) await (savesData ? this.stop(port, true) : this.kill(port))
    const folder = this.folder.nodeFolder(port)
    const names = DATA_FILES.filter((name) => existsSync(join(folder, name)))
    const aside = names.length === 0 ? '' : mkdtempSync(join(folder, 'set-aside-'))
    for (const name of names) renameSync(join(folder, name), join(aside, name))
    await this.#startAgain(port)
  }

  isUp(port: number): boolean {
    return ['running', 'paused'].includes(this.board.at(port).status)
  }

  async #startAgain(port: number): Promise<void> {
    this.board.setStatus(port, 'starting')
    try {
      await this.start(port)
    } catch (failure) {
      const refusal = asRefusal(failure)
      this.board.setStatus(port, 'crashed', refusal.text)
      throw refusal
    }
  }

  /** Sentinels end first. Otherwise they might replace a primary that takes its time to save. */
  async stopAll(savesData: boolean): Promise<void> {
    const [sentinels, servers] = [true, false].map((isSentinel) =>
      this.board.list.filter(({ role }) => (role === 'sentinel') === isSentinel),
    )
    await Promise.allSettled(sentinels!.map(({ port }) => this.stop(port, savesData)))
    await Promise.allSettled(servers!.map(({ port }) => this.stop(port, savesData)))
  }

  /** Takes a node that has ended off the list and off the disk. */
  remove(port: number): void {
    this.folder.removeNodeFolder(port)
    for (const reservation of this.#reservations) reservation.release(port)
    this.board.remove([port])
  }

  /** @returns false if the nodes can't tell which clients they redirect */
  observe(listener: SendRedirects | undefined): boolean {
    this.host.observe?.(listener)
    return this.host.observe !== undefined
  }

  /** Ends what still runs, and frees the ports. */
  async close(): Promise<void> {
    await this.host.close()
    for (const reservation of this.#reservations) reservation.release()
  }

  async stop(port: number, savesData: boolean): Promise<void> {
    if (this.board.at(port).status === 'paused') await this.resume(port)
    if (!savesData) await this.#save(port)
    await this.host.stop(port, savesData ? SAVING_TIMEOUT_MS : undefined)
  }

  /** Nodes whose data isn't kept write nothing down. One that starts again would be empty, and its replicas would copy that. */
  async #save(port: number): Promise<void> {
    const { role, status } = this.board.at(port)
    if (role === 'sentinel' || status !== 'running') return
    const connection = await connectTo(placeOf(this.folder, port)).catch(() => undefined)
    // A node that doesn't answer may be restarted for just that reason.
    await connection?.send(['SAVE'], SAVING_TIMEOUT_MS).catch(() => undefined)
    connection?.close()
    this.#savedAtMs.set(port, this.#snapshotTimeMs(port))
  }

  #snapshotOf(port: number): string {
    return join(this.folder.nodeFolder(port), SNAPSHOT)
  }

  #snapshotTimeMs(port: number): number | undefined {
    return statSync(this.#snapshotOf(port), { throwIfNoEntry: false })?.mtimeMs
  }
}
