// Corrects the date on which a round's results were released, because appraisers may have notified their staff before
// HR released the results in Mukda.
import {assertVersionUnchanged, type Reader, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {listPaperEntries, signaturePath} from '#services/signatures'
import type {Day} from '#thai'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {updateAppraisalReleaseDates} from './release-date.store.ts'
import {lockEditableAppraisalRound} from './round.actions.ts'
import {appraisalRounds} from './round.store.ts'
import {roundSubject} from './round.ts'

/**
 * Returns the date on which a round's first results were released.
 * @throws Refusal conflict if no result is released.
 */
export function requireRoundReleaseDate({toldOn}: AppraisalRoundTable): Day {
  if (toldOn === null) throw conflict('calibration.problem.notTold')
  return toldOn
}

/**
 * If a round's first appraisal results were imported from paper, their release date is stored on that import's entry.
 * Returns the path of the form that corrects that entry, or null if there is none.
 */
export async function findImportedScoresCorrectionPath(
  db: Reader,
  {id, toldOn}: AppraisalRoundTable,
): Promise<string | null> {
  const entries = await listPaperEntries(db, {subject: roundSubject, id})
  const entry = entries.find(({act, doneOn}) => act === 'appraisal-scores' && doneOn === toldOn)
  return entry ? `${signaturePath(entry.id)}/correction` : null
}

type Correction = ReasonOnlyInput & {toldOn: Day; version: number}

/**
 * Corrects the date on which an appraisal round's results were first released to officials. It updates the round and
 * the appraisals that were released on the old date.
 */
export async function correctReleaseDate(tx: Tx, id: string, {toldOn, reason, version}: Correction): Promise<void> {
  const round = await lockEditableAppraisalRound(tx, id, 'open', 'told')
  assertVersionUnchanged(round, version)
  const former = requireRoundReleaseDate(round)
  if (await findImportedScoresCorrectionPath(tx.db, round)) throw conflict('refusal.changed')
  if (toldOn < round.endsOn) throw invalidField('toldOn', 'appraisal.problem.beforeEnd', {day: round.endsOn})
  await updateAppraisalReleaseDates(tx.db, id, former, toldOn)
  await appraisalRounds.change(tx, round, {toldOn}, 'release-corrected', {
    before: {toldOn: former},
    after: {toldOn},
    reason,
  })
}
