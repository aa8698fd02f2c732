import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { asciiLower, asciiTrim } from '../shared/ascii.ts'
import { appDataFolder } from '../shared/system/app-data.ts'
import type { StandingFaults } from './faults/fault-data.ts'
import { hiddenHostOf } from './faults/hidden-address.ts'
import { emptyFolder, hasLock, holderOf, lockFolder, unlockFolder } from './folder-lock.ts'
import { HOST } from './host.ts'
import { sandboxMessages } from './messages.ts'
import type { NodeRole } from './modes/mode.ts'
import type { SandboxModeName } from './modes/modes.ts'
import { SandboxRefusal } from './refusal.ts'
import type { SandboxNode } from './snapshot.ts'

const DESCRIPTION_FILE = 'sandbox.json'

/** What a sandbox writes about itself, for `slotscope sandbox list` and for a later start on kept data. */
export interface SandboxDescription {
  readonly name: string
  readonly engine: string
  /** Missing in folders of older versions, which only knew clusters. */
  readonly mode?: SandboxModeName | undefined
  /** The mode of its first start. It differs from `mode` once empty nodes have been made a cluster. */
  readonly firstMode?: SandboxModeName | undefined
  readonly masters: number
  readonly replicas: number
  readonly chain?: boolean | undefined
  readonly ports: readonly number[]
  /** The port that its first start was given or chose first. Missing where the first node still has it. */
  readonly firstPort?: number | undefined
  /** The nodes as they were last, in the order of the ports. Missing in folders of older versions, and until the sandbox is ready. */
  readonly nodes?: readonly SandboxNode[] | undefined
  /** The last known role of each node, in the order of the ports. Missing in folders of older versions, and until the sandbox is ready. */
  readonly roles?: readonly NodeRole[] | undefined
  /** The data stays when the sandbox stops, even if it crashes. */
  readonly keep: boolean
  /** Whether the nodes have append-only files. Those of older versions have snapshots only, and would ignore them if they were told to append. */
  readonly appendOnly?: boolean | undefined
  readonly relay?: boolean | undefined
  /** The faults that stand while it runs. Missing until there has been one. */
  readonly faults?: StandingFaults | undefined
  /** Where the running sandbox takes requests; undefined until it is ready. */
  readonly control?: string | undefined
}

/** The role of each node, in the order of the ports. */
export function rolesIn({ ports, roles, masters }: SandboxDescription): readonly NodeRole[] {
  return roles ?? ports.map((_, index) => (index < masters ? 'primary' : 'replica'))
}

/** The nodes as they were last. */
export function nodesIn(description: SandboxDescription): readonly SandboxNode[] {
  const roles = rolesIn(description)
  return (
    description.nodes ??
    description.ports.map((port, index) => ({
      nodeId: '',
      host: HOST,
      port,
      role: roles[index] ?? 'replica',
      membership: 'member',
      status: 'running',
      reason: undefined,
    }))
  )
}

/** The folder of one sandbox, locked for this process until `release`. */
export interface DataFolder {
  readonly name: string
  readonly path: string
  /** What an earlier run that kept its data wrote about itself; undefined in a fresh folder. */
  readonly kept: SandboxDescription | undefined
  /** The folder of the node on that client port, created if missing. */
  nodeFolder(port: number): string
  removeNodeFolder(port: number): void
  describe(description: SandboxDescription): void
  /** Unlocks the folder, and deletes the data unless `keep` is set. Idempotent. */
  release(options: { keep: boolean }): void
}

/**
 * Takes the folder of the sandbox called `name`, or of the first free "sandbox-N". Removes what a crashed run left behind, but not data
 * that was kept on purpose.
 * @throws SandboxRefusal NAME_TAKEN while another run holds it
 */
export function takeDataFolder(name: string | undefined, root = sandboxesFolder()): DataFolder {
  mkdirSync(root, { recursive: true, mode: 0o700 })
  if (name !== undefined) return take(root, name)
  for (let number = 1; ; number++) {
    const candidate = `sandbox-${number}`
    const path = join(root, candidate)
    if (readKept(path) !== undefined || isDamaged(path) || lockFolder(path) !== undefined) continue
    const folder = lockedFolder(candidate, path)
    if (folder.kept === undefined) return folder
    // Another process has kept data there in the meantime.
    folder.release({ keep: true })
  }
}

/** Folder of all sandboxes' data. */
export function sandboxesFolder(): string {
  return join(appDataFolder(), 'sandboxes')
}

export interface SandboxListing {
  readonly name: string
  readonly path: string
  /** The process that runs it; undefined if only its kept data is there. */
  readonly pid: number | undefined
  readonly description: SandboxDescription | undefined
}

/** Every sandbox of this user that is running on this machine, and every one whose data was kept. */
export function listSandboxes(root = sandboxesFolder()): SandboxListing[] {
  return foldersIn(root)
    .map((entry) => {
      const path = join(root, entry)
      return { name: entry, path, pid: holderOf(path), description: readDescription(path) }
    })
    .filter(({ pid, path }) => pid !== undefined || readKept(path) !== undefined)
    .map((found) => ({ ...found, name: found.description?.name ?? found.name }))
}

export interface LeftNodeFolder {
  readonly path: string
  /** Where its node takes clients, even without a relay. */
  readonly host: string
  readonly port: number
  readonly isKept: boolean
}

