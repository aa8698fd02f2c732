import { carryOutSaved, type OperationPlan } from '../api.ts'
import { checkCluster } from '../subcommands/check.ts'
import { needsRepair } from '../subcommands/fix.ts'
import { seedOperand, UsageError } from './arguments.ts'
import { MOVE_OPTIONS, SIMULATE, SOURCE_LOGIN } from './options.ts'
import { loadPlan } from './plan-file.ts'
import type { TribSession } from './session.ts'

/** These say how a plan is run. All others say what to plan. */
const HOW_TO_RUN = [...MOVE_OPTIONS, ...SOURCE_LOGIN, SIMULATE].map(({ name }) => name)

/** `--plan FILE`. @returns the exit code @throws UsageError, TribRefusal */
export async function runSavedPlan(path: string, session: TribSession): Promise<number> {
  const { args, onEvent } = session
  const plan = loadPlan(path)
  refuseContradiction(plan, session)
  if (plan.kind !== args.subcommand.name)
    onEvent({ kind: 'warning', text: `${path} is a plan for ${plan.kind}, not for ${args.subcommand.name}.` })
  const unused = args.subcommand.options.filter(({ name }) => session.has(name) && !HOW_TO_RUN.includes(name))
  if (unused.length > 0)
    onEvent({
      kind: 'warning',
      text: `The plan runs as it was saved. These options change nothing: ${unused.map(({ spellings }) => spellings[0]).join(', ')}`,
    })
  const request = {
    ...session.changeRequest(seedOperand(args)),
    isDryRun: session.has('dry-run') || session.has('simulate'),
  }
  const outcome = await carryOutSaved(plan, request)
  // A plan of fix has only one of its repairs.
  return plan.kind === 'fix' && outcome === 'done' && (await checkCluster(request)).findings.some(needsRepair) ? 1 : 0
}

/** Whoever gives one of these relies on the source keeping its keys. */
function refuseContradiction({ steps }: OperationPlan, session: TribSession): void {
  const keeping = ['copy', 'live'].find((name) => session.has(name))
  if (keeping !== undefined && steps.some((step) => step.do === 'import-keys' && !step.copy))
    throw new UsageError(`This plan takes the keys away from their source. Plan again with --${keeping}`)
}
