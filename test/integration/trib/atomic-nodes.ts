import type { ChildProcess } from 'node:child_process'
import { describe } from 'vitest'
import { type Finished, slotscope } from '../../tools/support/program.ts'
import { isKindMissing, KIND_NAMES, type ServerKind } from '../../tools/support/server-kinds.ts'

export const SLOTS = 4
export const COMMANDS = { valkey: 'CLUSTER MIGRATESLOTS', redis: 'CLUSTER MIGRATION IMPORT' } as const

export interface AtomicNodes {
  readonly name: string
  readonly kind: ServerKind
  readonly dialect: keyof typeof COMMANDS
  readonly arguments: readonly string[]
}

function embedded(dialect: AtomicNodes['dialect']): AtomicNodes {
  return {
    name: `the commands of ${dialect}`,
    kind: 'slotscope',
    dialect,
    arguments: ['--atomic-slot-migration', dialect],
  }
}

function real(kind: ServerKind, dialect: AtomicNodes['dialect']): AtomicNodes {
  return { name: KIND_NAMES[kind], kind, dialect, arguments: [] }
}

export const EMBEDDED = { valkey: embedded('valkey'), redis: embedded('redis') }
export const REAL = { valkey: real('valkey-9', 'valkey'), redis: real('redis-8.8', 'redis') }
export const NODES = [...Object.values(EMBEDDED), ...Object.values(REAL)]

/** A suite for each, which `%s` names in the title. It is skipped where that server is missing. */
export function describeAtomic(all: readonly AtomicNodes[], title: string, suite: (nodes: AtomicNodes) => void): void {
  for (const nodes of all)
    describe.skipIf(isKindMissing(nodes.kind, 'atomic slot migration of real servers'))(
      title.replace('%s', nodes.name),
      () => suite(nodes),
    )
}

/** Runs trib, and does something as soon as it prints what fits. */
export function onceSaid(
  argv: readonly string[],
  word: RegExp,
  journalFolder: string,
  act: (trib: ChildProcess) => void,
): Promise<Finished> {
  return slotscope(['trib', ...argv], {
    env: { XDG_DATA_HOME: journalFolder },
    timeoutMs: 60_000,
    onOutput: (text, child) => {
      if (word.test(text)) act(child)
    },
  })
}
