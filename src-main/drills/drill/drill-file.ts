import * as v from 'valibot'
import { type Document, isNode, LineCounter, parseDocument } from 'yaml'
import { checkFault } from '../../sandbox/faults/fault-check.ts'
import { sandboxMessages } from '../../sandbox/messages.ts'
import { SandboxRefusal } from '../../sandbox/refusal.ts'
import { AppError } from '../../shared/error.ts'
import { isCoded, hasCode, type Message } from '../../shared/message.ts'
import { fromIssueMessage } from '../../shared/schema-message.ts'
import { drillMessages } from '../messages.ts'
import { type Drill, drillSchema } from './drill-schema.ts'
import { isFault, nodeNames, playedStep } from './drill-steps.ts'

export const MAX_DRILL_CHARS = 100_000

/** A drill's file that can't be used. The message names the line. */
export class BadDrill extends AppError {
  override readonly name = 'BadDrill'
}

type Path = readonly unknown[]

/** @throws BadDrill */
export function readDrill(yaml: string): Drill {
  if (yaml.length > MAX_DRILL_CHARS) throw new BadDrill(drillMessages.tooLong(MAX_DRILL_CHARS))
  const lineCounter = new LineCounter()
  const document = parseDocument(tidied(yaml), { lineCounter, prettyErrors: false })
  const refuse = (offset: number, reason: Message): never => {
    throw new BadDrill(drillMessages.inLine(Math.max(1, lineCounter.linePos(offset).line), reason))
  }
  const [error] = document.errors
  if (error !== undefined) refuse(error.pos[0], drillMessages.lineNotYaml(error.message))
  const read = v.safeParse(drillSchema, contentOf(document))
  if (read.success) {
    checkSteps(read.output, (index, reason) => refuse(offsetOf(document, ['steps', index]), reason))
    return read.output
  }
  const issue = read.issues.find(({ expected }) => expected === 'never') ?? read.issues[0]
  const path = issue.path?.map(({ key }) => key) ?? []
  return refuse(offsetOf(document, path), reasonOf(issue, path))
}

/** Whether a valid drill sets limits for an application. */
export function hasApplicationLimits(yaml: string): boolean {
  return parseDocument(tidied(yaml)).has('application')
}

/** Without what editors and web pages add: a byte-order mark, lone CRs, no-break spaces, a Markdown fence. Each line keeps its number. */
function tidied(yaml: string): string {
  return yaml
    .replace(/^\ufeff/, '')
    .replace(/\r\n?/g, '\n')
    .replaceAll('\u00a0', ' ')
    .replace(/^```.*$/gm, '')
}

function contentOf(document: Document): unknown {
  try {
    return document.toJS()
  } catch (error) {
    // An alias without its anchor, or so many that they would fill the memory.
    throw new BadDrill(drillMessages.notYaml((error as Error).message))
  }
}

/** Where that field stands, or else the nearest thing around it. */
function offsetOf(document: Document, path: Path): number {
  const node = path.length === 0 ? document.contents : document.getIn(path, true)
  return (isNode(node) ? node.range?.[0] : undefined) ?? (path.length === 0 ? 0 : offsetOf(document, path.slice(0, -1)))
}

function reasonOf({ type, expected, received, message }: v.BaseIssue<unknown>, path: Path): Message {
  // A text without a language is read as the English one.
  const named = path.at(-1) === 'en' && type !== 'strict_object' ? path.slice(0, -1) : path
  const field = named.findLast((key) => typeof key === 'string')
  if (field === undefined) return drillMessages.needsTitleAndSteps
  if (expected === 'never') return drillMessages.unknownField(field)
  if (type === 'strict_object' && received === 'undefined') return drillMessages.missingField(field)
  if (expected === 'Object') return drillMessages.needsFields(field)
  const rule = fromIssueMessage(message)
  return type === 'variant' && received !== 'undefined'
    ? drillMessages.badChoice(field, rule, received.slice(0, 40))
    : drillMessages.badField(field, rule)
}

/** What the form of a step doesn't show: whether its nodes exist, and whether it fits the steps before it. */
function checkSteps({ cluster, steps }: Drill, refuse: (index: number, reason: Message) => never): void {
  const names = nodeNames(cluster)
  let isResharding = false
  steps.forEach((written, index) => {
    const { action } = playedStep(
      written,
      (name) => names.indexOf(name) + 1 || refuse(index, drillMessages.noSuchNode(name)),
      () => undefined,
    )
    if (action?.kind === 'reshard' && isResharding) refuse(index, drillMessages.reshardUnfinished)
    if (action?.kind === 'reshard' && action.from === action.to) refuse(index, drillMessages.reshardNeedsTwo)
    if (action?.kind === 'finish-reshard' && !isResharding) refuse(index, drillMessages.nothingToFinish)
    isResharding = action?.kind === 'reshard' || (isResharding && action?.kind !== 'finish-reshard')
    try {
      if (action !== undefined && isFault(action)) checkFault(action)
    } catch (failure) {
      if (!(failure instanceof SandboxRefusal)) throw failure
      const { text } = failure
      const [number] = isCoded(text) && hasCode(text, sandboxMessages.onBothSides) ? text.params : []
      refuse(index, number === undefined ? text : sandboxMessages.onBothSides(names[Number(number) - 1]!))
    }
  })
}
