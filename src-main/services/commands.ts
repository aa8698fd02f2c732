import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import type { CommandTable } from '../client/commands/command-table.ts'
import type { CommandAnswers, PlanSummary, RunReport } from '../contract/commands.ts'
import type { ValidArgument } from '../contract/contract.ts'
import { Refusal } from '../contract/errors.ts'
import { CommandPlan, readScript, type ScriptWords } from '../keys/commands/command-plan.ts'
import { askAnyPrimary, CommandRouter, readCommandTable } from '../keys/commands/command-router.ts'
import { CommandRun } from '../keys/commands/command-run.ts'
import { commandsMessages } from '../keys/messages/commands.ts'
import { refuseDuringFailover } from '../keys/values/lasting-edit.ts'
import { formatAddress, sameAddress } from '../shared/address.ts'
import { bytesFromText } from '../shared/text.ts'
import { textOfFile, UnreadableText } from '../shared/user-text.ts'
import { MAX_EDITED_BYTES } from '../shared/value-limits.ts'
import { loadDocs } from '../terminal/docs-source.ts'
import type { ClusterConnections } from '../topology/connections/cluster-connections.ts'
import { PrimaryCheck } from '../topology/connections/primary-check.ts'
import type { CallTable } from './call-table.ts'
import type { ServiceContext } from './service-context.ts'
import type { Transfers } from './transfers.ts'
import { refusingValues } from './values.ts'

type Place = ValidArgument<'commands.docs'>

const FIRST_ANSWER_MS = 300
const TABLE_KEPT_MS = 60_000

interface Planned {
  readonly planId: string
  readonly connectionId: string
  /** Until it is run. */
  plan: CommandPlan | undefined
  run?: CommandRun
}

/** The last plan of each page, and its run. */
class Plans {
  readonly #context: ServiceContext
  readonly #ofPage = new Map<string, Planned>()
  /** The editor asks for routes at every key, and a server's table is long. */
  #table: { readonly of: string; readonly readAtMs: number; readonly table: CommandTable } | undefined

  constructor(context: ServiceContext) {
    this.#context = context
    context.onPageClosed((sessionId) => {
      this.#ofPage.get(sessionId)?.run?.stop()
      this.#ofPage.delete(sessionId)
    })
  }

