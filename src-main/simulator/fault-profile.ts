/**
 * calm: operators work, nothing breaks. rough: machines and networks break, operators work. wild: the same with wrong
 * clocks. hostile: an admin sends arbitrary CLUSTER commands.
 */
export const WEATHERS = ['calm', 'rough', 'wild', 'hostile'] as const

export type FaultProfile = (typeof WEATHERS)[number]
