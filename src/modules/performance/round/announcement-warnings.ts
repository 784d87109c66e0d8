// The warnings shown to the signer of an appraisal round's announcement.
import {type Module, type Reader, translator} from '#core'
import type {Message} from '#lib'
import {isBuiltInTextVerified} from '#services/settings'
import {type Day, daysBetween} from '#thai'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {roundById} from './round.store.ts'
import {getRoundScheme, roundSubject} from './round.ts'

/**
 * Returns a warning that the legal source cited in a round's announcement is unconfirmed, or undefined if it is
 * confirmed or none is cited.
 */
export async function findAppraisalSourceWarning(db: Reader, round: AppraisalRoundTable): Promise<Message | undefined> {
  const {instrument, certainty} = getRoundScheme(round).citation
  if (!instrument || certainty === 'confirmed' || (await isBuiltInTextVerified(db, 'appraisal.sourceChecked')))
    return undefined
  return {key: 'appraisalRound.sourceDoubt', values: {instrument}}
}

/** Returns a warning if the round has begun although its rules are not announced. */
export function getLateAnnouncementWarning(
  {announcedOn, startsOn}: AppraisalRoundTable,
  today: Day,
): Message | undefined {
  const days = daysBetween(startsOn, today)
  return announcedOn === null && days > 0 ? {key: 'appraisalRound.notAnnounced', values: {days}} : undefined
}

/** Adds a warning to the approval request and approval slip of an announcement that is late. */
export const loadLateAnnouncementWarnings: NonNullable<Module['recordWarnings']> = async (
  {db, clock},
  _,
  {subject, id},
  {lang},
) => {
  const round = subject === roundSubject ? await roundById(db, id) : undefined
  const warning = round && getLateAnnouncementWarning(round, clock.today())
  return warning ? [{text: translator(lang)(warning.key, warning.values), isSecret: false}] : []
}
