// A letter that was archived without a number gets its number and date after it is signed.
import {invalidField} from '#lib'
import type {Day} from '#thai'

export type LetterNumberAndDate = {letter: string; signedOn: Day}

export const letterNumberingReason = 'ลงเลขที่และวันที่หลังลงนาม'

/** @throws Refusal invalid at `signedOn` */
export function assertNotSignedBefore(earliest: Day | null, signedOn: Day): void {
  if (earliest && signedOn < earliest) throw invalidField('signedOn', 'counter.notBefore', {day: earliest})
}
