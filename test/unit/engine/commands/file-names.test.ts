import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { allCommands } from '../../../../src-main/engine/commands/all-commands.ts'
import type { CommandSpec } from '../../../../src-main/engine/commands/command.ts'

const FOLDER = join(import.meta.dirname, '../../../../src-main/engine/commands')

/** Each command and subcommand with the name that its file should have. */
const fileNames = new Map<unknown, string>(allCommands.flatMap((spec) => withSubcommands(spec)))

function withSubcommands(spec: CommandSpec, container = ''): [CommandSpec, string][] {
  const name = `${container}${spec.name.replaceAll('_', '-')}`
  return [[spec, `${name}.ts`], ...(spec.subcommands ?? []).flatMap((sub) => withSubcommands(sub, `${name}-`))]
}

const groups = readdirSync(FOLDER, { withFileTypes: true }).filter(
  (entry) => entry.isDirectory() && entry.name !== 'arguments',
)

it.each(groups.map(({ name }) => name))(
  'each file of %s has one command and its name; helpers are in a folder of their own',
  async (group) => {
    const files = readdirSync(join(FOLDER, group)).filter((file) => file.endsWith('.ts') && file !== 'index.ts')
    expect(files).not.toEqual([])
    for (const file of files) {
      const exported = Object.values((await import(join(FOLDER, group, file))) as Record<string, unknown>)
      expect(
        exported.flatMap((one) => fileNames.get(one) ?? []),
        file,
      ).toEqual([file])
    }
  },
)
