// Exports the pending appraisals and the people responsible as a workbook, in the same order as the page.

import {translator} from '#core'
import {forbidden} from '#lib'
import {unitDirectory} from '#modules/personnel'
import type {SheetOf} from '#services/lists'
import {fullName} from '#thai'
import {officeNamed, unitsOfOffice} from '../calibration.ts'
import {followsForms, readRound} from '../round-read.ts'
import {sheetOfRound, stretches} from '../round-sheet.ts'
import {dueOn} from '../step.ts'
import {formsWaitingAt, type WaitingRow} from './waiting.store.ts'
import {waitsFor} from './waiting.ts'

const columns = ['name', 'position', 'unit', 'waitsFor', 'dueOn'] as const

export const waitingSheet: SheetOf = async (deps, caller, {query, lang}) => {
  const {db} = deps
  const {ability} = caller
  if (!followsForms(ability)) throw forbidden()
  const {round, asked: params} = await readRound(deps, caller, query, 'progress')
  const t = translator(lang)
  const directory = await unitDirectory(db)
  const {step, unit} = params
  const units = unit === null ? null : unitsOfOffice(directory, unit)
  const title = t(`calibration.progress.step.${step}`)
  const rows = stretches((last: WaitingRow | null, limit) =>
    formsWaitingAt(db, ability, {roundId: round?.id ?? '', step, units, after: last?.id ?? null, limit}),
  )
  return {
    ...sheetOfRound(round, {title, list: 'waiting', t, more: {step}}),
    sheet: t('calibration.waiting.title'),
    headings: columns.map((name) => t(`calibration.column.${name}`)),
    widths: [32, 36, 48, 36, 16],
    rows: rows((row) => [
      fullName(row),
      row.positionTitle,
      officeNamed(directory, row.unitId),
      waitsFor(step, row, t),
      round && {date: dueOn(step, round)},
    ]),
    count: null,
  }
}
