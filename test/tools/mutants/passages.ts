import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import type { Seeded } from '../fuzz/seeded.ts'

/** A function, a method or another statement that stands by itself, with all that is in it. */
export interface Passage {
  readonly file: string
  readonly firstLine: number
  readonly lastLine: number
}

/** All passages of a folder's source, from top to bottom. Types and imports have nothing that could be changed. */
export function passagesOf(folder: string): Passage[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .sort()
  return names.flatMap((name) => passagesIn(join(folder, name)))
}

function passagesIn(file: string): Passage[] {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest)
  const lineAt = (position: number): number => source.getLineAndCharacterOfPosition(position).line + 1
  const statements = source.statements.filter(
    (node) =>
      !ts.isImportDeclaration(node) &&
      !ts.isExportDeclaration(node) &&
      !ts.isInterfaceDeclaration(node) &&
      !ts.isTypeAliasDeclaration(node),
  )
  return statements
    .flatMap((node): readonly ts.Node[] => (ts.isClassDeclaration(node) ? node.members : [node]))
    .map((node) => ({ file, firstLine: lineAt(node.getStart(source)), lastLine: lineAt(node.end) }))
}

/** Passages drawn until they have `lineCount` lines between them, or all of them where there are fewer. */
export function drawPassages(passages: readonly Passage[], lineCount: number, seeded: Seeded): Passage[] {
  const left = [...passages]
  const drawn: Passage[] = []
  for (let lines = 0; lines < lineCount && left.length > 0;) {
    const [passage] = left.splice(seeded.below(left.length), 1)
    drawn.push(passage!)
    lines += passage!.lastLine - passage!.firstLine + 1
  }
  return drawn
}
