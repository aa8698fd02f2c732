import { defineMessages } from '../shared/message.ts'

export const gossipMessages = defineMessages('gossip', {
  outOfMemory: (megabytes: number) =>
    `The simulation needs more than ${megabytes} MB. Try fewer nodes or a longer node timeout.`,
  broke: (reason: string) => `The simulation broke: ${reason}`,
  stopped: 'The simulation was stopped.',
  noScenario: 'This is no scenario: it has neither "schedule" nor "large".',
  inScenario: (path: string, reason: string) => `In the scenario, ${path} ${reason}.`,
  noMajorityLeft: (primaries: number, maxCount: number) =>
    `Of ${primaries} primaries at most ${maxCount} can be lost: a majority must be left to vote.`,
  notJson: (reason: string) => `This is no scenario: it is not JSON (${reason}).`,
  notReplaced: (count: number) => `not all primaries were replaced within ${count} node timeouts`,
  needsNumber: (min: number, max: number) => `must be a number from ${min} to ${max}`,
  needsList: (maxCount: number) => `must be a list of at most ${maxCount}`,
  needsObject: 'must be an object',
  needsText: 'must be text',
  negative: 'must not be negative',
  moreThanNodes: 'must not be more than the nodes',
})
