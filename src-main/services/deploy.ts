import { homedir } from 'node:os'
import { resolve } from 'node:path'
import type { ValidArgument } from '../contract/contract.ts'
import type { DeployAnswers } from '../contract/deploy.ts'
import { type Blueprint, plannedBlueprint } from '../deploy/blueprint.ts'
import type { ExportedFile } from '../deploy/export-data.ts'
import { asciiTrim } from '../shared/ascii.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import { refusing } from './refusals.ts'

type Choices = ValidArgument<'deploy.preview'>

/** Calls about deployments. Their code is loaded at the first one, because the app's start doesn't need a YAML library. */
export function deployCalls(connections: Connections): CallTable<keyof DeployAnswers> {
  const blueprintOf = async (source: Choices['source']): Promise<Blueprint> => {
    if (!('connectionId' in source)) return plannedBlueprint(source.primaries, source.replicas)
    const { seed, path, credentials } = connections.get(source.connectionId).access
    return (await import('../deploy/read-blueprint.ts')).readBlueprint({ address: seed, path, credentials })
  }
  const filesOf = async ({ format, source, host, ...layout }: Choices): Promise<ExportedFile[]> =>
    (await import('../deploy/export.ts')).exportFiles(format, await blueprintOf(source), { ...layout, host })
  const save = async (choices: Choices, typed: string): Promise<DeployAnswers['deploy.save']> => {
    const folder = resolve(
      homedir(),
      asciiTrim(typed)
        .replace(/^(["'])(.*)\1$/, '$2')
        .replace(/^~(?=$|[/\\])/, '.'),
    )
    const files = await filesOf(choices)
    const { writeFiles } = await import('../deploy/export.ts')
    writeFiles(folder, files)
    return { folder, fileCount: files.length }
  }
  return {
    'deploy.preview': (choices) => refusing(filesOf(choices)),
    'deploy.save': ({ folder, ...choices }) => refusing(save(choices, folder)),
  }
}
