import * as v from 'valibot'
import { type Document, isNode, LineCounter, parseDocument } from 'yaml'
import { checkFault } from '../../sandbox/faults/fault-check.ts'
import { SandboxRefusal } from '../../sandbox/refusal.ts'
import { type Drill, drillSchema } from './drill-schema.ts'
import { isFault, nodeNames, playedStep } from './drill-steps.ts'

export const MAX_DRILL_CHARS = 100_000

/** A drill's file that can't be used. The message names the line. */
export class BadDrill extends Error {
  override readonly name = 'BadDrill'
}

type Path = readonly unknown[]

/** @throws BadDrill */
export function readDrill(yaml: string): Drill {
  if (yaml.length > MAX_DRILL_CHARS) throw new BadDrill(`A drill may have at most ${MAX_DRILL_CHARS} characters.`)
  const lineCounter = new LineCounter()
  const document = parseDocument(tidied(yaml), { lineCounter, prettyErrors: false })
  const refuse = (offset: number, reason: string): never => {
    throw new BadDrill(`Line ${Math.max(1, lineCounter.linePos(offset).line)}: ${reason}.`)
  }
  const [error] = document.errors
  if (error !== undefined) refuse(error.pos[0], `this is not YAML (${error.message})`)
  const read = v.safeParse(drillSchema, contentOf(document))
  if (read.success) {
    checkSteps(read.output, (index, reason) => refuse(offsetOf(document, ['steps', index]), reason))
    return read.output
  }
  const issue = read.issues.find(({ expected }) => expected === 'never') ?? read.issues[0]
  const path = issue.path?.map(({ key }) => key) ?? []
  return refuse(offsetOf(document, path), reasonOf(issue, path))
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
    throw new BadDrill(`This is not YAML (${(error as Error).message}).`)
  }
}

/** Where that field stands, or else the nearest thing around it. */
function offsetOf(document: Document, path: Path): number {
  const node = path.length === 0 ? document.contents : document.getIn(path, true)
  return (isNode(node) ? node.range?.[0] : undefined) ?? (path.length === 0 ? 0 : offsetOf(document, path.slice(0, -1)))
}

function reasonOf({ type, expected, received, message }: v.BaseIssue<unknown>, path: Path): string {
  // A text without a language is read as the English one.
  const named = path.at(-1) === 'en' && type !== 'strict_object' ? path.slice(0, -1) : path
  const field = named.findLast((key) => typeof key === 'string')
  if (field === undefined) return 'a drill needs a title and steps'
  if (expected === 'never') return `"${field}" is no field here`
  if (type === 'strict_object' && received === 'undefined') return `"${field}" is missing`
  if (expected === 'Object') return `"${field}" must have fields, each as name: value`
  return `"${field}" ${message}${type === 'variant' && received !== 'undefined' ? `, not ${received.slice(0, 40)}` : ''}`
}

/** What the form of a step doesn't show: whether its nodes exist, and whether it fits the steps before it. */
function checkSteps({ cluster, steps }: Drill, refuse: (index: number, reason: string) => never): void {
  const names = nodeNames(cluster)
  let isResharding = false
  steps.forEach((written, index) => {
    const { action } = playedStep(
      written,
      (name) => names.indexOf(name) + 1 || refuse(index, `this cluster has no node ${name}`),
      () => undefined,
    )
    if (action?.kind === 'reshard' && isResharding)
      refuse(index, 'the reshard before this one needs its finish-reshard first')
    if (action?.kind === 'reshard' && action.from === action.to)
      refuse(index, 'a reshard needs two different primaries')
    if (action?.kind === 'finish-reshard' && !isResharding) refuse(index, 'there is no reshard to finish')
    isResharding = action?.kind === 'reshard' || (isResharding && action?.kind !== 'finish-reshard')
    try {
      if (action !== undefined && isFault(action)) checkFault(action)
    } catch (failure) {
      if (!(failure instanceof SandboxRefusal)) throw failure
      refuse(
        index,
        failure.message.replace(/^node (\d+)/, (_, number: string) => `node ${names[Number(number) - 1]}`),
      )
    }
  })
}
