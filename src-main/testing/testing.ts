import { type FaultCalls, faultCalls } from '../sandbox/faults/fault-calls.ts'
import type { Address, SandboxFacts } from '../sandbox/facts.ts'
import { SandboxRefusal } from '../sandbox/refusal.ts'
import { stopLender } from './lender-link.ts'
import { hookInto, type RunnerHooks } from './runners.ts'
import { orderOf, type TestSandboxOptions } from './test-options.ts'
import { Turn } from './turn.ts'

/*
 * `slotscope/testing`. It only talks to the process that has the sandboxes (lender.ts). So it is small, jest can load it as CommonJS, and fake
 * timers never reach a node.
 */

export { SandboxRefusal }
export type { RunnerHooks, TestSandboxOptions }

/** The sandbox of a test file. It can be used in tests and hooks, but not while the file is loaded. */
export interface TestSandbox extends SandboxFacts, FaultCalls {
  /** Resolves when it is this file's turn. Only a top-level `before` of node:test needs it, because that doesn't wait for the hooks before it. */
  ready(): Promise<void>
  /** Removes all keys, scripts and functions, and mends whatever was broken or changed. */
  clean(): Promise<void>
  /** Starts empty nodes beside those of a cluster. They wait until something lets them join. */
  addNodes(count?: number): Promise<readonly Address[]>
  /** Ends a node that has not joined or has left the cluster, and deletes its data. */
  removeNode(port: number): Promise<void>
}

/**
 * Gives the tests of a file, or of a `describe`, a sandbox that is clean and whole before each test. The files of a run take turns on one.
 * @param hooks `{ beforeAll, beforeEach, afterAll }` of vitest or jest, or `{ before, beforeEach, after }` of node:test or mocha
 * @throws SandboxRefusal BAD_OPTIONS
 */
export function useSandbox(hooks: RunnerHooks, options: TestSandboxOptions = {}): TestSandbox {
  const turn = new Turn(orderOf(options))
  hookInto(hooks, turn, options.cleanBetweenTests ?? true)
  return {
    get name() {
      return turn.facts.name
    },
    get addresses() {
      return turn.facts.addresses
    },
    get sentinels() {
      return turn.facts.sentinels
    },
    get primaryName() {
      return turn.facts.primaryName
    },
    get tls() {
      return turn.facts.tls
    },
    get password() {
      return turn.facts.password
    },
    get nodes() {
      return turn.facts.nodes
    },
    get faults() {
      return turn.facts.faults
    },
    ...faultCalls(async (fault) => void (await turn.ask({ verb: 'fault', fault }))),
    ready: () => turn.begin(),
    clean: () => turn.clean(),
    addNodes: async (count) => (await turn.ask({ verb: 'add-nodes', count })) ?? [],
    removeNode: async (port) => void (await turn.ask({ verb: 'remove-node', port })),
  }
}

/** For a runner's global teardown: stops the run's sandboxes and waits for that. Without it they stop a moment after the runner has ended. */
export function stopSandboxes(): Promise<void> {
  return stopLender(process.pid)
}
