import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import type { CommandFlag } from '../commands/any-command.ts'
import { ReplyError } from '../reply-error.ts'
import { splitInlineArguments } from '../../shared/quoting/inline.ts'
import { pushArray } from './eval-scripts.ts'
import { FunctionMachine } from './function-machine.ts'
import { INVALID_NAME, isFunctionName, type ScriptFunction } from './function-loader.ts'
import { commandFlagsOf } from './script-flags.ts'
import type { ScriptCommands } from './script-commands.ts'
import { prepareRun } from './script-run.ts'
import type { ScriptingNode } from './scripting-node.ts'

/** A loaded library of functions. */
export interface Library {
  readonly name: Bytes
  /** The whole source, including the first line. */
  readonly source: Bytes
  readonly functions: ReadonlyMap<Bytes, ScriptFunction>
}

export type RestorePolicy = 'append' | 'replace' | 'flush'

/** The function libraries of a node (functions.c). They are saved and replicated as their sources. */
export class FunctionLibraries {
  private readonly node: ScriptingNode
  private readonly machine: FunctionMachine
  private readonly libraries = new Map<Bytes, Library>()
  /** All functions of all libraries, by {@link foldedName}. */
  private readonly functions = new Map<Bytes, ScriptFunction>()
  private generation = 0

  constructor(node: ScriptingNode, commands: ScriptCommands) {
    this.node = node
    this.machine = new FunctionMachine(node, commands)
  }

  get counts(): { readonly libraries: number; readonly functions: number } {
    return { libraries: this.libraries.size, functions: this.functions.size }
  }

  /** Memory used by the Lua machine; 0 before the first library. */
  get memoryBytes(): number {
    return this.machine.host.memoryBytes
  }

  all(): Iterable<Library> {
    return this.libraries.values()
  }

  *sources(): Iterable<Bytes> {
    for (const { source } of this.libraries.values()) yield source
  }

  /** Replaces all libraries. @throws ReplyError if one of the sources doesn't load; the old libraries are then kept. */
  replace(sources: readonly Bytes[]): void {
    this.restore(sources, 'flush')
  }

  /** Loads one library and returns its name (functionsCreateWithLibraryCtx). @throws ReplyError with the reason. */
  load(source: Bytes, mayReplace: boolean): Bytes {
    const name = libraryName(source)
    if (this.libraries.has(name) && !mayReplace) throw new ReplyError(`ERR Library '${name}' already exists`)
    this.reloadIfLost()
    this.adoptLoaded([[name, source]], () => [name])
    return name
  }

  delete(name: Bytes): void {
    if (!this.libraries.has(name)) throw new ReplyError('ERR Library not found')
    this.reloadIfLost()
    this.adopt([], [name])
  }

  flush(): void {
    this.libraries.clear()
    this.functions.clear()
    this.machine.discard()
  }

  /** Adds libraries as FUNCTION RESTORE does: all of them, or none if one is refused. @throws ReplyError with the reason. */
  restore(sources: readonly Bytes[], policy: RestorePolicy): void {
    // Every full sync and every load of a file comes here, and a Lua machine takes 10 to 30 ms to start.
    if (sources.length === 0 && this.libraries.size === 0) return
    this.reloadIfLost()
    this.adoptLoaded(namedSources(sources), (added) => {
      if (policy === 'flush') return [...this.libraries.keys()]
      const known = added.find((name) => this.libraries.has(name))
      if (known !== undefined && policy === 'append') throw new ReplyError(`ERR Library ${known} already exists`)
      return added
    })
  }

  /** The flags of a request that calls a function, once the function's own flags are known (fcallGetCommandFlags). */
  flagsFor(base: readonly CommandFlag[], name: Bytes): readonly CommandFlag[] {
    const found = this.functions.get(foldedName(name))
    return found === undefined ? base : commandFlagsOf(base, found.flags)
  }

  has(name: Bytes): boolean {
    return this.functions.has(foldedName(name))
  }

  /** Calls a function and writes the caller's reply. @throws ReplyError if there is none of that name, or it may not run here. */
  call(
    caller: Client,
    name: Bytes,
    call: {
      readonly command: readonly Bytes[]
      readonly isReadOnlyCommand: boolean
      readonly keys: readonly Bytes[]
      readonly argv: readonly Bytes[]
    },
  ): void {
    this.reloadIfLost()
    const found = this.functions.get(foldedName(name))
    if (found === undefined) throw new ReplyError('ERR Function not found')
    const run = prepareRun(this.node, {
      caller,
      name,
      command: call.command,
      flags: found.flags,
      isReadOnlyCommand: call.isReadOnlyCommand,
      keys: call.keys,
    })
    this.machine.host.invoke(run, (sandbox) => {
      sandbox.lua.pushRef(sandbox.lua.main, found.ref)
      pushArray(sandbox, call.keys)
      pushArray(sandbox, call.argv)
      return 2
    })
  }

