import type { Rule } from '../../rule.ts'
import { deadSentinels } from './dead-sentinels.ts'
import { duplicateGroup } from './duplicate-group.ts'
import { foreignReplica } from './foreign-replica.ts'
import { withRestartWarning } from './helpers/restart-warning.ts'
import { noGoodReplica } from './no-good-replica.ts'
import { renamedCommands } from './renamed-commands.ts'
import { sentinelAddressesDiffer } from './sentinel-addresses-differ.ts'
import { sentinelAuth } from './sentinel-auth.ts'
import { sentinelCannotReach } from './sentinel-cannot-reach.ts'
import { sentinelFailoverRunning } from './sentinel-failover-running.ts'
import { sentinelFailoverUnfinished } from './sentinel-failover-unfinished.ts'
import { sentinelHostnames } from './sentinel-hostnames.ts'
import { sentinelNamesReplica } from './sentinel-names-replica.ts'
import { sentinelNoReplica } from './sentinel-no-replica.ts'
import { sentinelOldPassword } from './sentinel-old-password.ts'
import { sentinelQuorum } from './sentinel-quorum.ts'
import { sentinelRights } from './sentinel-rights.ts'
import { sentinelSplit } from './sentinel-split.ts'
import { sentinelTilt } from './sentinel-tilt.ts'
import { sentinelWithoutGroup } from './sentinel-without-group.ts'
import { tooFewSentinels } from './too-few-sentinels.ts'
import { unlistedReplica } from './unlisted-replica.ts'

export const SENTINEL_RULES: readonly Rule[] = [
  deadSentinels,
  duplicateGroup,
  foreignReplica,
  noGoodReplica,
  renamedCommands,
  sentinelAddressesDiffer,
  sentinelAuth,
  sentinelCannotReach,
  sentinelFailoverRunning,
  sentinelFailoverUnfinished,
  sentinelHostnames,
  sentinelNamesReplica,
  sentinelNoReplica,
  sentinelOldPassword,
  sentinelQuorum,
  sentinelRights,
  sentinelSplit,
  sentinelTilt,
  sentinelWithoutGroup,
  tooFewSentinels,
  unlistedReplica,
].map(withRestartWarning)
