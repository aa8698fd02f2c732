/**
 * Of another machine, as far as anybody can tell by looking at it, and never dialled: no system opens a TCP connection to a multicast address. So
 * tests of what keeps us from other machines harm nobody when it is broken.
 */
export const UNDIALLED_HOST = '224.0.0.7'
