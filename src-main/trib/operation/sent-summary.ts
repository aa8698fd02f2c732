import { asciiLower, asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { commandText } from '../../client/commands/command-text.ts'
import { isKnownToLook } from '../../client/commands/command-effect.ts'
import { sortedRanges, rangesText } from '../../shared/slots.ts'
import { plural } from '../../shared/plural.ts'
import type { SentCommands } from '../trib-node.ts'

/** Commands that only read keys. */
const READING = new Set([
  'dbsize',
  'debug',
  'dump',
  'exists',
  'get',
  'getrange',
  'hgetall',
  'hlen',
  'hscan',
  'llen',
  'lrange',
  'mget',
  'object',
  'pexpiretime',
  'pttl',
  'scan',
  'scard',
  'smembers',
  'sscan',
  'strlen',
  'ttl',
  'type',
  'xinfo',
  'xlen',
  'xrange',
  'xrevrange',
  'zcard',
  'zrange',
  'zscan',
])
/** Commands about keys: their number says enough, and their values are nobody's business. */
const ABOUT_KEYS = /^(?:migrate|restore|restore-asking|del|eval|evalsha)$/i
/** Enough for the first two words of a command. */
const START_BYTES = 60

interface Group {
  readonly node: string
  readonly words: string
  times: number
  keyCount: number
  readonly slots: number[]
}

/** Commands that change something, summed up: SETSLOT by ranges of slots, and those about keys by the number of keys. */
export class SentSummary {
  private groups = new Map<string, Group>()

  /** @returns false if all of them only look */
  add(node: string, commands: SentCommands): boolean {
    if ('encoded' in commands) return this.addEncoded(node, commands)
    let last: { readonly command: readonly Bytes[]; readonly isChange: boolean; readonly setsSlot: boolean } | undefined
    let isAnyChange = false
    const slotGroups = new Map<Bytes | undefined, { readonly nodeId: Bytes | undefined; readonly group: Group }>()
    for (const command of commands) {
      // Most writes hold many commands of one kind.
      if (last === undefined || command[0] !== last.command[0] || command[1] !== last.command[1])
        last = { command, isChange: changes(command), setsSlot: setsSlot(command) }
      if (last.setsSlot) {
        // A move sends tens of thousands that differ only in their slot.
        let known = slotGroups.get(command[3])
        if (known === undefined || known.nodeId !== command[4])
          slotGroups.set(
            command[3],
            (known = { nodeId: command[4], group: this.group(node, command.slice(3).join(' ')) }),
          )
        known.group.slots.push(Number(command[2]))
      } else if (keyCountOf(command) === 0) continue
      else if (last.isChange) this.addCommand(node, command)
      isAnyChange ||= last.isChange
    }
    return isAnyChange
  }

  /** The lines for all that was added since the last time. */
  take(): string[] {
    const lines = [...this.groups.values()].map(lineOf)
    this.groups = new Map()
    return lines
  }

  private addEncoded(node: string, { encoded, count }: Extract<SentCommands, { encoded: unknown }>): boolean {
    // Each word of a command comes after a line with its length.
    const words = encoded
      .slice(0, START_BYTES)
      .toString()
      .split('\r\n')
      .filter((_, line) => line === 2 || line === 4)
    if (count === 0 || !changes(words)) return false
    this.group(node, asciiUpper(words[0]!)).keyCount += count
    return true
  }

  private addCommand(node: string, command: readonly Bytes[]): void {
    const name = command[0]!
    if (ABOUT_KEYS.test(name)) this.group(node, asciiUpper(name)).keyCount += keyCountOf(command)
    else this.group(node, asciiLower(name) === 'script' ? 'SCRIPT LOAD' : commandText(command)).times += 1
  }

  private group(node: string, words: string): Group {
    const id = `${node} ${words}`
    const known = this.groups.get(id) ?? { node, words, times: 0, keyCount: 0, slots: [] }
    this.groups.set(id, known)
    return known
  }
}

function changes(command: readonly Bytes[]): boolean {
  return !isKnownToLook(command) && !READING.has(asciiLower(command[0]!))
}

function setsSlot([name = '', second = '']: readonly Bytes[]): boolean {
  return asciiLower(name) === 'cluster' && asciiLower(second) === 'setslot'
}

/** 0 for a MIGRATE without keys, which only asks for the right to run it. */
function keyCountOf(command: readonly Bytes[]): number {
  if (asciiLower(command[0]!) !== 'migrate') return 1
  const at = command.indexOf('KEYS')
  return at === -1 ? 1 : command.length - at - 1
}

function lineOf({ node, words, times, keyCount, slots }: Group): string {
  if (slots.length > 0) return `${node}> CLUSTER SETSLOT ${rangesText(sortedRanges(slots))} ${words}`
  if (words === 'EVAL')
    return `${node}> EVAL: the script that hands slots over, ${keyCount === 1 ? 'once' : `${keyCount} times`}`
  if (words === 'EVALSHA')
    return `${node}> EVALSHA: the script that places and drops copies, for ${plural(keyCount, 'key')}`
  if (keyCount > 0) return `${node}> ${words}: ${plural(keyCount, 'key')}`
  return times === 1 ? `${node}> ${words}` : `${node}> ${words} (${times} times)`
}
