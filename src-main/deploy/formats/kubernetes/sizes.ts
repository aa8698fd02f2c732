import { DeployRefusal, numberSetting } from '../../blueprint.ts'
import type { Deployment } from '../../deployment.ts'
import type { ExportWarning } from '../../export-data.ts'
import { deployMessages } from '../../messages.ts'
import { warnIf } from '../../warnings.ts'

const MIB = 1024 ** 2
const UNITS = { Ti: 1024 ** 4, Gi: 1024 ** 3, Mi: MIB } as const
const USUAL_MEMORY_BYTES = UNITS.Gi
const MIN_MEMORY_BYTES = 256 * MIB
const MIN_STORAGE_BYTES = 10 * UNITS.Gi
/** Buffers and fragmentation come on top of maxmemory. */
export const MIN_MEMORY_PER_MAXMEMORY = 1.25

/** A deployment whose maxmemory fits its pods. */
export interface Sized {
  readonly settings: readonly string[]
  /** As Kubernetes writes them. */
  readonly memory: string
  readonly storage: string
  readonly warnings: readonly ExportWarning[]
}

/** A pod gets twice its maxmemory, because saving forks the server. Its volume holds a snapshot and two append-only files. @throws DeployRefusal */
export function sizesOf({ settings, usedBytes, unmeasured = [], layout }: Deployment): Sized {
  const maxmemoryBytes = numberSetting(settings, 'maxmemory')
  const usualBytes =
    maxmemoryBytes > 0
      ? Math.max(roundUp(2 * maxmemoryBytes, MIB), MIN_MEMORY_BYTES)
      : Math.max(roundUp(4 * usedBytes, UNITS.Gi), USUAL_MEMORY_BYTES)
  const memoryBytes = layout.memory === undefined ? usualBytes : bytesOf(layout.memory)
  const leastBytes = Math.max(roundUp(MIN_MEMORY_PER_MAXMEMORY * maxmemoryBytes, MIB), 64 * MIB)
  if (memoryBytes < leastBytes) throw new DeployRefusal(deployMessages.tooLittleMemory(quantity(leastBytes)))
  const storageBytes =
    layout.storage === undefined
      ? Math.max(roundUp(2 * memoryBytes, UNITS.Gi), MIN_STORAGE_BYTES)
      : bytesOf(layout.storage)
  const addedMaxmemory = maxmemoryBytes > 0 ? undefined : `${Math.floor(memoryBytes / 2 / MIB)}mb`
  return {
    settings:
      addedMaxmemory === undefined
        ? settings
        : [...settings.filter((line) => !line.startsWith('maxmemory ')), `maxmemory ${addedMaxmemory}`],
    memory: quantity(memoryBytes),
    storage: quantity(storageBytes),
    warnings:
      addedMaxmemory === undefined
        ? []
        : [
            ...warnIf(true, 'maxmemory-added', addedMaxmemory),
            ...warnIf(usedBytes > memoryBytes / 2, 'memory-exceeded', `${Math.ceil(usedBytes / MIB)}mb`),
            ...warnIf(unmeasured.length > 0, 'memory-unread', unmeasured.join(', ')),
          ],
  }
}

function roundUp(bytes: number, unitBytes: number): number {
  return Math.ceil(bytes / unitBytes) * unitBytes
}

function bytesOf(text: string): number {
  const found = /^([1-9]\d{0,5})(Mi|Gi|Ti)$/.exec(text)
  if (found === null) throw new DeployRefusal(deployMessages.badSize)
  return Number(found[1]) * UNITS[found[2] as keyof typeof UNITS]
}

function quantity(bytes: number): string {
  const [unit, unitBytes] = Object.entries(UNITS).find(([, each]) => bytes % each === 0)!
  return `${bytes / unitBytes}${unit}`
}
