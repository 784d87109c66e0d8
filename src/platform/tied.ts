// Asks the slices who has a private tie to a matter that he is to judge or to audit.
import type {Parts, Slice} from './slice.ts'

export type TiedTo = NonNullable<Slice['tiedTo']>

/** Show the answer only to whoever decides who takes part, and to the person himself. */
export const tiedTo = async (parts: Parts, ...asked: [Parameters<TiedTo>[1], Parameters<TiedTo>[2]]) =>
  new Set((await Promise.all(parts.slices.map((slice) => slice.tiedTo?.(parts, ...asked) ?? []))).flat())
