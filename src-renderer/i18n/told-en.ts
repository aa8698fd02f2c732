import { type Rule, translated } from './told-rules.ts'

/* Where trib names options of the command line or uses redis-trib's words, the page has sentences of its own. */

const RULES: readonly Rule[] = [
  [/^Some slaves are in the same host as their master$/, 'Some replicas are on the same machine as their primary.'],
  [/^Some slaves of the same master are in the same host$/, 'Some replicas of one primary share a machine.'],
  [
    /^With \d+ masters? no replica takes over by itself.* at least (\d+)\.$/,
    (least) => `With fewer than ${least} primaries, no replica takes over by itself when one fails.`,
  ],
  [
    /^Invalid configuration for cluster creation\..* At least (\d+) nodes are required\.$/,
    (count) => `That many replicas need at least ${count} servers.`,
  ],
  [
    /^Sorry, can't connect to node (\S+) .*It is (?:the server that keys are imported from|a sentinel).*$/,
    (node) => `The password for ${node} is missing or wrong.`,
  ],
  [/^(Sentinel .+)\. Choose one with --from-name\.$/, (words) => `${words}. Type one of these names.`],
  [/^(.+\.) --(?:renew-ttl|partial) restores .*$/s, (words) => words],
  [
    /^(\d+) keys? restored, (\d+) already there.*$/,
    (count, kept) => `Keys restored: ${count}. Already there and left alone: ${kept}.`,
  ],
  [
    /^Stopped between two keys\. The backup is incomplete\. What was read so far is in (.+), in files.*$/s,
    (folder) => `Stopped. The backup in ${folder} is incomplete.`,
  ],
]

export function toldEn(text: string): string {
  return translated(text, RULES) ?? text
}
