// Records the screening of an appraisal round as just a date and an opinion. Neither the committee nor its meeting has
// to exist in Mukda.
import type {Tx} from '#core'
import {listDisabledModules} from '#services/settings'
import type {Day} from '#thai'
import {markImportedResultsReleased} from '../../appraisal/appraisal.store.ts'
import {addResultsToPersonnelFiles} from '../../appraisal/file-results.actions.ts'
import type {AppraisalRoundTable} from '../../appraisal/tables.ts'
import {syncAppraisalRoundState} from '../../paper-scores/paper-scores.actions.ts'
import {lockEditableAppraisalRound, mayEditRound} from '../../round/round.actions.ts'
import {appraisalRounds} from '../../round/round.store.ts'
import {hasUndecidedScoreListObjection} from './screening.store.ts'

type Screening = {screenedOn: Day; screening: string}

/**
 * Saves the committee's screening of an appraisal round, which the caller must have locked. Imported results that were
 * waiting for the screening are then released, unless an objection to a score list is still undecided.
 */
export async function saveRoundScreening(tx: Tx, round: AppraisalRoundTable, input: Screening): Promise<void> {
  await appraisalRounds.change(tx, round, input, 'screening-recorded')
  if (await hasUndecidedScoreListObjection(tx.db, round.id)) return
  const count = await markImportedResultsReleased(
    tx.db,
    round.id,
    input.screenedOn > round.endsOn ? input.screenedOn : round.endsOn,
  )
  if (count === 0) return
  await syncAppraisalRoundState(tx, await appraisalRounds.locked(tx, round.id, null), 'results-told', {count})
  await addResultsToPersonnelFiles(tx, round)
}

/** Records or corrects a round's screening. */
export async function recordRoundScreening(tx: Tx, id: string, input: Screening, version: number): Promise<void> {
  await lockEditableAppraisalRound(tx, id, 'announced', 'open', 'told')
  const round = await appraisalRounds.locked(tx, id, version)
  await saveRoundScreening(tx, round, input)
}

/**
 * Copies the screening committee's date and opinion from a salary round to the appraisal rounds on which it is based.
 * An existing date and opinion are overwritten only in the round `mainId`.
 */
export async function copyScreeningToAppraisalRounds(
  tx: Tx,
  ids: readonly string[],
  mainId: string | undefined,
  input: Screening,
) {
  if ((await listDisabledModules(tx.db, tx.today)).includes('performance')) return
  for (const id of ids) {
    const round = await appraisalRounds.locked(tx, id, null)
    const isOpen = round.announcedOn !== null && round.destroyedOn === null && mayEditRound(tx.ability, round)
    if (isOpen && (id === mainId || !round.screenedOn)) await saveRoundScreening(tx, round, input)
  }
}
