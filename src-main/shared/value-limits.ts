/** The largest value that is read at once, and so the largest that is decoded or edited. */
export const MAX_EDITED_BYTES = 8 * 1024 * 1024
