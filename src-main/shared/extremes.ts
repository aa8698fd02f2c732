/** These take any number of numbers. `Math.max(...numbers)` puts them all on the stack, which only holds about 100,000. */

export function greatest(numbers: Iterable<number>): number {
  let found = -Infinity
  for (const number of numbers) if (number > found) found = number
  return found
}

export function least(numbers: Iterable<number>): number {
  let found = Infinity
  for (const number of numbers) if (number < found) found = number
  return found
}
