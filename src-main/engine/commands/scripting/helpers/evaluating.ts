import { ReplyError } from '../../../reply-error.ts'
import { NO_SCRIPT, SHA_LENGTH } from '../../../scripting/eval-scripts.ts'
import type { CommandSpec } from '../../command.ts'
import { findScriptKeys, scriptKeys, splitScriptArguments } from './script-arguments.ts'

/** Creates EVAL, EVALSHA, EVAL_RO or EVALSHA_RO, which differ only in these details (evalGenericCommand). */
export function evaluatingCommand(form: {
  readonly name: 'eval' | 'evalsha' | 'eval_ro' | 'evalsha_ro'
  readonly isSha: boolean
  readonly isReadOnlyCommand: boolean
  readonly since: string
  readonly summary: string
}): CommandSpec {
  const { name, isSha, isReadOnlyCommand } = form
  const flags: CommandSpec['flags'] = isReadOnlyCommand
    ? ['readonly', 'noscript', 'stale', 'skip_monitor', 'no_mandatory_keys', 'movablekeys']
    : ['noscript', 'stale', 'skip_monitor', 'may_replicate', 'no_mandatory_keys', 'movablekeys']
  return {
    name,
    arity: -3,
    flags,
    acl: ['scripting'],
    keys: scriptKeys(isReadOnlyCommand ? 'read' : 'write', !isSha),
    findKeys: findScriptKeys,
    flagsFor: ({ node }, args) => node.scripting.scripts.flagsFor(flags, args[1]!, isSha),
    doc: {
      summary: form.summary,
      since: form.since,
      group: 'scripting',
      complexity: 'Depends on the script that is executed.',
      syntax: `${isSha ? 'sha1' : 'script'} numkeys [key [key ...]] [arg [arg ...]]`,
    },
    run(ctx, args) {
      const { node, client } = ctx
      // Monitors see the commands of the script while it runs, so show the EVAL first (evalCommand).
      if (node.monitors.isWatched) node.monitors.feed(client, args)
      if (isSha && args[1]!.length !== SHA_LENGTH) throw new ReplyError(NO_SCRIPT)
      const { keys, argv } = splitScriptArguments(args)
      // Replicas get the commands of the script, not the script.
      ctx.propagateAs = []
      node.scripting.scripts.evaluate(ctx.client, {
        command: args,
        script: args[1]!,
        isSha,
        isReadOnlyCommand,
        keys,
        argv,
      })
    },
  }
}
