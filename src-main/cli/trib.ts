import type { RestartNode } from '../trib/api.ts'
import type { TribConsole } from '../trib/command-line/console.ts'
import { runTrib } from '../trib/command-line/run.ts'
import type { CliIo } from './io.ts'
import { processConsole } from './trib-console.ts'
import { keepHeapSmall } from './heap-growth.ts'

const restartNode: RestartNode = async (...args) =>
  (await import('../sandbox/restart-member.ts')).restartMember(...args)

/** `slotscope trib SUBCOMMAND …`: redis-trib's subcommands and syntax. `--json` prints events as JSON lines. */
export async function tribCommand(
  argv: string[],
  io: CliIo,
  open: Pick<TribConsole, 'access' | 'database' | 'productionName'> = {},
): Promise<number> {
  const askSecret = async (question: string): Promise<string> =>
    (await import('./ask-password.ts')).askPassword(io, question)
  const openTarget: TribConsole['openTarget'] = async (wanted) =>
    (await import('./trib-target.ts')).openTribTarget(wanted, io)
  const saysYes = [io.env['REDISCLI_CLUSTER_YES'], io.env['VALKEYCLI_CLUSTER_YES']].includes('1')
  const console = { ...processConsole(io), restartNode, askSecret, saysYes, openTarget, ...open }
  if (['import', 'resume'].includes(argv[0] ?? '')) keepHeapSmall()
  try {
    return await runTrib(argv, console)
  } finally {
    console.close()
  }
}