  /** @param isForRun binds it to the data that the servers hold now, and reads their table again */
  async routerAt({ connectionId, keyspace, home }: Place, isForRun = false): Promise<CommandRouter> {
    const reach = this.#context.connections.get(connectionId).reachOf(keyspace)
    const cluster = isForRun ? reach.pinned() : reach
    const breach = isForRun ? (cluster.doubt ?? (await cluster.identify())) : undefined
    if (breach !== undefined) throw new Refusal('REFUSED', breach)
    const node = cluster.primaries.find((each) => home === undefined || sameAddress(each, home))
    if (home !== undefined && node === undefined)
      throw new Refusal('REFUSED', commandsMessages.noSuchPrimary(formatAddress(home)))
    const of = `${connectionId} ${keyspace?.group}`
    if (isForRun || this.#table?.of !== of || performance.now() - this.#table.readAtMs > TABLE_KEPT_MS) {
      const table = await readCommandTable(cluster)
      this.#table = { of, readAtMs: performance.now(), table }
    }
    return new CommandRouter(cluster, this.#table.table, node)
  }

  keep(sessionId: string, connectionId: string, plan: CommandPlan): PlanSummary {
    if (this.#ofPage.get(sessionId)?.run?.report.state === 'running')
      throw new Refusal('REFUSED', commandsMessages.stillRunning)
    const planId = randomUUID()
    const { commandCount, writeCount, firstWrites, writtenNodes, changesOtherDatabases, problems, problemCount } = plan
    this.#ofPage.set(sessionId, { planId, connectionId, plan: problemCount === 0 ? plan : undefined })
    return {
      planId,
      commandCount,
      writeCount,
      firstWrites,
      writtenNodes,
      changesOtherDatabases,
      problems,
      problemCount,
    }
  }

  async start(sessionId: string, planId: string, goesOn: boolean): Promise<RunReport> {
    const planned = this.#ofPage.get(sessionId)
    const plan = planned?.planId === planId ? planned.plan : undefined
    if (planned === undefined || plan === undefined) throw new Refusal('NOT_FOUND', commandsMessages.planGone)
    planned.plan = undefined
    const check =
      plan.writeCount === 0 ? undefined : await this.#prepareWrites(planned.connectionId, plan.router.cluster)
    if (this.#ofPage.get(sessionId) !== planned) throw new Refusal('NOT_FOUND', commandsMessages.planGone)
    const { cluster, home } = plan.router
    if (home !== undefined && !cluster.primaries.some((each) => sameAddress(each, home)))
      throw new Refusal('REFUSED', commandsMessages.primaryReplaced(formatAddress(home)))
    const run = (planned.run = new CommandRun(plan, goesOn, check))
    const unlisten = this.#context.connections.get(planned.connectionId).onClosed(() => run.stop())
    await Promise.race([run.run().then(unlisten), delay(FIRST_ANSWER_MS)])
    return run.report
  }

  runOf(sessionId: string, planId: string): CommandRun {
    const planned = this.#ofPage.get(sessionId)
    if (planned?.planId !== planId || planned.run === undefined)
      throw new Refusal('NOT_FOUND', commandsMessages.planGone)
    return planned.run
  }

  async #prepareWrites(connectionId: string, cluster: ClusterConnections): Promise<PrimaryCheck> {
    this.#context.connections.reachForChange(connectionId, cluster.keyspace)
    return cluster.topology.kind === 'cluster' ? new PrimaryCheck(cluster) : refuseDuringFailover(cluster)
  }
}

export function commandCalls(context: ServiceContext, transfers: Transfers): CallTable<keyof CommandAnswers> {
  const plans = new Plans(context)

  function take({ transferId, sizeBytes }: ValidArgument<'commands.readFile'>['transfer']): Buffer {
    const bytes = transfers.take(transferId, sizeBytes)
    if (bytes.length > MAX_EDITED_BYTES)
      throw new Refusal('REFUSED', commandsMessages.tooLarge(MAX_EDITED_BYTES / 2 ** 20))
    return bytes
  }

  return {
    'commands.docs': ({ connectionId, keyspace }) =>
      refusingValues(async () => {
        const cluster = context.connections.get(connectionId).reachOf(keyspace)
        const { commands } = await loadDocs((args) => askAnyPrimary(cluster, args))
        return commands.map(({ name, params, summary }) => ({ name, params, summary }))
      }),
    'commands.route': ({ lines, script, ...place }) =>
      refusingValues(async () => {
        const router = await plans.routerAt(place)
        const reading =
          script === undefined
            ? lines.map((line) => router.readLine(bytesFromText(line)))
            : [readScript(router, '', wordsOf(script))]
        return (await Promise.all(reading)).map((command) => (command === undefined ? null : router.routeOf(command)))
      }),
    'commands.readFile': ({ transfer }) => {
      try {
        return transfers.offer(textOfFile(take(transfer)).replace(/\r\n?/g, '\n'))
      } catch (error) {
        throw error instanceof UnreadableText ? new Refusal('REFUSED', error.text) : error
      }
    },
    'commands.check': ({ transfer, script, ...place }, { sessionId }) =>
      refusingValues(async () => {
        const text = take(transfer).toString('latin1')
        const router = await plans.routerAt(place, true)
        const plan = await (script === undefined
          ? CommandPlan.ofLines(router, text)
          : CommandPlan.ofScript(router, text, wordsOf(script)))
        return plans.keep(sessionId, place.connectionId, plan)
      }),
    'commands.run': ({ planId, goesOn }, { sessionId }) => refusingValues(() => plans.start(sessionId, planId, goesOn)),
    'commands.report': ({ planId }, { sessionId }) => plans.runOf(sessionId, planId).report,
    'commands.stop': ({ planId }, { sessionId }) => (plans.runOf(sessionId, planId).stop(), null),
  }
}

function wordsOf({ keys, args }: { readonly keys: string; readonly args: string }): ScriptWords {
  return { keys: bytesFromText(keys), args: bytesFromText(args) }
}
