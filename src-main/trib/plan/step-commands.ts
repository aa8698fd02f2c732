import type { StepKind } from './step.ts'

/** The commands with which each kind of step changes something, for people to read. An operation's log has them with their arguments. */
const COMMANDS: Readonly<Record<StepKind, string>> = {
  'move-slots':
    'CLUSTER SETSLOT IMPORTING, CLUSTER SETSLOT MIGRATING, MIGRATE, RESTORE-ASKING, EVAL, CLUSTER SETSLOT NODE',
  'gather-keys': 'CLUSTER SETSLOT, MIGRATE',
  'settle-key': 'CLUSTER SETSLOT, MIGRATE, DEL',
  'add-slots': 'CLUSTER ADDSLOTS',
  'set-owner': 'CLUSTER DELSLOTS, CLUSTER ADDSLOTS, CLUSTER BUMPEPOCH',
  'tell-owner': 'CLUSTER SETSLOT NODE',
  'open-slot': 'CLUSTER SETSLOT',
  'close-slot': 'CLUSTER SETSLOT STABLE',
  'set-epoch': 'CLUSTER SET-CONFIG-EPOCH',
  'fresh-nodes': '',
  meet: 'CLUSTER MEET',
  rejoin: 'CONFIG SET, CLUSTER MEET, CLUSTER REPLICATE',
  joined: '',
  agreed: '',
  synced: 'CLUSTER MEET, INFO',
  replicate: 'CLUSTER REPLICATE',
  forget: 'CLUSTER FORGET',
  reset: 'CLUSTER RESET SOFT',
  shutdown: 'SHUTDOWN NOSAVE',
  'copy-functions': 'FUNCTION LOAD',
  'node-timeout': 'CONFIG SET cluster-node-timeout',
  'import-keys': 'MIGRATE',
  'import-cluster': 'SCAN, DUMP, RESTORE; live also CLIENT TRACKING, CONFIG SET min-replicas-to-write',
  'import-live': 'CLIENT TRACKING, EVALSHA, CLIENT PAUSE, CONFIG SET min-replicas-to-write',
  'restore-keys': 'RESTORE',
  failover: 'CLUSTER FAILOVER',
  restart: '',
}

/** Empty for steps that only wait or look. For slots, these are the commands that move them key by key. */
export function commandsOfStep(kind: StepKind): string {
  return COMMANDS[kind]
}
