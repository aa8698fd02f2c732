import { parseAllDocuments } from 'yaml'
import type { DeployFile } from '../../deploy-data.ts'
import type { Findings } from '../findings.ts'

/** The documents of a YAML file; undefined, with a finding, if it can't be read. */
export function documentsOf({ path, text }: DeployFile, findings: Findings): unknown[] | undefined {
  const oddAt = text.split(/\r\n|\r|\n/).findIndex((line) => /^[^#"']*[\u00a0\u3000]/.test(line))
  if (oddAt !== -1) findings.add('odd-blank', [path], oddAt + 1)
  if (/^```/m.test(text)) return void findings.add('unreadable', [path], 'a line of ``` from Markdown is in it')
  try {
    const documents = parseAllDocuments(text.replace(/\r(?!\n)/g, '\n'), { merge: true, logLevel: 'silent' })
    const error = documents.flatMap(({ errors }) => errors)[0]
    if (error !== undefined) throw error
    // A value that contains itself is refused here, and not wherever it is first walked.
    return documents.map((document) => JSON.parse(JSON.stringify(document.toJS({ maxAliasCount: 5000 }) ?? null)) as unknown).filter((document) => document !== null)
  } catch (error) {
    findings.add('unreadable', [path], (error instanceof Error ? error.message : String(error)).split('\n')[0]!.replace(/:$/, ''))
    return undefined
  }
}
