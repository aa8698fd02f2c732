import type { Config } from './config.ts'

/** The port that INFO and the log name: the plain one, if the node has one. */
export function mainPortOf(config: Config): number {
  return config.integer('port') || config.integer('tls-port')
}

/** The port that a replica tells its primary, and a sentinel the other sentinels. */
export function replicationPortOf(config: Config): number {
  return (config.boolean('tls-replication') && config.integer('tls-port')) || config.integer('port')
}
