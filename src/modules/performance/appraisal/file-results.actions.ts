// Adds the released appraisal results of a round to the officials' personnel files.

import {type Tx, translator} from '#core'
import {recordAppraisalResults, removeAppraisalResult} from '#modules/personnel'
import {formatDecimal} from '../decimal.ts'
import {formatAppraisalRoundName} from '../round/round.ts'
import {listReleasedResults} from './appraisal.store.ts'
import type {AppraisalRoundTable, AppraisalTable} from './tables.ts'

const thai = translator('th')

/**
 * Adds each released result of a round to the official's personnel file, or updates the existing entry if the result
 * has changed.
 */
export async function addResultsToPersonnelFiles(tx: Tx, round: AppraisalRoundTable): Promise<void> {
  const name = formatAppraisalRoundName(round, {t: thai})
  const forms = await listReleasedResults(tx.db, round.id)
  await recordAppraisalResults(
    tx,
    forms.map(({officialId, unitId, grade, score}) => ({
      officialId,
      unitId,
      endedOn: round.endsOn,
      round: name,
      grade: grade ?? '',
      score: score === null ? null : formatDecimal(score, 2, {least: 2}),
    })),
    thai('calibration.filed', {round: name}),
  )
}

export const removeResultFromPersonnelFile = (
  tx: Tx,
  round: AppraisalRoundTable,
  {officialId, unitId}: AppraisalTable,
  reason: string,
) =>
  removeAppraisalResult(
    tx,
    {officialId, unitId, endedOn: round.endsOn, round: formatAppraisalRoundName(round, {t: thai})},
    reason,
  )
