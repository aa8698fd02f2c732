import { plural } from '../../../../src-main/shared/plural.ts'

/* English: Home, the settings, the tour, the glossary and the list of shortcuts. */

const home = {
  heading: 'All connections',
  command: 'Home: all connections',
  none: 'Nothing is open. Each open connection gets a card here, with its health and alerts.',
  notOpen: 'Not open, so their health is unknown',
  open: 'Open',
  stoppedSandbox: 'Sandbox · stopped',
  shellSandbox: 'Sandbox · runs in a shell',
  health: { well: 'Healthy', troubled: 'Needs attention', down: 'Down', lost: 'Unreachable', unknown: 'Unknown' },
  figures: {
    slots: 'Slots served',
    primaries: 'Primaries',
    replicas: 'Replicas',
    keys: 'Keys',
    memory: 'Memory',
    clients: 'Clients',
    operations: 'Operations/s',
  },
  partial: (answered: number, all: number) =>
    `Memory, clients and operations are those of ${answered} of ${all} nodes.`,
  noAlerts: 'No alerts.',
  alertsOf: (name: string) => `Alerts of ${name}`,
  lostSince: (time: string) => `No node has answered since ${time}.`,
}

const settings = {
  title: 'Settings',
  lead: 'They take effect at once, for all connections.',
  theme: 'Theme',
  language: 'Language',
  panels: 'Panels',
  inspector: 'Show the inspector in a wide window',
  timeLine: 'Show the time line below the topology',
  scanSpeed: 'Scan speed',
  speeds: { gentle: 'Gentle', normal: 'Normal', fast: 'Fast' },
  speedHints: {
    gentle: 'Scans take at most 2% of a node’s time. For busy clusters.',
    normal: 'Scans take at most 10% of a node’s time.',
    fast: 'Scans take at most 50% of a node’s time. Applications may notice that.',
  },
  separator: 'Separator of keys',
  separatorHint: (example: string) => `It divides names into folders, as in ${example}`,
  separatorInvalid: (most: number, kept: string) => `Enter 1 to ${most} characters. Until then it stays “${kept}”.`,
  reset: 'Back to defaults',
  resetHint: 'Also resets the panels’ sizes. Connections and data stay.',
  wasReset: 'The defaults are back.',
  undo: 'Undo',
  done: 'Done',
}

const tour = {
  label: 'Tour',
  start: 'Take the tour',
  offer: 'Two minutes, on a sandbox.',
  count: (step: number, all: number) => `${step} of ${all}`,
  back: 'Back',
  next: 'Next',
  finish: 'Finish',
  nextCommand: 'Tour: next step',
  leave: 'Leave the tour',
  steps: {
    topology: {
      title: 'A real cluster on your machine',
      says: 'Each primary serves a part of the 16,384 slots, and its replicas stand by. Click a node to see more. The next step adds a few keys named tour:… to this sandbox. It overwrites nothing, and touches no other connection.',
    },
    terminal: {
      title: 'Ask the wrong node',
      says: 'The terminal asks for tour:greeting at a node that doesn’t have its slot. That node answers MOVED, and the terminal follows to the right one, as redis-cli -c does. Try any command.',
    },
    trace: {
      title: 'See the way it took',
      says: 'The trace keeps each command with all nodes that it visited. Click one to learn why it was redirected, by MOVED or by ASK.',
    },
    slots: {
      title: 'Who has which slot',
      says: 'Each cell is a slot, in the colour of its owner. Search for a key such as tour:greeting to find its place. Keys with the same hash tag share a cell.',
    },
    keys: {
      title: 'The keys of all nodes',
      says: 'One list covers all primaries, in folders. The sample keys in “tour” have different types: open one to read or edit it.',
    },
    figures: {
      title: 'Metrics, node by node',
      says: 'Operations, memory, clients and lag, each with its node and its history. The other pages have the slow log, what differs between nodes, and more.',
    },
    drills: {
      title: 'Break it on purpose',
      says: 'A drill starts a sandbox of its own, kills a node or cuts a link, and measures what clients notice until the failover is done.',
    },
    home: {
      title: 'Everything at a glance',
      says: 'Home shows all connections with their alerts. The settings, the shortcuts and the glossary are at the bottom left. A word with a dotted line, such as epoch, explains itself when you click it.',
    },
  },
}

const glossary = {
  title: 'Glossary',
  lead: 'The words of Redis Cluster, each with its source.',
  search: 'Search for a word',
  found: (count: number) => plural(count, 'term'),
  none: 'No term matches. Try fewer words.',
}

const shortcuts = {
  title: 'Keyboard shortcuts',
  groups: {
    window: 'Everywhere',
    terminal: 'Terminal',
    graph: 'Graph',
    slots: 'Slot map',
    keys: 'List of keys',
    tour: 'Tour',
  },
  does: {
    terminal: 'Into the terminal and out',
    deselect: 'Clear the selection',
    complete: 'Complete',
    recall: 'Earlier and later commands',
    searchHistory: 'Search the history',
    interrupt: 'Interrupt',
    copy: 'Copy',
    clearScreen: 'Clear the screen',
    lineEnds: 'Start, end of the line',
    byWord: 'A word back, on',
    cutWord: 'Cut a word',
    cut: 'Cut the rest, the line',
    putBack: 'Put back what was cut',
    paletteInTerminal: 'Search commands',
    selectNode: 'Select a node',
    addNode: 'Select one more (sandbox)',
    nodeMenu: 'A node’s menu',
    moveInLarge: 'Move (150 nodes or more)',
    zoomLarge: 'Zoom (150 nodes or more)',
    moveSlot: 'Move',
    selectSlots: 'Select a range',
    slotRows: 'Eight rows up, down',
    slotEnds: 'First, last slot',
    slotKeys: 'Show the slot’s keys',
    zoom: 'Zoom in, out, fit',
    searchKeys: 'Search',
    moveKey: 'Move',
    fold: 'Open, close a folder',
    openKey: 'Open a key',
    selectKeys: 'Select keys',
    renameKey: 'Rename a key',
    deleteKeys: 'Delete keys',
    tourSteps: 'Back, next',
    leaveTour: 'Leave',
  },
}

export const homeEn = { home, settings, tour, glossary, shortcuts }
