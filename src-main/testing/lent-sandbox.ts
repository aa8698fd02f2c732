import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TLS_FILES, TLS_FOLDER } from '../sandbox/access/tls-files.ts'
import { type Address, factsOf, type SandboxFacts } from '../sandbox/facts.ts'
import { HOST } from '../sandbox/host.ts'
import { besideTests } from '../sandbox/options.ts'
import { setAside } from '../sandbox/ports.ts'
import { SandboxRefusal } from '../sandbox/refusal.ts'
import { Sandbox } from '../sandbox/sandbox.ts'
import { flushIfUnchanged, setupOf } from './flush.ts'
import type { Wish } from './messages.ts'
import type { SharedOptions } from './test-options.ts'

/** What the clients of a test file hold on to, and so must stay when the nodes are replaced. */
interface Lasting {
  readonly port: number
  /** By the names of their files. */
  readonly certificates: ReadonlyMap<string, Buffer>
}

interface Running {
  readonly sandbox: Sandbox
  readonly facts: SandboxFacts
  /** How its nodes were set up when they were new. */
  readonly setup: string
}

/**
 * A sandbox that test after test finds as it was at first. If only its data have changed, they are flushed. Otherwise new nodes take the old
 * ones' ports: that is quicker than failing back, and undoes whatever a test has done.
 */
export class LentSandbox {
  readonly options: SharedOptions
  readonly #onChange: (facts: SandboxFacts) => void
  /** The last one that was started. It may not be ready yet, or have failed. */
  #sandbox: Sandbox | undefined
  #running: Running | undefined
  #lasting: Lasting | undefined
  #hadFault = false
  #isStopped = false
  #queue: Promise<unknown> = Promise.resolve()

  constructor(options: SharedOptions, onChange: (facts: SandboxFacts) => void) {
    this.options = options
    this.#onChange = onChange
  }

  get facts(): SandboxFacts | undefined {
    return this.#running?.facts
  }

  /** One after the other, so that nothing that a test has left unfinished happens after the cleaning. @returns the nodes that it added */
  grant(wish: Wish): Promise<readonly Address[] | undefined> {
    const granted = this.#queue.then(async () => (await this.#carryOut(wish)) ?? undefined)
    this.#queue = granted.catch(() => undefined)
    return granted
  }

  /** Its ports stay set aside until this process ends. */
  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#sandbox?.stop()
    await this.#queue
  }

  async #carryOut(wish: Wish): Promise<readonly Address[] | void> {
    if (wish.verb === 'clean') return this.#clean()
    const sandbox = this.#running?.sandbox
    if (sandbox === undefined) throw new SandboxRefusal('UNSUPPORTED', 'the sandbox could not be started')
    if (wish.verb === 'add-nodes') return sandbox.addNodes(wish.count)
    if (wish.verb === 'remove-node') return sandbox.remove(wish.port)
    this.#hadFault = true
    await sandbox.inject(wish.fault)
  }

  async #clean(): Promise<void> {
    if (
      this.#running !== undefined &&
      !this.#hadFault &&
      (await flushIfUnchanged(this.#running.sandbox, this.#running.setup))
    )
      return
    this.#running = undefined
    this.#hadFault = false
    await this.#sandbox?.stop()
    if (this.#isStopped) throw new SandboxRefusal('CANCELLED', 'the test run is over')
    const sandbox = (this.#sandbox = this.#newSandbox())
    await sandbox.start()
    this.#lasting ??= await lastingOf(sandbox)
    this.#running = { sandbox, facts: factsOf(sandbox), setup: await setupOf(sandbox) }
  }

  /** It never has a name, so it never starts on kept data. */
  #newSandbox(): Sandbox {
    const sandbox: Sandbox = new Sandbox({
      ...besideTests(this.options),
      port: this.#lasting?.port ?? this.options.port,
      onChange: () => this.#running !== undefined && this.#onChange(this.#running.facts),
      // At this step the sandbox has its folder, and no node has read the certificates yet.
      onProgress: ({ step }) => {
        if (step === 'ports')
          for (const [name, content] of this.#lasting?.certificates ?? [])
            writeFileSync(join(sandbox.folder!, TLS_FOLDER, name), content)
      },
    })
    return sandbox
  }
}

async function lastingOf(sandbox: Sandbox): Promise<Lasting> {
  const ports = sandbox.snapshot.nodes.map(({ port }) => port)
  const names = factsOf(sandbox).tls === undefined ? [] : Object.values(TLS_FILES)
  await setAside(HOST, ports)
  return {
    port: ports[0]!,
    certificates: new Map(names.map((name) => [name, readFileSync(join(sandbox.folder!, TLS_FOLDER, name))])),
  }
}
