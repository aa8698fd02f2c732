import type { Bridge } from '../bridge.ts'

/** The state of the gossip inspector. */
export class Gossip {
  constructor(_bridge: Bridge) {}
}
