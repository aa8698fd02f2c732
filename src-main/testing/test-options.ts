import { resolve } from 'node:path'
import type { SandboxOptions } from '../sandbox/options.ts'
import { SandboxRefusal } from '../sandbox/refusal.ts'

/** With the first three, data that somebody has kept could be flushed. Functions can't be sent to another process. */
const REFUSED = ['name', 'keep', 'folder', 'onChange', 'onProgress'] as const

export type SharedOptions = Omit<SandboxOptions, (typeof REFUSED)[number]>

export interface TestSandboxOptions extends SharedOptions {
  /** How many files may run at once, each on a sandbox of its own; 1 when left out. */
  readonly parallel?: number | undefined
  /** With false, the sandbox is only cleaned before the file's first hook, and by `clean()`. */
  readonly cleanBetweenTests?: boolean | undefined
}

/** What a test file asks for. */
export interface Order {
  /** In the order of their names, so that equal options are equal as JSON. */
  readonly options: SharedOptions
  readonly parallel: number
}

/** @throws SandboxRefusal BAD_OPTIONS */
export function orderOf({ parallel = 1, cleanBetweenTests: _, ...options }: TestSandboxOptions): Order {
  if (!Number.isInteger(parallel) || parallel < 1)
    throw new SandboxRefusal('BAD_OPTIONS', `parallel is a whole number from 1 on, not ${JSON.stringify(parallel)}`)
  if (parallel > 1 && options.port !== undefined)
    throw new SandboxRefusal(
      'BAD_OPTIONS',
      "sandboxes that run at once can't have the same port; leave out port or parallel",
    )
  const acl = typeof options.acl === 'string' ? resolve(options.acl) : options.acl
  return { options: sharedOptions({ ...options, acl }), parallel }
}

/** @throws SandboxRefusal BAD_OPTIONS */
export function sharedOptions(options: SandboxOptions): SharedOptions {
  const refused = REFUSED.find((name) => options[name] !== undefined)
  if (refused !== undefined)
    throw new SandboxRefusal(
      'BAD_OPTIONS',
      `a sandbox that test files share has no option "${refused}"; startSandbox() has`,
    )
  return Object.fromEntries(Object.entries(options).sort(([one], [other]) => (one < other ? -1 : 1)))
}
