// A letter that was archived without a number gets its number and date after it is signed.
import {invalidField} from '#lib'
import type {Day} from '#thai'

export type LetterNumberAndDate = {letter: string; signedOn: Day}

export const letterNumberingReason = 'ลงเลขที่และวันที่หลังลงนาม'

/**
 * Asserts that a letter's signature date is between `earliest` and `latest`, so that its record's dates stay in order.
 * @throws Refusal invalid at `signedOn`
 */
export function assertSignatureDateInRange(earliest: Day | null, signedOn: Day, latest: Day | null = null): void {
  if (earliest && signedOn < earliest) throw invalidField('signedOn', 'counter.notBefore', {day: earliest})
  if (latest && signedOn > latest) throw invalidField('signedOn', 'counter.notAfter', {day: latest})
}
