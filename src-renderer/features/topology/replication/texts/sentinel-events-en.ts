/* English: what sentinels tell, by the name of the event. */

/** The parts of an event that its sentence may need. */
export interface ToldEvent {
  /** `host:port` of the server or sentinel it is about. */
  readonly who: string
  /** `host:port` of the new primary, or of the sentinel that got a vote. */
  readonly other: string
  readonly epoch: string
  /** `2/2`: how many sentinels agree, and how many must. */
  readonly quorum: string
  /** The role that a server now reports. */
  readonly isPrimary: boolean
}

export const sentinelEventsEn = {
  sentinelEvents: {
    /** Who tells, and what. */
    told: (sentinel: string, text: string) => `Sentinel ${sentinel} ${text}`,
    other: (name: string, detail: string) => `tells ${name}${detail === '' ? '' : `: ${detail}`}`,
    known: {
      '+sdown': ({ who }: ToldEvent) => `gets no answer from ${who} (SDOWN)`,
      '-sdown': ({ who }: ToldEvent) => `gets answers from ${who} again`,
      '+odown': ({ who, quorum }: ToldEvent) =>
        `counts enough sentinels that say ${who} is down (ODOWN${quorum === '' ? '' : `, ${quorum}`})`,
      '-odown': ({ who }: ToldEvent) => `no longer counts enough sentinels that say ${who} is down`,
      '+new-epoch': ({ epoch }: ToldEvent) => `starts epoch ${epoch}`,
      '+try-failover': () => 'asks the others for their votes',
      '+vote-for-leader': ({ other }: ToldEvent) => `votes for ${other}`,
      '+elected-leader': () => 'is elected to lead the failover',
      '+failover-state-select-slave': () => 'looks for the best replica',
      '+selected-slave': ({ who }: ToldEvent) => `chooses ${who}`,
      '+failover-state-send-slaveof-noone': ({ who }: ToldEvent) => `tells ${who} to become the primary`,
      '+failover-state-wait-promotion': ({ who }: ToldEvent) => `waits until ${who} is the primary`,
      '+promoted-slave': ({ who }: ToldEvent) => `sees that ${who} is the primary now`,
      '+failover-state-reconf-slaves': () => 'tells the other replicas to copy the new primary',
      '+slave-reconf-sent': ({ who }: ToldEvent) => `has told ${who} to copy the new primary`,
      '+slave-reconf-inprog': ({ who }: ToldEvent) => `sees ${who} connect to the new primary`,
      '+slave-reconf-done': ({ who }: ToldEvent) => `sees ${who} copy the new primary`,
      '+failover-end': () => 'ends the failover',
      '+failover-end-for-timeout': () => 'ends the failover, although not all replicas follow yet',
      '-failover-abort-no-good-slave': () => 'gives up: no replica is fit to become the primary',
      '-failover-abort-not-elected': () => 'gives up: it did not get enough votes',
      '-failover-abort-master-timeout': () => 'gives up: the primary took too long',
      '-failover-abort-slave-timeout': () => 'gives up: the chosen replica did not become the primary in time',
      '+switch-master': ({ who, other }: ToldEvent) => `now sends clients to ${other} instead of ${who}`,
      '+config-update-from': ({ who }: ToldEvent) => `takes over the new configuration from ${who}`,
      '+convert-to-slave': ({ who }: ToldEvent) => `tells ${who} to become a replica`,
      '+fix-slave-config': ({ who }: ToldEvent) => `corrects whom ${who} copies`,
      '-role-change': ({ who, isPrimary }: ToldEvent) =>
        `hears from ${who} that it is a ${isPrimary ? 'primary' : 'replica'} now`,
      '+slave': ({ who }: ToldEvent) => `has found the replica ${who}`,
      '+sentinel': ({ who }: ToldEvent) => `has found the sentinel ${who}`,
      '+reboot': ({ who }: ToldEvent) => `sees that ${who} has restarted`,
      '+monitor': ({ who }: ToldEvent) => `watches ${who} from now on`,
      '-monitor': ({ who }: ToldEvent) => `no longer watches ${who}`,
      '+tilt': () => 'does not trust its clock and only watches for a while (TILT)',
      '-tilt': () => 'acts again (end of TILT)',
    },
  },
}
