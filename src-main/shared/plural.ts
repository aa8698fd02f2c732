/** `1 key`, `3 keys`. The count may be formatted already. */
export function plural(count: number | string, one: string, many = `${one}s`): string {
  return `${count} ${String(count) === '1' ? one : many}`
}
