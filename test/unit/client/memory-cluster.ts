import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { COMMAND_ROWS } from './command-rows.ts'
import { MemoryNodes, nodeAt, type Answer, type Said } from './memory-nodes.ts'

/** Which node serves a slot: 1, 2 and 3 have a third each. */
export function ownerOf(slot: number): number {
  return slot <= 5460 ? 1 : slot <= 10922 ? 2 : 3
}

export function idAt(port: number): string {
  return String(port).repeat(40)
}

/** CLUSTER SLOTS; node 5 is the replica of node 2. */
export const SLOTS: Said = [
  [0, 5460, [nodeAt(1).host, 1, idAt(1)]],
  [5461, 10922, [nodeAt(2).host, 2, idAt(2)], [nodeAt(5).host, 5, idAt(5)]],
  [10923, 16383, [nodeAt(3).host, 3, idAt(3)]],
]

export function moved(slot: number, port: number): Said {
  return { error: `MOVED ${slot} ${nodeAt(port).host}:${port}` }
}

/**
 * Three primaries that answer each command with their port, or send it on by its first key.
 * @param special what a test wants to be answered otherwise; undefined leaves it to the cluster
 */
export function memoryCluster(
  special: (command: readonly string[], port: number) => Said | undefined = () => undefined,
): MemoryNodes {
  const answer: Answer = (command, port) => {
    const wanted = special(command, port)
    if (wanted !== undefined) return wanted
    const [name = '', second = '', ...rest] = command
    if (second === 'DOCS') return { error: 'ERR Unknown subcommand' }
    if (name === 'COMMAND') return second === 'GETKEYS' ? [rest.at(-1)!] : COMMAND_ROWS
    if (name === 'CLUSTER') return second === 'SLOTS' ? SLOTS : idAt(port)
    if (!/^(get|set|incr|mget)$/i.test(name)) return String(port)
    const slot = keySlot(second)
    return ownerOf(slot) === port ? String(port) : moved(slot, ownerOf(slot))
  }
  return new MemoryNodes(answer)
}
