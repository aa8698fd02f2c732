import { REGISTRY } from './lua/lua-exports.ts'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import type { CommandFlag } from '../commands/any-command.ts'
import { ReplyError } from '../reply-error.ts'
import { errorLine } from './lua-to-reply.ts'
import { evalApi, redisApi, sha1Hex } from './redis-api.ts'
import type { Sandbox } from './sandbox.ts'
import { commandFlagsOf, readShebang, type ScriptFlags } from './script-flags.ts'
import type { ScriptCommands } from './script-commands.ts'
import { ScriptHost } from './script-host.ts'
import { prepareRun } from './script-run.ts'
import type { ScriptingNode } from './scripting-node.ts'

export const NO_SCRIPT = 'NOSCRIPT No matching script. Please use EVAL.'
export const SHA_LENGTH = 40
/** Scripts up to this length are also cached by their text, which saves hashing it. */
const REMEMBERED_TEXT_BYTES = 16 * 1024

/** So many scripts that only EVAL has brought are kept (LRU_LIST_LENGTH). Those of SCRIPT LOAD are all kept. */
const MOST_EVAL_SCRIPTS = 500

interface CachedScript {
  readonly sha: string
  readonly body: Bytes
  readonly flags: ScriptFlags | undefined
  readonly codeAt: number
  /** Registry reference of the compiled function, in the machine of `generation`. */
  ref: number
  generation: number
}

export interface Evaluation {
  /** The request itself. */
  readonly command: readonly Bytes[]
  /** The script, or its SHA-1. */
  readonly script: Bytes
  readonly isSha: boolean
  readonly isReadOnlyCommand: boolean
  readonly keys: readonly Bytes[]
  readonly argv: readonly Bytes[]
}

/** The scripts of EVAL: cached by SHA-1, compiled once per machine (eval.c). */
export class EvalScripts {
  private readonly node: ScriptingNode
  private readonly host: ScriptHost
  private readonly bySha = new Map<string, CachedScript>()
  private readonly byText = new Map<Bytes, CachedScript>()
  /** The scripts that may be evicted, the least recently used first. */
  private readonly evictable = new Set<CachedScript>()

  constructor(node: ScriptingNode, commands: ScriptCommands) {
    this.node = node
    this.host = new ScriptHost('eval', node, commands, (host) => ({ ...redisApi(host), ...evalApi(host) }))
  }

  /** The number of cached scripts, and the bytes of their texts. */
  get size(): { readonly count: number; readonly bodyBytes: number } {
    let bodyBytes = 0
    for (const { body } of this.bySha.values()) bodyBytes += body.length
    return { count: this.bySha.size, bodyBytes }
  }

  get memoryBytes(): number {
    return this.host.memoryBytes
  }

  /** The text of a cached script. */
  textOf(sha: Bytes): Bytes | undefined {
    return this.bySha.get(asciiLower(sha))?.body
  }

  has(sha: Bytes): boolean {
    return this.bySha.has(asciiLower(sha))
  }

  /** Caches a script and returns its SHA-1. @throws ReplyError if it doesn't compile. */
  load(body: Bytes): string {
    const script = this.loaded(body)
    this.evictable.delete(script)
    return script.sha
  }

  flush(): void {
    this.bySha.clear()
    this.byText.clear()
    this.evictable.clear()
    this.host.discard()
  }

  /** The flags of a request that runs a script, once the script's own flags are known (evalGetCommandFlags). */
  flagsFor(base: readonly CommandFlag[], script: Bytes, isSha: boolean): readonly CommandFlag[] {
    const declared = isSha ? this.bySha.get(asciiLower(script))?.flags : declaredFlags(script)
    return declared === undefined ? base : commandFlagsOf(base, declared)
  }

  /**
   * Runs a script and writes the caller's reply.
   * @throws ReplyError if there is no such script, it doesn't compile, or it may not run here.
   */
  evaluate(caller: Client, { command, script: text, isSha, isReadOnlyCommand, keys, argv }: Evaluation): void {
    const script = isSha ? this.bySha.get(asciiLower(text)) : this.loadedByEval(text)
    if (script === undefined) throw new ReplyError(NO_SCRIPT)
    if (this.evictable.delete(script)) this.evictable.add(script)
    const run = prepareRun(this.node, {
      caller,
      name: script.sha,
      command,
      flags: script.flags,
      isReadOnlyCommand,
      keys,
    })
    this.compileAgain(script)
    this.host.invoke(run, (sandbox) => {
      setArguments(sandbox, keys, argv)
      sandbox.lua.pushRef(sandbox.lua.main, script.ref)
      return 0
    })
  }

  private loadedByEval(body: Bytes): CachedScript {
    const countBefore = this.bySha.size
    const script = this.loaded(body)
    if (this.bySha.size > countBefore) this.evictable.add(script)
    if (this.evictable.size > MOST_EVAL_SCRIPTS) this.evict(this.evictable.values().next().value!)
    return script
  }

  private evict(script: CachedScript): void {
    this.evictable.delete(script)
    this.bySha.delete(script.sha)
    this.byText.delete(script.body)
    this.node.stats.evictedScripts++
    const { sandbox, generation } = this.host.current()
    if (script.generation === generation) sandbox.lua.api.luaL_unref(sandbox.lua.main, REGISTRY, script.ref)
  }

  private loaded(body: Bytes): CachedScript {
    const known = this.byText.get(body)
    if (known !== undefined) return known
    const sha = sha1Hex(body)
    const script = this.bySha.get(sha) ?? { sha, body, ...readShebang(body), ref: 0, generation: 0 }
    this.compileAgain(script)
    this.bySha.set(sha, script)
    if (body.length <= REMEMBERED_TEXT_BYTES) this.byText.set(body, script)
    return script
  }

  /** Compiles a script, unless the current machine already has it. */
  private compileAgain(script: CachedScript): void {
    const { generation } = this.host.current()
    if (script.generation === generation) return
    script.ref = this.compile(script)
    script.generation = generation
  }

  private compile({ body, codeAt }: CachedScript): number {
    const compiled = this.host.guarded((sandbox) => {
      const { lua } = sandbox
      sandbox.useGlobals(sandbox.globals)
      return lua.load(lua.main, body.slice(codeAt), '@user_script') === 0
        ? lua.ref(lua.main)
        : (lua.toBytes(lua.main, -1) ?? '')
    })
    if (typeof compiled === 'string')
      throw new ReplyError(`ERR Error compiling script (new function): ${errorLine(compiled)}`)
    return compiled
  }
}

function declaredFlags(script: Bytes): ScriptFlags | undefined {
  if (!script.startsWith('#!')) return undefined
  try {
    return readShebang(script).flags
  } catch (error) {
    if (error instanceof ReplyError) return undefined
    throw error
  }
}

function setArguments(sandbox: Sandbox, keys: readonly Bytes[], argv: readonly Bytes[]): void {
  const { lua } = sandbox
  lua.pushRef(lua.main, sandbox.realGlobals)
  pushArray(sandbox, keys)
  lua.setField(lua.main, -2, 'KEYS')
  pushArray(sandbox, argv)
  lua.setField(lua.main, -2, 'ARGV')
  lua.api.lua_settop(lua.main, -2)
}

/** Pushes an array of byte strings onto the main stack. */
export function pushArray({ lua }: Sandbox, items: readonly Bytes[]): void {
  lua.api.lua_createtable(lua.main, items.length, 0)
  for (let i = 0; i < items.length; i++) {
    lua.pushBytes(lua.main, items[i]!)
    lua.api.lua_rawseti(lua.main, -2, i + 1)
  }
}
