import { createContext } from 'svelte'

export type Selected =
  | { readonly kind: 'none' }
  | { readonly kind: 'node'; readonly nodeId: string }
  /** Nodes of a sandbox that a fault is to hit together. Sentinels can be among them. */
  | { readonly kind: 'ports'; readonly ports: readonly number[] }
  | { readonly kind: 'shard'; readonly letter: string }
  | { readonly kind: 'trace'; readonly traceId: number }
  /** The trial that is under way. */
  | { readonly kind: 'trial' }

/** What the inspector shows. */
export class Selection {
  current = $state.raw<Selected>({ kind: 'none' })

  node(nodeId: string): void {
    this.current = { kind: 'node', nodeId }
  }

  ports(ports: readonly number[]): void {
    this.current = { kind: 'ports', ports }
  }

  shard(letter: string): void {
    this.current = { kind: 'shard', letter }
  }

  trace(traceId: number): void {
    this.current = { kind: 'trace', traceId }
  }

  trial(): void {
    this.current = { kind: 'trial' }
  }

  clear(): void {
    this.current = { kind: 'none' }
  }

  hasPort(port: number): boolean {
    return this.current.kind === 'ports' && this.current.ports.includes(port)
  }

  isNode(nodeId: string): boolean {
    return this.current.kind === 'node' && this.current.nodeId === nodeId
  }
}

export const [getSelection, setSelection] = createContext<Selection>()
