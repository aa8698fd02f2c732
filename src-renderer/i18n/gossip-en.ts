export const gossipEn = { gossip: {} }
