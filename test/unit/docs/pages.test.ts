import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { globSync } from 'tinyglobby'
import { expect, it } from 'vitest'
import { parseCliOptions } from '../../../src-main/cli/cli-options.ts'
import { parseTribArguments } from '../../../src-main/trib/command-line/arguments.ts'
import { SUBCOMMANDS } from '../../../src-main/trib/command-line/subcommands.ts'
import { en } from '../../../src-renderer/i18n/en.ts'
import { zhCN } from '../../../src-renderer/i18n/zh-CN.ts'

const ROOT = join(import.meta.dirname, '../../..')
const pages = globSync('**/*.md', { cwd: ROOT, ignore: ['**/node_modules/**', '{out,dist,coverage}/**'] }).sort()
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

/** What a translation keeps. Comments in commands are translated, and a link may lead to a translation. */
function outlineOf(page: string) {
  const text = read(page)
  return {
    code: text.match(/^```.*?^```/gms)?.map((block) => block.replaceAll(/ +# .*/g, ' #')),
    links: linksOf(text).map((link) => link.replace('.zh-CN', '')),
    headings: text.match(/^#+/gm),
    steps: text.match(/^(\d+\.|-|\|) /gm),
  }
}

it.each(pages.filter((page) => page.includes('.zh-CN')))(
  '%s has the commands, links and steps of its original',
  (page) => {
    expect(outlineOf(page)).toEqual(outlineOf(page.replace('.zh-CN', '')))
  },
)

const labelsOf = (messages: object): unknown[] =>
  Object.values(messages).flatMap((value) => (typeof value === 'object' ? labelsOf(value) : value))

it.each(pages.filter((page) => page.startsWith('docs/guide/')))(
  '%s has a picture, and only labels of the app in bold',
  (page) => {
    const isChinese = page.includes('.zh-CN')
    const labels = new Set(labelsOf(isChinese ? zhCN : en))
    const bold = [...read(page).matchAll(/\*\*([^*]+)\*\*/g)].map(([, label]) => label!.replace(/\s+/g, ' '))
    expect(bold.filter((label) => !labels.has(label))).toEqual([])
    expect(linksOf(read(page))).toContain(`pictures/${basename(page, '.md')}.webp`)
  },
)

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
