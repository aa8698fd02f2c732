import { accessSync, constants, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isMissedIfAbsent, isReviewed, MAX_REVIEWED, UNREVIEWED_FOLDER } from '../contract/review.ts'
import { DeployRefusal } from '../deploy/blueprint.ts'
import type { Review, ReviewedNode, ReviewFinding } from '../deploy/review/review-data.ts'
import { reviewFiles } from '../deploy/review/review.ts'
import { systemText } from '../client/connect-failure.ts'
import { encodingOfFile, textOfFile, UnreadableText } from '../shared/user-text.ts'
import { quietProgram, runProgram } from './arguments.ts'
import type { CliIo } from './io.ts'

const MAX_FOLDERS = 20_000
const MAX_NAMES_SHOWN = 12
const MARKS = { problem: '[ERR]', warning: '[WARNING]', unjudged: '[NOT JUDGED]' } as const

/** `slotscope review FILE|FOLDER`. Ends with 1 if it has found a problem. */
export async function reviewCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 0
  const program = quietProgram('slotscope review', io)
    .description(
      'Says what the files of a deployment would form, what is wrong with them, and what it could not judge. Runs nothing and connects nowhere. The exit code is 1 if there is a problem.',
    )
    .argument(
      '<path>',
      'a folder, or a compose file, Kubernetes manifest, Dockerfile, script, redis.conf or nodes.conf; - for standard input',
    )
    .option('--strict', 'end with 1 also if a part was not judged')
    .option('--json', 'print JSON')
    .action(async (path: string, { json, strict }: { json?: boolean; strict?: boolean }) => {
      try {
        const review = path === '-' ? reviewFiles([{ path: 'pasted', text: await inputOf(io) }]) : reviewAt(path)
        io.stdout.write(`${json === true ? JSON.stringify(review) : reviewLines(review).join('\n')}\n`)
        exitCode = Number(
          review.findings.some(({ level }) => level === 'problem' || (strict === true && level === 'unjudged')),
        )
      } catch (error) {
        if (!(error instanceof DeployRefusal) && !(error instanceof Error && 'code' in error)) throw error
        io.stderr.write(
          error instanceof DeployRefusal
            ? `${error.message}\n`
            : `Cannot read ${(error as NodeJS.ErrnoException).path ?? path}: ${systemText(error as NodeJS.ErrnoException)}.\n`,
        )
        exitCode = 1
      }
    })
  return runProgram(program, argv, () => exitCode)
}

async function inputOf({ stdin }: CliIo): Promise<string> {
  let bytes = Buffer.alloc(0)
  for await (const chunk of stdin) {
    bytes = Buffer.concat([bytes, Buffer.from(chunk as Uint8Array)])
    if (bytes.length > MAX_REVIEWED.chars)
      throw new DeployRefusal(`The input has more than ${MAX_REVIEWED.chars / 1e6} MB.`)
  }
  return textOf(bytes)
}

/** A file comes with the files around it, which it may mount, copy or include. If those are too many, it is reviewed without them. */
function reviewAt(path: string): Review {
  const entry = statSync(path).isDirectory() ? undefined : basename(path)
  const folder = entry === undefined ? path : dirname(path)
  const fits = (names: readonly string[]): boolean =>
    names.length <= MAX_REVIEWED.files &&
    names.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0) <= MAX_REVIEWED.chars
  const listing = listingOf(folder)
  const around = listing && [...new Set([...(entry === undefined ? [] : [entry]), ...listing.names])]
  const names =
    around !== undefined && fits(around) ? around : entry !== undefined && fits([entry]) ? [entry] : undefined
  if (names === undefined)
    throw new DeployRefusal(
      `${path} has more than ${MAX_REVIEWED.files} such files, or more than ${MAX_REVIEWED.chars / 1e6} MB of them. Put the deployment into a folder of its own.`,
    )
  const wouldBeOpened = (name: string): boolean =>
    isMissedIfAbsent(name) && !listing!.unread.some((place) => `${name}/`.startsWith(`${place}/`))
  return reviewFiles(
    names.map((name) => ({ path: name, text: textOf(readFileSync(join(folder, name))) })),
    { entry, wouldBeOpened: names === around ? wouldBeOpened : undefined },
  )
}

