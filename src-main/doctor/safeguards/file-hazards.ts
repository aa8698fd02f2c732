import { joinMessages, type Message } from '../../shared/message.ts'
import type { Deployment } from '../deployment.ts'
import type { NodeCommand, Problem, RemedyStep } from '../finding.ts'
import { doctorMessages } from '../messages/doctor.ts'
import { serverRuleMessages } from '../messages/server.ts'
import type { Rule } from '../rule.ts'
import { wouldSkipWrites } from '../../topology/replication/aof-rights.ts'
import { RESTART_WITH_DATA } from '../rules/cluster/helpers/saving.ts'
import { sharingFile } from '../rules/server/helpers/data-files.ts'
import { shortList } from '../rules/server/helpers/node-list.ts'
import { addressesOf, dataServers } from '../rules/server/helpers/servers.ts'

interface Hazard {
  readonly nodes: ReadonlySet<string>
  /** The commands that do harm at these nodes. */
  readonly command: RegExp
  readonly reason: Message
  /** Its own remedy removes the hazard first. */
  readonly rule?: Rule
}

const WRITES_FILE = /^((BG)?SAVE|BGREWRITEAOF|CONFIG SET (appendonly yes|save .))/
const WRITES_AOF = /^(BGREWRITEAOF|CONFIG SET appendonly yes)/
const TURNS_ON_AOF = /^CONFIG SET appendonly yes/

/** Where writing or loading a data file is itself the danger. A backup does not help there, since later writes are lost too. */
export class FileHazards {
  readonly #hazards: readonly Hazard[]
  readonly #maySkipWrites: boolean

  constructor(deployment: Deployment, found: readonly { readonly rule: Rule; readonly problem: Problem }[]) {
    const harmful = found.filter(({ rule }) => rule.backup === 'harmful')
    const skipping = dataServers(deployment).filter(wouldSkipWrites)
    this.#maySkipWrites = skipping.length > 0
    this.#hazards = [
      ...[...Map.groupBy(harmful, ({ rule }) => rule)].map(([rule, group]) => ({
        nodes: new Set(group.flatMap(({ problem }) => problem.nodes)),
        command: WRITES_FILE,
        reason: doctorMessages.doNotSave(rule.name),
        rule,
      })),
      {
        nodes: new Set(addressesOf(sharingFile(deployment, 'AOF').flat())),
        command: WRITES_AOF,
        reason: joinMessages([serverRuleMessages.samePath, serverRuleMessages.separateFiles]),
      },
      {
        nodes: new Set(addressesOf(skipping)),
        command: TURNS_ON_AOF,
        reason: joinMessages([serverRuleMessages.loadsAsDefault, serverRuleMessages.letAofLoad]),
      },
    ]
  }

  get backupCautions(): Message[] {
    return this.#hazards.flatMap(({ rule, reason }) => (rule ? [reason] : []))
  }

  /** The steps without their harmful commands, and with the reason for that. */
  avoidedIn(steps: readonly RemedyStep[], rule: Rule): RemedyStep[] {
    const hazards = this.#hazards.filter((hazard) => hazard.rule !== rule)
    const firstStart = steps.find((step) => step.startsServer || step === RESTART_WITH_DATA)
    return steps.map((step) => hazards.reduce(withoutHazard, step === firstStart ? this.#checkingFiles(step) : step))
  }

  #checkingFiles(step: RemedyStep): RemedyStep {
    const rights = this.#maySkipWrites ? [doctorMessages.beforeAofLoad, serverRuleMessages.letAofLoad] : []
    return { ...step, text: joinMessages([...rights, step.text, doctorMessages.checkFiles]) }
  }
}

function withoutHazard(step: RemedyStep, { nodes, command, reason }: Hazard): RemedyStep {
  const { commands = [] } = step
  const isHarmful = ({ node, args }: NodeCommand): boolean => nodes.has(node) && command.test(args.join(' '))
  const spared = commands.filter(isHarmful).map(({ node }) => node)
  if (spared.length === 0) return step
  return {
    ...step,
    text: joinMessages([step.text, doctorMessages.notYetAt(shortList(spared)), reason]),
    commands: commands.filter((each) => !isHarmful(each)),
    needsDecision: true,
  }
}
