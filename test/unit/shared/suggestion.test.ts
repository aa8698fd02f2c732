import { expect, it } from 'vitest'
import { didYouMean, nearestWord } from '../../../src-main/shared/suggestion.ts'

it.each([
  ['re', 'reshard'],
  ['r', undefined],
  ['rshrd', 'reshard'],
  ['xxreshard', 'reshard'],
  ['shard', 'reshard'],
  ['hard', undefined],
  ['rexxard', 'reshard'],
  ['xxxhard', undefined],
  ['reshardxxx', undefined],
  ['restard', 'reshard'],
  ['restarx', 'restart'],
  ['xy', undefined],
])('"%s" is taken for %s', (typed, meant) => {
  expect(nearestWord(typed, ['up', 'reshard', 'restart'])).toBe(meant)
})

it('only long options that are wrong get a suggestion', () => {
  expect(['-scan', '--sc', '--scan', '--s', '-c-x'].map((typed) => didYouMean(typed, ['-c', '--scan']))).toEqual([
    'Did you mean --scan?',
    'Did you mean --scan?',
    undefined,
    undefined,
    undefined,
  ])
})
