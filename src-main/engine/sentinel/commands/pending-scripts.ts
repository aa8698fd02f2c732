import { sentinelOf, sentinelSubcommand } from './subcommand.ts'

export const pendingScriptsCommand = sentinelSubcommand({
  name: 'pending-scripts',
  arity: 2,
  since: '2.8.4',
  syntax: '',
  summary: 'Shows the scripts that run or wait to run.',
  run(ctx) {
    const { core, nowMs } = sentinelOf(ctx)
    const { reply } = ctx
    reply.array(core.state.scripts.length)
    for (const { path, args, isRunning, pid, startMs, tries } of core.state.scripts) {
      reply.map(5)
      reply.bulk('argv')
      reply.bulks([path, ...args])
      const fields = [
        ['flags', isRunning ? 'running' : 'scheduled'],
        ['pid', String(pid)],
        isRunning ? ['run-time', String(nowMs - startMs)] : ['run-delay', String(Math.max(0, startMs - nowMs))],
        ['retry-num', String(tries)],
      ]
      for (const field of fields.flat()) reply.bulk(field)
    }
  },
})
