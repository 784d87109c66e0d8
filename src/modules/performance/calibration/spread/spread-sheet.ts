// Exports the score distribution as a workbook, with a row for each office or appraiser and a column for each rating.

import {translator} from '#core'
import {forbidden} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import type {SpreadsheetExportLoader} from '#services/lists'
import {formatAppraisalRoundName, parseRatingBands} from '../../round/round.ts'
import {loadRoundAssessorNames, loadRoundUnitDirectory} from '../round-names.ts'
import {canSeeRoundScores, selectCalibrationRound} from '../round-selection.ts'
import {buildRoundExportEvent} from '../round-sheet.ts'
import {buildScoreGroups} from './spread.page.ts'
import {countAppraisalScores} from './spread.store.ts'

export const scoreDistributionSheet: SpreadsheetExportLoader = async (deps, caller, {query, lang}) => {
  const {db} = deps
  const {ability} = caller
  const read = await selectCalibrationRound(deps, caller, query, 'results')
  if (!canSeeRoundScores(ability, read)) throw forbidden()
  const {round, asked: params, screens} = read
  const t = translator(lang)
  const counts = await countAppraisalScores(db, ability, {roundId: round?.id ?? '', by: params.by, all: screens})
  const assessors = params.by === 'assessor' ? counts.map(({who}) => who) : []
  const directory = await loadRoundUnitDirectory(db, round)
  const names = await loadRoundAssessorNames(db, round, assessors)
  const groups = round ? buildScoreGroups({round, counts, directory, names}, params.by, {t}) : []
  return {
    name: [t('calibration.spread.title'), round && formatAppraisalRoundName(round, {t})].filter(Boolean).join(' '),
    eventOf: await buildRoundExportEvent(db, round, {list: 'spread', by: params.by}),
    sheet: t('calibration.spread.tab'),
    headings: [
      t(`calibration.spread.who.${params.by}`),
      t('calibration.column.count'),
      t('calibration.column.mean'),
      ...(round ? parseRatingBands(round) : []).map(({grade}) => grade),
    ],
    widths: [48, 12, 14],
    rows: (async function* () {
      for (const {name, count, mean, grades} of groups) yield [name, count, mean / 100, ...grades] as ExportCellValue[]
    })(),
    count: groups.length,
  }
}
