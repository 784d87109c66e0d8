// Exports the scores of a round as a workbook, in the same order as the page.

import {translator} from '#core'
import {forbidden} from '#lib'
import {periodSheetName, targetOfDays} from '#lib/tables'
import {postName, unitDirectory} from '#modules/personnel'
import {arrangeSheet, type SheetOf} from '#services/lists'
import {fullName} from '#thai'
import {officeNamed, unitsOfOffice} from '../calibration.ts'
import {knowsScores, readRound} from '../round-read.ts'
import {sheetOfRound, stretches} from '../round-sheet.ts'
import {scoresWithin} from '../spread/index.ts'
import {scoresSource} from './scores.source.ts'
import {listScores, type ScoredRow} from './scores.store.ts'

const columns = ['name', 'position', 'unit', 'results', 'behaviour', 'score', 'grade'] as const

const points = (hundredths: number | null): number | null => (hundredths === null ? null : hundredths / 100)

export const scoresSheet: SheetOf = async (deps, caller, {query, lang}) => {
  const {db} = deps
  const {ability, actor} = caller
  const read = await readRound(deps, caller, query, 'results')
  if (!knowsScores(ability, read)) throw forbidden()
  const {round, asked: params, screens} = read
  const t = translator(lang)
  const directory = await unitDirectory(db)
  const {unit, grade} = params
  const units = unit === null ? null : unitsOfOffice(directory, unit)
  const readRows = (limit: number, last: ScoredRow | null = null) =>
    listScores(db, scoresWithin(ability, screens), {
      roundId: round?.id ?? '',
      units,
      grade,
      after: last && {score: last.score ?? 0, id: last.id},
      officialId: actor.officialId,
      limit,
    })
  const usualRows = stretches((last: ScoredRow | null, limit) => readRows(limit, last))
  const cellsOf = (row: ScoredRow) => [
    fullName(row),
    postName(row),
    officeNamed(directory, row.unitId),
    points(row.resultsScore),
    points(row.behaviourScore),
    points(row.score),
    row.grade,
  ]
  return arrangeSheet(scoresSource({round, directory, readRows}, t), {query, lang}, (arranged) => ({
    ...sheetOfRound(round, {
      title: t('calibration.scores.title'),
      list: 'scores',
      t,
      more: grade === null ? {} : {grade},
    }),
    sheet: (round && periodSheetName(targetOfDays(round.startsOn, round.endsOn))) ?? t('calibration.scores.tab'),
    headings: columns.map((name) => t(`calibration.column.${name}`)),
    widths: [32, 40, 48, 14, 14, 14, 16],
    rows: arranged?.map(cellsOf) ?? usualRows(cellsOf),
    count: null,
  }))
}
