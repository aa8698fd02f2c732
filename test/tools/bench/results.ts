import { readFileSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { fileURLToPath } from 'node:url'

const FILE = fileURLToPath(new URL('../../../docs/benchmarks.md', import.meta.url))

/** Prints a table and puts it into docs/benchmarks.md, in place of the last one of that name, with the machine and the date. */
export function keepTable(name: string, title: string, rows: readonly (readonly string[])[]): void {
  const [head, ...body] = rows
  const lines = [head!, head!.map(() => '---'), ...body].map((cells) => `| ${cells.join(' | ')} |`)
  const machine = `${cpus().length} × ${cpus()[0]?.model ?? 'unknown'}, Node ${process.versions.node}, ${new Date().toISOString().slice(0, 10)}`
  const section = `\n## ${name}: ${title}\n\n${machine}\n\n${lines.join('\n')}\n`
  process.stdout.write(section)
  const sections = readFileSync(FILE, 'utf8').split(/(?=\n## )/)
  const place = sections.findIndex((one) => one.startsWith(`\n## ${name}:`))
  sections.splice(place === -1 ? sections.length : place, place === -1 ? 0 : 1, section)
  writeFileSync(FILE, sections.join(''))
}
