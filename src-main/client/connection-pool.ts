export interface Poolable {
  readonly isOpen: boolean
  close(): void
}

interface Entry<Connection> {
  readonly opening: Promise<Connection>
  opened?: Connection
}

/** Shared connections by name. Each is opened when it is first needed, and again after it was lost. */
export class ConnectionPool<Connection extends Poolable> {
  readonly #entries = new Map<string, Entry<Connection>>()

  /** Callers who ask while it is being opened share that attempt, and its failure. */
  get(name: string, open: () => Promise<Connection>): Promise<Connection> {
    const known = this.#entries.get(name)
    if (known !== undefined && known.opened?.isOpen !== false) return known.opening
    const entry: Entry<Connection> = { opening: open() }
    this.#entries.set(name, entry)
    entry.opening.then(
      (opened) => (entry.opened = opened),
      () => this.#entries.get(name) === entry && this.#entries.delete(name),
    )
    return entry.opening
  }

  /** Closes all connections, or those that match. The pool stays usable. */
  close(matches: (name: string) => boolean = () => true): void {
    for (const [name, { opening }] of this.#entries) {
      if (!matches(name)) continue
      this.#entries.delete(name)
      closeOnceOpen(opening)
    }
  }
}

/** One that fails to open has nothing to close, and whoever asked for it gets the failure. */
export function closeOnceOpen(opening: Promise<Pick<Poolable, 'close'>>): void {
  opening.then(
    (connection) => connection.close(),
    () => undefined,
  )
}