/** The files to review, and the places that were not read: links to folders, and what a server's own user has locked. undefined if there are too many folders. */
function listingOf(folder: string): { readonly names: string[]; readonly unread: string[] } | undefined {
  const [names, unread, folders] = [[] as string[], [] as string[], ['']]
  for (const inner of folders) {
    if (folders.length > MAX_FOLDERS) return undefined
    for (const found of readdirSync(join(folder, inner), { withFileTypes: true })) {
      const name = inner + found.name
      if (!found.isDirectory() && !found.isSymbolicLink() && !isReviewed(name)) continue
      if (!isReadable(join(folder, name))) unread.push(name)
      else if (found.isDirectory())
        folders.push(
          ...(UNREVIEWED_FOLDER.test(found.name) || name.split('/').length > MAX_REVIEWED.depth ? [] : [`${name}/`]),
        )
      else (isReviewed(name) && statSync(join(folder, name)).isFile() ? names : unread).push(name)
    }
  }
  return { names: names.sort(), unread }
}

function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK)
    return true
  } catch {
    return false
  }
}

/** Settings are ASCII, so a comment in an unknown code page does no harm. A byte-order mark does, and so it stays. */
function textOf(bytes: Buffer): string {
  try {
    return (
      (encodingOfFile(bytes) !== 'utf-8' || bytes.toString('utf8', 0, 3) === '\ufeff' ? '\ufeff' : '') +
      textOfFile(bytes)
    )
  } catch (error) {
    if (!(error instanceof UnreadableText)) throw error
    return bytes.toString('utf8')
  }
}

function nodeText({ role, port, busPort, announced, published, slots }: ReviewedNode): string {
  const parts = [
    role === 'cluster' ? '' : role === 'unknown' ? 'role unknown' : role,
    `port ${port || '?'}`,
    busPort === 0 ? '' : `bus ${busPort}`,
    `announces ${announced}`,
    published && `publishes ${published.map((each) => each || '?').join(' ') || 'nothing'}`,
    slots && `slots ${slots}`,
  ]
  return parts.filter(Boolean).join(', ')
}

function namesText(names: readonly string[]): string {
  return (
    names.slice(0, MAX_NAMES_SHOWN).join(', ') +
    (names.length > MAX_NAMES_SHOWN ? ` and ${names.length - MAX_NAMES_SHOWN} more` : '')
  )
}

/** The same fault with another port at each of many nodes is one line. */
function findingLines(same: readonly ReviewFinding[]): string[] {
  const line = ({ level, text }: ReviewFinding, names: readonly string[]): string =>
    `${MARKS[level]} ${names.length === 0 ? '' : `${namesText(names)}: `}${text}`
  if (same.length < 3 || same[0]!.code === 'refused-setting') return same.map((finding) => line(finding, finding.names))
  return [
    `${line(same[0]!, [...new Set(same.flatMap(({ names }) => names))])} The same for ${namesText(same.slice(1).map(({ detail }) => detail))}.`,
  ]
}

function reviewLines({ nodes, shape, findings, others, caution }: Review): string[] {
  const width = nodes.reduce((most, { name }) => Math.max(most, name.length), 0)
  const isPartial =
    findings.some(({ level }) => level === 'unjudged') && !findings.some(({ level }) => level === 'problem')
  return [
    ...nodes.map((node) => `${node.name.padEnd(width)}  ${nodeText(node)}`),
    ...(shape === undefined
      ? []
      : [
          `Primaries: ${shape.primaries}. Replicas: ${shape.replicas}.${shape.sentinels === undefined ? '' : ` Sentinels: ${shape.sentinels}.`}`,
        ]),
    ...(others.length === 0 ? [] : [`No server was seen in these, and they were not reviewed: ${namesText(others)}.`]),
    ...(caution === undefined ? [] : [caution]),
    ...[...Map.groupBy(findings, ({ code }) => code).values()].flatMap(findingLines),
    ...(findings.length === 0
      ? ['[OK] Nothing is wrong.']
      : isPartial
        ? ['No problem was found, but not everything could be judged.']
        : []),
  ]
}
