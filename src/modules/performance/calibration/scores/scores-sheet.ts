// Exports the scores of a round as a workbook, in the same order as the page.

import {translator} from '#core'
import {forbidden} from '#lib'
import {buildPeriodImportTarget, periodSheetName} from '#lib/tables'
import {formatPositionName} from '#modules/personnel'
import {buildSortedOrGroupedExport, type SpreadsheetExportLoader} from '#services/lists'
import {fullName} from '#thai'
import {findOfficeLabel, listOfficeUnitIds} from '../calibration.ts'
import {loadRoundUnitDirectory, withRoundNames} from '../round-names.ts'
import {canSeeRoundScores, selectCalibrationRound} from '../round-selection.ts'
import {buildRoundExportMetadata, createBatchedRowStream} from '../round-sheet.ts'
import {visibleScoresCondition} from '../spread/index.ts'
import {appraisalScoresListSource} from './scores.source.ts'
import {type AppraisalScoreRow, listAppraisalScores} from './scores.store.ts'

const columns = ['name', 'position', 'unit', 'results', 'behaviour', 'score', 'grade'] as const

const toPoints = (hundredths: number | null): number | null => (hundredths === null ? null : hundredths / 100)

export const appraisalScoresSheet: SpreadsheetExportLoader = async (deps, caller, {query, lang}) => {
  const {db} = deps
  const {ability, actor} = caller
  const read = await selectCalibrationRound(deps, caller, query, 'results')
  if (!canSeeRoundScores(ability, read)) throw forbidden()
  const {round, asked: params, screens} = read
  const t = translator(lang)
  const directory = await loadRoundUnitDirectory(db, round)
  const {unit, grade} = params
  const units = unit === null ? null : listOfficeUnitIds(directory, unit)
  const readRows = async (limit: number, last: AppraisalScoreRow | null = null) =>
    withRoundNames(
      db,
      round,
      await listAppraisalScores(db, visibleScoresCondition(ability, screens), {
        roundId: round?.id ?? '',
        units,
        grade,
        after: last && {score: last.score ?? 0, id: last.id},
        officialId: actor.officialId,
        limit,
      }),
    )
  const usualRows = createBatchedRowStream((last: AppraisalScoreRow | null, limit) => readRows(limit, last))
  const cellsOf = (row: AppraisalScoreRow) => [
    fullName(row),
    formatPositionName(row),
    findOfficeLabel(directory, row.unitId),
    toPoints(row.resultsScore),
    toPoints(row.behaviourScore),
    toPoints(row.score),
    row.grade,
  ]
  return buildSortedOrGroupedExport(
    appraisalScoresListSource({round, directory, readRows}, t),
    {query, lang},
    (arranged) => ({
      ...buildRoundExportMetadata(round, {
        title: t('calibration.scores.title'),
        list: 'scores',
        t,
        more: grade === null ? {} : {grade},
      }),
      sheet:
        (round && periodSheetName(buildPeriodImportTarget(round.startsOn, round.endsOn))) ??
        t('calibration.scores.tab'),
      headings: columns.map((name) => t(`calibration.column.${name}`)),
      widths: [32, 40, 48, 14, 14, 14, 16],
      rows: arranged?.map(cellsOf) ?? usualRows(cellsOf),
      count: null,
    }),
  )
}
