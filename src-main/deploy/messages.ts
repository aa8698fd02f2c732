import { defineMessages } from '../shared/message.ts'

export const deployMessages = defineMessages('deploy', {
  badName: 'The name may have up to 40 lower-case letters, digits and hyphens, and must begin with a letter.',
  loopbackInContainer:
    'Inside a container, a loopback address is the container itself. Give an address of the machine, or none.',
  badImage: 'The image must be a name such as redis:7.4.7 or registry.example.com/valkey:9.0.3.',
  folderExists: (folder: string) => `${folder} exists already, so nothing was written. Choose another folder.`,
  notWritable: (folder: string, reason: string) => `Cannot write to ${folder}: ${reason}.`,
  addressInSubnet: (address: string, subnets: string) =>
    `${address} is in a network that the containers get (${subnets}), so they could not reach it. Give another address.`,
  tooManyForCompose: (maxNodes: number) => `A compose file is for one machine, and takes at most ${maxNodes} nodes.`,
  tooLittleMemory: (size: string) =>
    `A pod needs at least ${size} of memory, or it is killed before it reaches maxmemory.`,
  badSize: 'A size must be a whole number with Mi, Gi or Ti, such as 512Mi or 4Gi.',
  badAddresses:
    'The address must be one IPv4 address for each machine, such as 192.168.1.20 or 10.0.0.1,10.0.0.2,10.0.0.3.',
  addressTwice: 'An address is given twice.',
  loopbackForMachines: 'Other machines cannot reach a loopback address. Give an address of each machine.',
  tooFewMachines: (count: number) => `A shard has ${count} nodes, so keeping them apart takes ${count} machines.`,
  tooManyMachines: (count: number) => `There are more machines than the ${count} nodes.`,
  portTooHigh: (lastPort: number, busOffset: number) =>
    `Ports must stay at or below ${lastPort}, because each node's bus takes the port ${busOffset} above.`,
  notACreatePlan:
    'Only a plan of `trib create` describes a whole cluster. Carry this one out, and export the cluster then.',
  slotsNotCovered: (slotCount: number) =>
    `Not each of the ${slotCount} slots has exactly one owner, so a copy would not work either. Run \`trib check\`.`,
})
