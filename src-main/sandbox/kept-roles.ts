import { isDeepStrictEqual } from 'node:util'
import type { NodeAddress } from '../shared/address.ts'
import type { DataFolder } from './data-folder.ts'
import type { NodeRole } from './modes/mode.ts'
import type { NodeBoard } from './node-board.ts'
import { primaryIn, setPrimaryIn } from './node-files.ts'
import { placesOf } from './places.ts'
import { RoleWatch } from './role-watch.ts'

/** Follows the roles that nodes have at the moment, on the board of their sandbox. */
export interface RoleKeeper {
  /** Notes the roles as they are now. For before a node stops, whose role may have changed in the last second. */
  note(): Promise<void>
  close(): void
}

/** For servers that have files: what they write down decides in which role they start again. */
export class KeptRoles implements RoleKeeper {
  readonly #folder: DataFolder
  readonly #board: NodeBoard
  readonly #watch: RoleWatch

  constructor(folder: DataFolder, board: NodeBoard) {
    this.#folder = folder
    this.#board = board
    this.#watch = new RoleWatch(
      () => placesOf(folder, this.#runningServers),
      (port, primary) => this.#onRole(port, primary),
    )
  }

  note(): Promise<void> {
    return this.#watch.look()
  }

  close(): void {
    this.#watch.close()
  }

  get #runningServers(): number[] {
    return this.#board.list
      .filter(({ role, status }) => role !== 'sentinel' && status === 'running')
      .map(({ port }) => port)
  }

  /** Only Sentinel tells servers to rewrite their files. A user who gives a server another role rarely thinks of it. */
  #onRole(port: number, primary: NodeAddress | undefined): void {
    const folder = this.#folder.nodeFolder(port)
    if (!isDeepStrictEqual(primaryIn(folder), primary)) setPrimaryIn(folder, primary)
    this.#board.identify([
      { port, nodeId: '', role: primary === undefined ? 'primary' : 'replica' },
      ...this.#replaced(port, primary),
    ])
  }

  /** Where sentinels watch, a primary that ended and was replaced will be a replica when it comes back. */
  #replaced(port: number, primary: NodeAddress | undefined): { port: number; nodeId: string; role: NodeRole }[] {
    const { list } = this.#board
    if (primary !== undefined || !list.some(({ role }) => role === 'sentinel')) return []
    const ended = list.filter(
      (node) =>
        node.port !== port && node.role === 'primary' && node.status !== 'running' && node.status !== 'starting',
    )
    return ended.map((node) => ({ port: node.port, nodeId: '', role: 'replica' }))
  }
}
