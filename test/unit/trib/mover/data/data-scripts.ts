import type { Bytes } from '../../../../../src-main/shared/bytes.ts'
import type { Client } from '../../../../../src-main/engine/client/client.ts'
import type { Clock } from '../../../../../src-main/engine/ports/clock.ts'
import { ReplyError } from '../../../../../src-main/engine/reply-error.ts'
import { ReplyWriter } from '../../../../../src-main/resp/reply-writer.ts'
import { EvalScripts } from '../../../../../src-main/engine/scripting/eval-scripts.ts'
import type { ScriptCommands } from '../../../../../src-main/engine/scripting/script-commands.ts'
import type { ScriptingNode } from '../../../../../src-main/engine/scripting/scripting-node.ts'
import { failed } from './replies.ts'

/** Runs EVAL in a Lua machine, with the least of a node around it. */
export class DataScripts {
  private readonly scripts: EvalScripts
  private readonly reply = new ReplyWriter()
  private readonly client: Client

  /** @param call answers what a script asks of its server */
  constructor(clock: Clock, call: (command: readonly Bytes[]) => Bytes) {
    const node = {
      clock,
      config: { integer: () => 5000, boolean: () => true },
      replication: { role: 'primary' },
      persistence: { stopsWrites: false },
      appendOnlyFile: {},
      evictor: { isOn: false },
      isInTransaction: false,
      datasetClock: { hold: () => undefined, release: () => undefined },
      stats: { countError: () => undefined },
      commands: { find: () => undefined },
      log: () => undefined,
    }
    const commands = {
      protocol: 2,
      busy: undefined,
      begin: () => undefined,
      call: (_: unknown, command: readonly Bytes[]) => call(command),
    }
    this.scripts = new EvalScripts(node as unknown as ScriptingNode, commands as unknown as ScriptCommands)
    this.client = { reply: this.reply, context: { nowMs: clock.nowMs() }, isPrimaryStream: false } as unknown as Client
  }

  run(command: readonly Bytes[]): Bytes {
    const [, script = '', keyCount = ''] = command
    if (!/^\d+$/.test(keyCount)) return failed('ERR value is not an integer or out of range')
    const argvAt = 3 + Number(keyCount)
    try {
      this.scripts.evaluate(this.client, {
        command,
        script,
        isSha: false,
        isReadOnlyCommand: false,
        keys: command.slice(3, argvAt),
        argv: command.slice(argvAt),
      })
    } catch (error) {
      if (!(error instanceof ReplyError)) throw error
      return failed(error.message)
    }
    return this.reply.take()
  }
}
