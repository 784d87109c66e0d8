import type {Deps, Reader} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import type {Day} from '#thai'
import {matterResponseDates} from '../matter/matter.ts'
import {complaintAnswerRule} from './notification.ts'

/** Returns a function that calculates the due date for answering a matter's petitioner. */
export async function loadAnswerDeadlineCalculator(
  deps: Deps,
  db: Reader = deps.db,
): Promise<(matter: Parameters<typeof matterResponseDates>[0]) => Day | null> {
  const {dueOn} = await loadRuleDeadlines(deps, db, {answer: complaintAnswerRule})
  return (matter) => dueOn('answer', {receivedOn: matterResponseDates(matter).from})
}
