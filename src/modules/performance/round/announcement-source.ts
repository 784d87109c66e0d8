// Whether the circular that an announcement cites has been checked against its text.
import type {Reader} from '#core'
import type {Message} from '#lib'
import {isSourceConfirmed} from '#services/settings'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {schemeOf} from './round.ts'

/** Returns the warning for the signer, unless nothing is cited or the source is confirmed. */
export async function sourceDoubt(db: Reader, round: AppraisalRoundTable): Promise<Message | undefined> {
  const {instrument, certainty} = schemeOf(round).citation
  if (!instrument || certainty === 'confirmed' || (await isSourceConfirmed(db, 'appraisal.sourceChecked')))
    return undefined
  return {key: 'appraisalRound.sourceDoubt', values: {instrument}}
}
