import type { Rule } from '../../rule.ts'
import { addressesChanged } from './addresses-changed.ts'
import { busBlocked } from './bus-blocked.ts'
import { clusterModeOff } from './cluster-mode-off.ts'
import { duplicateNodeId } from './duplicate-node-id.ts'
import { forgottenPrimary } from './forgotten-primary.ts'
import { forgottenReplica } from './forgotten-replica.ts'
import { ghostNode } from './ghost-node.ts'
import { loopbackAddress } from './loopback-address.ts'
import { lostIdentity } from './lost-identity.ts'
import { misdirectedReplica } from './misdirected-replica.ts'
import { mixedDeployments } from './mixed-deployments.ts'
import { nodesConfLost } from './nodes-conf-lost.ts'
import { oldPrimaryAddress } from './old-primary-address.ts'
import { sharedEndpoint } from './shared-endpoint.ts'
import { unknownEndpoint } from './unknown-endpoint.ts'
import { wrongAnnouncedAddress } from './wrong-announced-address.ts'
import { wrongPeerAddress } from './wrong-peer-address.ts'
import { wrongPrimary } from './wrong-primary.ts'

export const MEMBERSHIP_RULES: readonly Rule[] = [
  addressesChanged,
  oldPrimaryAddress,
  wrongPrimary,
  misdirectedReplica,
  wrongAnnouncedAddress,
  wrongPeerAddress,
  loopbackAddress,
  unknownEndpoint,
  sharedEndpoint,
  busBlocked,
  lostIdentity,
  nodesConfLost,
  duplicateNodeId,
  clusterModeOff,
  mixedDeployments,
  forgottenPrimary,
  forgottenReplica,
  ghostNode,
]
