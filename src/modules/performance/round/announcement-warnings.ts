// What the signer of a round's announcement is warned of.
import {type Module, type Reader, translator} from '#core'
import type {Message} from '#lib'
import {isSourceConfirmed} from '#services/settings'
import {type Day, daysBetween} from '#thai'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {roundById} from './round.store.ts'
import {roundSubject, schemeOf} from './round.ts'

/** Returns the warning for the signer, unless nothing is cited or the source is confirmed. */
export async function sourceDoubt(db: Reader, round: AppraisalRoundTable): Promise<Message | undefined> {
  const {instrument, certainty} = schemeOf(round).citation
  if (!instrument || certainty === 'confirmed' || (await isSourceConfirmed(db, 'appraisal.sourceChecked')))
    return undefined
  return {key: 'appraisalRound.sourceDoubt', values: {instrument}}
}

/** Returns a warning if the round has begun although its rules are not announced. */
export function latenessWarning({announcedOn, startsOn}: AppraisalRoundTable, today: Day): Message | undefined {
  const days = daysBetween(startsOn, today)
  return announcedOn === null && days > 0 ? {key: 'appraisalRound.notAnnounced', values: {days}} : undefined
}

/** Puts the lateness of an announcement on its request and routing slip. */
export const recordWarnings: NonNullable<Module['recordWarnings']> = async ({db, clock}, _, {subject, id}, {lang}) => {
  const round = subject === roundSubject ? await roundById(db, id) : undefined
  const warning = round && latenessWarning(round, clock.today())
  return warning ? [{text: translator(lang)(warning.key, warning.values), isSecret: false}] : []
}