/** The node folders of sandboxes whose process is gone. Embedded nodes are left out: they ended with that process. */
export function leftNodeFolders(root = sandboxesFolder(), liveControls: readonly string[] = []): LeftNodeFolder[] {
  return foldersIn(root).flatMap((entry) => {
    const path = join(root, entry)
    const description = readDescription(path)
    if (
      holderOf(path) !== undefined ||
      description?.engine === 'embedded' ||
      liveControls.includes(description?.control ?? '')
    )
      return []
    const isKept = readKept(path) !== undefined
    return foldersIn(path).flatMap((node) => {
      const port = Number(/^node-(\d+)$/.exec(node)?.[1] ?? 0)
      return port === 0
        ? []
        : [{ path: join(path, node), host: description?.relay === true ? hiddenHostOf(port) : HOST, port, isKept }]
    })
  })
}

/**
 * Deletes for good the kept data of a sandbox that is not running.
 * @throws SandboxRefusal NAME_TAKEN while it runs, NOT_FOUND if there is no such data
 */
export function removeKept(name: string, root = sandboxesFolder()): void {
  if (!listSandboxes(root).some((listing) => listing.name === name))
    throw new SandboxRefusal('NOT_FOUND', sandboxMessages.noData(name))
  // Under the lock, so that nobody can start on this data meanwhile.
  take(root, name).release({ keep: false })
}

export interface Leftover {
  readonly name: string
  /** False if its description is damaged, so that its data may have been kept on purpose. */
  readonly isRemoved: boolean
  /** Where it took requests. */
  readonly control: string | undefined
}

/** Where the sandboxes took requests whose process is not to be seen. One that runs in another container still does. */
export function leftControls(root = sandboxesFolder()): string[] {
  return foldersIn(root).flatMap((entry) =>
    holderOf(join(root, entry)) === undefined ? (readDescription(join(root, entry))?.control ?? []) : [],
  )
}

/** Deletes the folders of sandboxes whose process is gone, except kept data. @param liveControls of those that run all the same */
export function removeLeftFolders(liveControls: readonly string[], root = sandboxesFolder()): Leftover[] {
  return foldersIn(root).flatMap((entry) => {
    const path = join(root, entry)
    if (liveControls.includes(readDescription(path)?.control ?? '')) return []
    // A folder with neither is not a sandbox's.
    if (!hasLock(path) && !existsSync(join(path, DESCRIPTION_FILE))) return []
    if (readKept(path) !== undefined || lockFolder(path) !== undefined) return []
    const description = readDescription(path)
    const isRemoved = description === undefined ? !isDamaged(path) : description.keep === false
    if (isRemoved) emptyFolder(path)
    unlockFolder(path)
    return description?.keep ? [] : { name: description?.name ?? entry, isRemoved, control: description?.control }
  })
}

function take(root: string, name: string): DataFolder {
  const path = join(root, folderName(name))
  const holder = lockFolder(path)
  if (holder !== undefined) throw new SandboxRefusal('NAME_TAKEN', sandboxMessages.alreadyRunning(name, holder))
  if (!isDamaged(path)) return lockedFolder(name, path)
  unlockFolder(path)
  throw new SandboxRefusal('NODE_FAILED', sandboxMessages.damagedDescription(join(path, DESCRIPTION_FILE)))
}

function lockedFolder(name: string, path: string): DataFolder {
  const kept = readKept(path)
  if (kept === undefined) emptyFolder(path)
  return new LockedFolder(name, path, kept)
}

class LockedFolder implements DataFolder {
  readonly name: string
  readonly path: string
  readonly kept: SandboxDescription | undefined
  #isReleased = false

  constructor(name: string, path: string, kept: SandboxDescription | undefined) {
    this.name = name
    this.path = path
    this.kept = kept
  }

  nodeFolder(port: number): string {
    const folder = join(this.path, `node-${port}`)
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    return folder
  }

  removeNodeFolder(port: number): void {
    rmSync(join(this.path, `node-${port}`), { recursive: true, force: true })
  }

  describe(description: SandboxDescription): void {
    if (this.#isReleased) return
    // As a whole: a half-written description would count as none, and kept data without a description are deleted.
    const path = join(this.path, DESCRIPTION_FILE)
    writeFileSync(`${path}.new`, JSON.stringify(description))
    renameSync(`${path}.new`, path)
  }

  release({ keep }: { keep: boolean }): void {
    if (this.#isReleased) return
    this.#isReleased = true
    if (!keep) emptyFolder(this.path)
    unlockFolder(this.path)
  }
}

/** Some systems don't tell folders apart by case or spaces, so names that differ only in these share a folder. */
function folderName(name: string): string {
  return asciiLower(asciiTrim(name)).replaceAll(' ', '_')
}

/** Then nobody knows whether its data were kept on purpose. */
function isDamaged(path: string): boolean {
  return readDescription(path) === undefined && existsSync(join(path, DESCRIPTION_FILE))
}

function readKept(path: string): SandboxDescription | undefined {
  const description = readDescription(path)
  return description?.keep === true ? description : undefined
}

function readDescription(path: string): SandboxDescription | undefined {
  const read = readJson(join(path, DESCRIPTION_FILE)) as Partial<SandboxDescription> | undefined
  return typeof read?.name === 'string' && Array.isArray(read.ports) ? (read as SandboxDescription) : undefined
}

/** A file that a dying process left half-written counts as missing. */
function readJson(path: string): unknown {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) ?? undefined
  } catch {
    return undefined
  }
}

function foldersIn(root: string): string[] {
  try {
    return readdirSync(root, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map((entry) => entry.name)
  } catch {
    return []
  }
}
