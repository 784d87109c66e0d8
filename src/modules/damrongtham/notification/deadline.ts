import type {Deps, Reader} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import type {Day} from '#thai'
import {getPetitionerResponseTimeline} from '../matter/matter.ts'
import {complaintAnswerRuleId} from './notification.ts'

/** Returns a function that calculates the due date for answering a matter's petitioner. */
export async function loadAnswerDeadlineCalculator(
  deps: Deps,
  db: Reader = deps.db,
): Promise<(matter: Parameters<typeof getPetitionerResponseTimeline>[0]) => Day | null> {
  const {dueOn} = await loadRuleDeadlines(deps, db, {answer: complaintAnswerRuleId})
  return (matter) => dueOn('answer', {receivedOn: getPetitionerResponseTimeline(matter).from})
}
