import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { parseCliOptions } from '../../../src-main/cli/cli-options.ts'
import { parseTribArguments } from '../../../src-main/trib/command-line/arguments.ts'
import { SUBCOMMANDS } from '../../../src-main/trib/command-line/subcommands.ts'

const ROOT = join(import.meta.dirname, '../../..')
const pages = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard', '*.md'], {
  cwd: ROOT,
  encoding: 'utf8',
})
  .trim()
  .split('\n')
  .filter((page) => existsSync(join(ROOT, page)))
const read = (page: string): string => readFileSync(join(ROOT, page), 'utf8')

/** Links and pictures to files of the project. */
function linksOf(text: string): string[] {
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target]) => target!)
    .filter((target) => !/^[a-z]+:/.test(target))
}

/** The names by which the headings of a page can be linked to, as GitHub makes them. */
function anchorsOf(text: string): string[] {
  const headings = text.replace(/^```.*?^```/gms, '').match(/^#+ .*/gm) ?? []
  return headings.map((heading) =>
    heading
      .replace(/^#+ /, '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  )
}

it.each(pages)('every link of %s leads somewhere', (page) => {
  for (const link of linksOf(read(page))) {
    const [path, anchor] = link.split('#') as [string, string?]
    const target = path === '' ? page : join(dirname(page), path)
    expect(existsSync(join(ROOT, target)), link).toBe(true)
    if (anchor !== undefined) expect(anchorsOf(read(target)), link).toContain(anchor)
  }
})

it('both READMEs have the same commands, links and headings', () => {
  const [english, chinese] = ['README.md', 'README.zh-CN.md'].map((page) => {
    const text = read(page).replaceAll(/ *(#|\/\/) .*$/gm, (comment) => (comment.startsWith('#') ? '#' : ''))
    return {
      code: text.match(/^```.*?^```/gms),
      links: linksOf(text).filter((link) => !link.startsWith('README')),
      headings: text.match(/^#+/gm),
      rows: text.match(/^\|/gm)?.length,
    }
  })
  expect(chinese).toEqual(english)
})

const commands = [
  ...new Set(
    pages.flatMap((page) =>
      [...read(page).matchAll(/npx slotscope ((?:cli|trib) [^`|#\n]+)/g)].map(([, words]) => words!.trim()),
    ),
  ),
]

it.each(commands)('the command line takes what the pages show: %s', (line) => {
  const [command, ...words] = line.replaceAll("'", '').split(/\s+/)
  if (command === 'cli') return expect(parseCliOptions(words, {}).kind).toBe('options')
  const subcommand = SUBCOMMANDS.find(({ name }) => name === words[0])
  if (words[0] === 'help') return
  expect(subcommand, 'a subcommand').toBeDefined()
  parseTribArguments(subcommand!, words.slice(1))
})
