import { createContext } from 'svelte'

/** The search for nodes in a large cluster. The table and the graph share it. */
export class NodeSearch {
  text = $state('')
  troubledOnly = $state(false)

  get isOn(): boolean {
    return this.troubledOnly || this.text.trim() !== ''
  }
}

export const [getNodeSearch, setNodeSearch] = createContext<NodeSearch>()
