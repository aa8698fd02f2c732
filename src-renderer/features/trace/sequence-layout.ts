/* The layout of a sequence diagram, in pixels. */

/** Height of the row with the node names. */
export const HEAD = 44
export const ROW = 34
/** X position of the client's lane. */
export const CLIENT = 62
/** Half the width of a node's name plate. */
export const LANE_HALF = 70

const MIN_GAP = 145
const MAX_GAP = 300
/** The gap between the client and the first node is wider by this factor, because the messages are written there. */
const FIRST_GAP = 1.25
const LETTER_WIDTH = 7.3

/** The distance between two node lanes. All lanes fit into `room`, unless that would make the names unreadable. */
export function laneGap(lanes: number, room: number): number {
  const free = room - CLIENT - LANE_HALF - 12
  return Math.min(MAX_GAP, Math.max(MIN_GAP, Math.floor(free / (Math.max(1, lanes) - 1 + FIRST_GAP))))
}

/** X position of a node's lane. */
export function laneX(lane: number, gap: number): number {
  return Math.round(CLIENT + gap * (FIRST_GAP + lane))
}

export function rowTop(index: number): number {
  return HEAD + index * ROW
}

/** How many letters fit on an arrow between the client and a node's lane. */
export function labelChars(lane: number, gap: number): number {
  return Math.floor((laneX(lane, gap) - CLIENT - 28) / LETTER_WIDTH)
}
