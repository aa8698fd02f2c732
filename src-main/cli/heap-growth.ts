import { setFlagsFromString } from 'node:v8'

/**
 * Stops V8's young generation from growing any further. It is 8 MB after a node has started, and V8 would let it grow to 128
 * MB. A node makes many short-lived objects; spreading them over 128 MB takes memory from the keys and pushes them out of the
 * processor's cache. `--max-semi-space-size` works only at the start of a process, and `slotscope` starts without flags. The growth
 * factor is read at each growth, so it can still be set now.
 */
export function keepYoungGenerationSmall(): void {
  setFlagsFromString('--semi-space-growth-factor=1')
}

/** For jobs that go through millions of keys and keep few. V8 would let the heap grow to several times what is in use. */
export function keepHeapSmall(): void {
  keepYoungGenerationSmall()
  setFlagsFromString('--heap-growing-percent=20')
}

/**
 * For the app, which must answer its page at once. V8 would collect the whole heap after every 8 MB of growth, and on two cores its helper
 * threads then take the app's turn. With this the heap may double between two collections.
 */
export function collectLessOften(): void {
  setFlagsFromString('--heap-growing-percent=100')
}
