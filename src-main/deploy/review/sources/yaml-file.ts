import { parseAllDocuments, type ScalarTag } from 'yaml'
import type { DeployFile } from '../../deploy-data.ts'
import type { Findings } from '../findings.ts'

/** What kubectl reads as in YAML 1.1, and Compose as text. */
export const KUBECTL_TAGS: readonly ScalarTag[] = [
  {
    tag: 'tag:yaml.org,2002:bool',
    default: true,
    test: /^([yYnN]|[yY]es|YES|[nN]o|NO|[oO]n|ON|[oO]ff|OFF)$/,
    resolve: (text) => /^(y|on)/i.test(text),
  },
  {
    tag: 'tag:yaml.org,2002:int',
    default: true,
    test: /^[-+]?(0[0-7]+|0b[01]+|\d+_[\d_]*)$/,
    resolve: (text) => Number(text.replaceAll('_', '').replace(/^0(?=\d)/, '0o')),
  },
]

/** The documents of a YAML file; undefined, with a finding, if it can't be read. */
export function documentsOf(
  { path, text }: DeployFile,
  findings: Findings,
  ownTags: readonly ScalarTag[] = [],
): unknown[] | undefined {
  const oddAt = text.split(/\r\n|\r|\n/).findIndex((line) => /^[^#"']*[\u00a0\u3000]/.test(line))
  if (oddAt !== -1) findings.add('odd-blank', [path], oddAt + 1)
  if (/^```/m.test(text)) return void findings.add('unreadable', [path], 'a line of ``` from Markdown is in it')
  try {
    const documents = parseAllDocuments(text.replace(/\r(?!\n)/g, '\n'), {
      merge: true,
      logLevel: 'silent',
      customTags: (tags) => [...ownTags, ...tags],
    })
    const errors = documents.flatMap((document) => document.errors)
    // Compose refuses a repeated key, and kubectl takes the last.
    const repeats = errors.filter(({ code }) => code === 'DUPLICATE_KEY' && ownTags === KUBECTL_TAGS)
    for (const { linePos } of repeats) findings.add('repeated-key', [path], linePos?.[0].line)
    const error = errors.find((each) => !repeats.includes(each))
    if (error !== undefined) throw error
    // A value that contains itself is refused here, and not wherever it is first walked.
    return documents
      .map((document) => JSON.parse(JSON.stringify(document.toJS({ maxAliasCount: 5000 }) ?? null)) as unknown)
      .filter((document) => document !== null)
  } catch (error) {
    findings.add(
      'unreadable',
      [path],
      (error instanceof Error ? error.message : String(error)).split('\n')[0]!.replace(/:$/, ''),
    )
    return undefined
  }
}
