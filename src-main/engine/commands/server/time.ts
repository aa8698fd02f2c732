import type { CommandSpec } from '../command.ts'

export const timeCommand: CommandSpec = {
  name: 'time',
  arity: 1,
  flags: ['loading', 'stale', 'fast'],
  acl: [],
  tips: ['nondeterministic_output'],
  doc: {
    summary: "Tells the server's clock: Unix seconds, and microseconds within the second.",
    since: '2.6.0',
    group: 'server',
    complexity: 'O(1)',
    syntax: '',
  },
  run(ctx) {
    // Time stands still inside a script until that counts as busy, so that one which waits for the clock does end.
    const clockMs = ctx.node.clock.nowMs()
    const isHeld = ctx.client.isScript && clockMs - ctx.nowMs <= ctx.node.config.integer('busy-reply-threshold')
    const nowMs = isHeld ? ctx.nowMs : clockMs
    ctx.reply.bulks([String(Math.floor(nowMs / 1000)), String(Math.floor((nowMs % 1000) * 1000))])
  },
}