  /**
   * Loads libraries and adds them. Given their names, `replacedBy` returns the names of the libraries that they replace.
   * @throws ReplyError if one of them is refused; the machine then keeps nothing of them.
   */
  private adoptLoaded(
    sources: Iterable<readonly [name: Bytes, source: Bytes]>,
    replacedBy: (names: readonly Bytes[]) => readonly Bytes[],
  ): void {
    const loaded = new Map<Bytes, Library>()
    const { generation } = this.machine
    try {
      for (const [name, source] of sources)
        loaded.set(name, { name, source, functions: this.machine.load(source.slice(source.indexOf('\n'))) })
      this.adopt([...loaded.values()], replacedBy([...loaded.keys()]))
    } catch (error) {
      for (const { functions } of loaded.values()) this.machine.release(functions.values(), generation)
      throw error
    }
  }

  /** Removes libraries and adds others. @throws ReplyError if two functions would have the same name; nothing has changed then. */
  private adopt(added: readonly Library[], removedNames: readonly Bytes[]): void {
    const removed = removedNames.flatMap((name) => this.libraries.get(name) ?? [])
    const freed = new Set(removed.flatMap(({ functions }) => [...functions.keys()].map(foldedName)))
    const taken = new Map<Bytes, ScriptFunction>()
    for (const [name, found] of added.flatMap(({ functions }) => [...functions])) {
      const folded = foldedName(name)
      if (taken.has(folded) || (this.functions.has(folded) && !freed.has(folded)))
        throw new ReplyError(`ERR Function ${name} already exists`)
      taken.set(folded, found)
    }
    for (const { name, functions } of removed) {
      this.libraries.delete(name)
      this.machine.release(functions.values(), this.generation)
    }
    for (const name of freed) this.functions.delete(name)
    for (const library of added) this.libraries.set(library.name, library)
    for (const [name, found] of taken) this.functions.set(name, found)
    this.generation = this.machine.generation
  }

  /** Reloads the libraries from their sources if a function broke the machine. */
  private reloadIfLost(): void {
    if (this.libraries.size === 0 || this.generation === this.machine.generation) return
    this.adoptLoaded(
      [...this.libraries.values()].map(({ name, source }) => [name, source]),
      (names) => names,
    )
  }
}

/** Sources with the names they declare, one by one, so that what is wrong with an earlier one is told first. */
function* namedSources(sources: readonly Bytes[]): Iterable<readonly [name: Bytes, source: Bytes]> {
  const seen = new Set<Bytes>()
  for (const source of sources) {
    const name = libraryName(source)
    if (seen.has(name)) throw new ReplyError(`ERR Library '${name}' already exists`)
    seen.add(name)
    yield [name, source]
  }
}

/** The name that a library declares in its first line, `#!lua name=…` (functionExtractLibMetaData). @throws ReplyError if it has none. */
function libraryName(source: Bytes): Bytes {
  if (!source.startsWith('#!')) throw new ReplyError('ERR Missing library metadata')
  const end = source.indexOf('\n')
  const words = end === -1 ? undefined : splitInlineArguments(source.slice(0, end))
  if (words === undefined || words.length === 0) throw new ReplyError('ERR Invalid library metadata')
  let name: Bytes | undefined
  for (const word of words.slice(1)) {
    if (!/^name=/i.test(word)) throw new ReplyError(`ERR Invalid metadata value given: ${word}`)
    if (name !== undefined) throw new ReplyError('ERR Invalid metadata value, name argument was given multiple times')
    name = word.slice('name='.length)
  }
  if (name === undefined) throw new ReplyError('ERR Library name was not given')
  if (!isFunctionName(name)) throw new ReplyError(`ERR ${INVALID_NAME}`)
  const engine = words[0]!.slice(2)
  if (asciiLower(engine) !== 'lua') throw new ReplyError(`ERR Engine '${engine}' not found`)
  return name
}

/** The key of a function. FCALL ignores the case of names, so two functions can't differ in case alone (functionDictType). */
function foldedName(name: Bytes): Bytes {
  return asciiLower(name)
}
