// Exports the pending appraisals and the people responsible as a workbook, in the same order as the page.

import {translator} from '#core'
import {forbidden} from '#lib'
import {unitDirectory} from '#modules/personnel'
import type {SpreadsheetExportLoader} from '#services/lists'
import {fullName} from '#thai'
import {findOfficeLabel, listOfficeUnitIds} from '../calibration.ts'
import {canSeeAppraisalProgress, selectCalibrationRound} from '../round-selection.ts'
import {buildRoundExportMetadata, createBatchedRowStream} from '../round-sheet.ts'
import {getAppraisalStepDueDate} from '../step.ts'
import {listAppraisalsPendingAtStep, type PendingAppraisalRow} from './waiting.store.ts'
import {formatNextActorName} from './waiting.ts'

const columns = ['name', 'position', 'unit', 'waitsFor', 'dueOn'] as const

export const pendingAppraisalsSheet: SpreadsheetExportLoader = async (deps, caller, {query, lang}) => {
  const {db} = deps
  const {ability} = caller
  if (!canSeeAppraisalProgress(ability)) throw forbidden()
  const {round, asked: params} = await selectCalibrationRound(deps, caller, query, 'progress')
  const t = translator(lang)
  const directory = await unitDirectory(db)
  const {step, unit} = params
  const units = unit === null ? null : listOfficeUnitIds(directory, unit)
  const title = t(`calibration.progress.step.${step}`)
  const rows = createBatchedRowStream((last: PendingAppraisalRow | null, limit) =>
    listAppraisalsPendingAtStep(db, ability, {roundId: round?.id ?? '', step, units, after: last?.id ?? null, limit}),
  )
  return {
    ...buildRoundExportMetadata(round, {title, list: 'waiting', t, more: {step}}),
    sheet: t('calibration.waiting.title'),
    headings: columns.map((name) => t(`calibration.column.${name}`)),
    widths: [32, 36, 48, 36, 16],
    rows: rows((row) => [
      fullName(row),
      row.positionTitle,
      findOfficeLabel(directory, row.unitId),
      formatNextActorName(step, row, t),
      round && {date: getAppraisalStepDueDate(step, round)},
    ]),
    count: null,
  }
}
