import type { Bytes } from '../../engine/bytes.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import { type CommandFacts, factsOf } from '../command-facts.ts'
import { type Greeting, keyOf } from '../greeting.ts'
import { LinkSet } from '../link-pool.ts'
import { GreetingRefused, NodeLink } from '../node-link.ts'
import type { ProxyParts } from '../proxy-parts.ts'
import { failureReply, isError } from '../replies.ts'
import type { Visitor } from '../report/recorder.ts'
import { Errand, PATIENCE_MS } from './errand.ts'

const RETRY_PAUSE_MS = 100

/** Takes the commands of one application's connection to the nodes, as the user that it has logged in as. */
export class Courier {
  readonly parts: ProxyParts
  readonly visitor: Visitor
  greeting: Greeting
  /** For blocking commands and transactions, which hold up a link or leave something on it. */
  ownLinks: LinkSet
  isClosed = false
  #share: { readonly links: LinkSet; release(): void }
  readonly #unlisten: () => void

  constructor(parts: ProxyParts, visitor: Visitor) {
    this.parts = parts
    this.visitor = visitor
    this.greeting = parts.greeting
    this.#share = parts.pool.borrow(parts.greeting)
    this.ownLinks = new LinkSet(parts.path, parts.greeting)
    this.#unlisten = parts.map.onRead((gone) => gone.forEach((node) => this.ownLinks.closeIfSilent(node)))
  }

  readonly isWanted = (): boolean => !this.isClosed

  factsOf(name: string, args: readonly Bytes[]): CommandFacts {
    return factsOf(name, args, this.parts.map.commands)
  }

  errand(command: CommandFacts, node?: NodeAddress): Errand {
    return new Errand(command, this.parts, command.mayBlock ? this.ownLinks : this.#share.links, this.visitor, node)
  }

  /** The reply of the node that serves the command's slot, or of any primary if it has none. */
  ask(command: CommandFacts): Promise<Bytes> {
    return this.errand(command).finish(this.isWanted)
  }

  /**
   * One reply from each primary. It waits for those that can't answer, or for their successors. The others are not asked again: a second
   * FLUSHALL would delete what was written since the first. @returns the first error instead, if there is one
   */
  async askAll(command: CommandFacts): Promise<Bytes[] | Bytes> {
    const { map } = this.parts
    const startedAtMs = performance.now()
    const replies = new Map<NodeAddress, Bytes>()
    // Nodes don't redirect commands without keys, so nothing else would tell of a new primary.
    for (await map.refresh(0); ; await map.refresh()) {
      const { primaries } = map
      const errands = await Promise.all(primaries.filter((node) => !replies.has(node)).map((node) => new Promise<Errand>((resolve) => this.errand(command, node).send(resolve))))
      for (const { node, reply } of errands) if (reply !== undefined && !reply.startsWith('-READONLY')) replies.set(node, reply)
      const late = errands.filter(({ node }) => !replies.has(node))
      const all = primaries.map((node) => replies.get(node)!)
      if (late.length === 0) return all.find(isError) ?? all
      const hopeless = late.map((errand) => errand.hopelessReply()).find((reply) => reply !== undefined)
      if (hopeless !== undefined) return hopeless
      if (this.isClosed || performance.now() - startedAtMs > PATIENCE_MS) return late[0]!.finish(() => false)
    }
  }

  /**
   * Sends a command that changes the greeting, and takes the new greeting if the node accepts it. That happens on a new link: a shared one
   * would still work with a password that is no longer valid.
   */
  async greet(args: readonly Bytes[], greeting: Greeting): Promise<Bytes> {
    const { map, path } = this.parts
    const startedAtMs = performance.now()
    for (;;) {
      const link = new NodeLink(map.home, path, this.greeting)
      const reply = await link.ask(args).catch((failure: Error) => failure).finally(() => link.close())
      if (typeof reply === 'string') {
        // New links would end a WATCH.
        if (!isError(reply) && keyOf(greeting) !== keyOf(this.greeting)) this.take(greeting)
        return reply
      }
      if (reply instanceof GreetingRefused) return reply.reply
      if (this.isClosed || performance.now() - startedAtMs > PATIENCE_MS) return failureReply(reply)
      await Promise.all([map.refresh(), new Promise((resolve) => setTimeout(resolve, RETRY_PAUSE_MS))])
    }
  }

  take(greeting: Greeting): void {
    if (this.isClosed) return
    const before = this.#share
    this.greeting = greeting
    this.#share = this.parts.pool.borrow(greeting)
    before.release()
    this.ownLinks.close()
    this.ownLinks = new LinkSet(this.parts.path, greeting)
  }

  close(): void {
    this.isClosed = true
    this.#unlisten()
    this.#share.release()
    this.ownLinks.close()
  }
}
