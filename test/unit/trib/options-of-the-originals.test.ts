import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { COMMON_OPTIONS } from '../../../src-main/trib/command-line/options.ts'
import { SUBCOMMANDS } from '../../../src-main/trib/command-line/subcommands.ts'

/** A password can't be asked for there; SLOTSCOPE_FROM_AUTH keeps it off the screen. */
const WITHOUT = ['import --cluster-from-askpass']

/** `subcommand --option` for each line of a recorded help. The records hold what differs from ours: lines with + are ours alone. */
function optionsOf(tool: 'redis-cli' | 'trib-rb'): string[] {
  const recorded = readFileSync(`test/tools/fixtures/trib/${tool}/00-help.txt`, 'utf8')
    .split('\n')
    .filter((line) => !line.startsWith('+'))
    .map((line) => line.slice(1))
  let subcommand = ''
  return recorded.flatMap((line) => {
    subcommand = /^ {2}([a-z-]+) {2,}/.exec(line)?.[1] ?? subcommand
    const option = /^ {4,}(--[a-z-]+)/.exec(line)?.[1]
    return subcommand === '' || option === undefined ? [] : [`${subcommand} ${option}`]
  })
}

describe.each([
  ['redis-cli', 25],
  ['trib-rb', 15],
] as const)('a script written for %s', (tool, least) => {
  it('finds each subcommand with each of its options', () => {
    const known = SUBCOMMANDS.flatMap(({ name, options }) =>
      [...options, ...COMMON_OPTIONS].flatMap(({ spellings }) => spellings.map((spelling) => `${name} ${spelling}`)),
    )
    const asked = optionsOf(tool)
    expect(asked.length).toBeGreaterThanOrEqual(least)
    expect(asked.filter((one) => !known.includes(one) && !WITHOUT.includes(one))).toEqual([])
  })
})
