/* The gossip inspector. */

export const gossipSchemas = {} as const

export type GossipAnswers = Record<never, never>

export type GossipEvents = Record<never, never>
