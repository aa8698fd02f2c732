import { readdirSync, readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { areToolsMissing, ROOT } from './tools.ts'

interface Diagnostic {
  readonly message: string
  readonly range: { readonly start: { readonly line: number } }
}

const FOLDER = join(ROOT, '.github/workflows')
const workflows = readdirSync(FOLDER).map((name) => ({ name, text: readFileSync(join(FOLDER, name), 'utf8') }))

describe.skipIf(areToolsMissing('the workflow files'))('the workflow files', () => {
  // GitHub's checker is made for bundlers: Node wants to hear that a JSON file is JSON.
  const hooks = registerHooks({
    load: (url, context, next) =>
      next(url, url.endsWith('.json') ? { ...context, importAttributes: { type: 'json' } } : context),
  })
  let check: (text: string, name: string) => Promise<string[]>

  beforeAll(async () => {
    const load = (file: string): Promise<unknown> =>
      import(pathToFileURL(join(ROOT, 'packaging/node_modules', file)).href)
    const { validate } = (await load('@actions/languageservice/dist/index.js')) as {
      validate(document: object): Promise<Diagnostic[]>
    }
    const { TextDocument } = (await load('vscode-languageserver-textdocument/lib/esm/main.js')) as {
      TextDocument: { create(uri: string, language: string, version: number, text: string): object }
    }
    check = async (text, name) => {
      const found = await validate(TextDocument.create(`file:///project/.github/workflows/${name}`, 'yaml', 1, text))
      return found.map(({ message, range }) => `${name}:${range.start.line + 1} ${message}`)
    }
  })
  afterAll(() => hooks.deregister())

  it.each(workflows)('are what GitHub understands: $name', async ({ name, text }) => {
    expect(await check(text, name)).toEqual([])
    expect(await check(text.replace('runs-on:', 'runs-at:'), `broken-${name}`)).toContainEqual(
      expect.stringContaining("Unexpected value 'runs-at'"),
    )
  })
})

it.each(workflows)(
  '$name runs others’ code only as it was at one commit, and may write nothing by default',
  ({ text }) => {
    const used = [...text.matchAll(/uses: (.*)/g)].map(([, action]) => action)
    expect(used.length).toBeGreaterThan(0)
    expect(used.filter((action) => !/^[\w-]+\/[\w-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/.test(action!))).toEqual([])
    expect(text).toMatch(/^permissions:\n {2}contents: read\n\n/m)
  },
)
