// Exports the score distribution as a workbook, with a row for each office or appraiser and a column for each rating.

import {translator} from '#core'
import {forbidden} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {unitDirectory} from '#modules/personnel'
import type {SheetOf} from '#services/lists'
import {namesOf} from '../../appraisal/appraisal.store.ts'
import {bandsOf} from '../../round/round.ts'
import {knowsScores, readRound} from '../round-read.ts'
import {sheetOfRound} from '../round-sheet.ts'
import {groupsOf} from './spread.page.ts'
import {countScores} from './spread.store.ts'

export const spreadSheet: SheetOf = async (deps, caller, {query, lang}) => {
  const {db} = deps
  const {ability} = caller
  const read = await readRound(deps, caller, query, 'results')
  if (!knowsScores(ability, read)) throw forbidden()
  const {round, asked: params, screens} = read
  const t = translator(lang)
  const counts = await countScores(db, ability, {roundId: round?.id ?? '', by: params.by, all: screens})
  const assessors = params.by === 'assessor' ? counts.map(({who}) => who) : []
  const directory = await unitDirectory(db)
  const names = await namesOf(db, assessors, [])
  const groups = round ? groupsOf({round, counts, directory, names}, params.by, {t}) : []
  return {
    ...sheetOfRound(round, {title: t('calibration.spread.title'), list: 'spread', t, more: {by: params.by}}),
    sheet: t('calibration.spread.tab'),
    headings: [
      t(`calibration.spread.who.${params.by}`),
      t('calibration.column.count'),
      t('calibration.column.mean'),
      ...(round ? bandsOf(round) : []).map(({grade}) => grade),
    ],
    widths: [48, 12, 14],
    rows: (async function* () {
      for (const {name, count, mean, grades} of groups) yield [name, count, mean / 100, ...grades] as WrittenCell[]
    })(),
    count: groups.length,
  }
}
