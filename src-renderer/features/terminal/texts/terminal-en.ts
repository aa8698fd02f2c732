import { plural } from '../../../../src-main/shared/plural.ts'

/* English: beside the terminal's screen. Where commands go, how replies look, replies side by side. */

export const terminalEn = {
  terminalTools: {
    target: 'Send commands to',
    targets: { node: 'This node', masters: 'All primaries', replicas: 'All replicas', all: 'All nodes' },
    mode: 'Show replies as',
    modes: {
      standard: 'redis-cli',
      table: 'Table',
      json: 'JSON',
      'quoted-json': 'JSON (ASCII)',
      raw: 'Raw',
      csv: 'CSV',
    },
    /** The line that does the same at the prompt. */
    same: (what: string, line: string) => `${what} (${line})`,
    stop: 'Stop',
    stopHint: 'Stop the running command (Ctrl C)',
    check: 'Run trib check in the terminal',
    streaming: 'Receiving messages',
    waiting: 'Waiting for the reply',
    operation: 'trib is running',
    tool: 'Running',
    question: 'Waiting for your answer',
    progress: (slots: string, slotCount: string, keys: string, keyCount: string) =>
      `${slots} of ${slotCount} slots, ${keys} of ${keyCount} keys`,
    speed: (keysPerSecond: string) => `${keysPerSecond} keys/s`,
    left: (time: string) => `${time} left`,
    on: 'New terminal on…',
    onCluster: 'Cluster (follows redirects)',
    onNode: (address: string, role: string) => `${address} (${role})`,
    roles: { primary: 'primary', replica: 'replica', unknown: 'role unknown' },
  },
  answers: {
    label: (command: string) => `Answers to ${command}`,
    same: (nodes: number) => `${plural(nodes, 'node')}, the same answer`,
    differ: (nodes: number) => `${plural(nodes, 'node')}, answers differ`,
    differing: (nodes: number, rows: number, of: number) =>
      `${plural(nodes, 'node')}, ${rows} of ${plural(of, 'line')} ${rows === 1 ? 'differs' : 'differ'}`,
    only: 'Only differences',
    copy: 'Copy as text',
    close: 'Close answers',
    field: 'Field',
    node: 'Node',
    answer: 'Answer',
    odd: 'differs',
    missing: 'missing',
    more: (count: number) => `Show ${plural(count, 'more line')}`,
    cut: (count: number) => `${plural(count, 'more line is', 'more lines are')} not shown.`,
    none: 'No differences.',
  },
  terminal: {
    label: (name: string) => `Terminal: ${name}`,
    tabs: 'Terminals',
    add: 'New terminal',
    close: (name: string) => `Close terminal ${name}`,
    none: 'A redis-cli for your cluster',
    noneHint:
      'It follows redirects as redis-cli -c does, and shows each of them. Try :masters dbsize to ask all primaries at once, or trib check.',
    needsConnection: 'Start a sandbox or connect to a cluster first.',
    open: 'Open terminal',
    closed: (reason: string) => `This session has ended${reason === '' ? '' : `: ${reason}`}.`,
    newSession: '(New session. A MULTI, WATCH, AUTH or CONNECT above no longer holds.)',
    reopen: 'Open again',
    notLoaded: 'The terminal could not be loaded. Reload the page.',
    wayOut: 'leaves the terminal',
  },
}
