// Exports a round's results as a workbook that can be imported as the annex (บัญชีแนบท้าย) of a salary increase order.

import {can, type Deps, translator} from '#core'
import {conflict, forbidden} from '#lib'
import {formatPositionName, unitDirectory} from '#modules/personnel'
import {sendSpreadsheetExport} from '#services/lists'
import {fullName} from '#thai'
import type {Ctx, Routes} from '#web'
import {loadRequestedAppraisalRound} from '../../round/round.routes.ts'
import {roundSubject, salaryAnnexPath} from '../../round/round.ts'
import {findOfficeLabel} from '../calibration.ts'
import {buildRoundExportMetadata} from '../round-sheet.ts'
import {listReleasedResultsWithSalary} from './salary-annex.store.ts'

/**
 * The workbook's column headings. They are always Thai, because the annex import finds the name and the new salary by
 * heading. The import ignores the other columns.
 */
const headings = ['ชื่อและนามสกุล', 'ตำแหน่ง', 'หน่วยงาน', 'คะแนน', 'ระดับผลการประเมิน', 'เงินเดือนปัจจุบัน', 'เงินเดือนใหม่']

/**
 * Registers the download of the salary annex. No page links to it, because users work in the salary round; the URL
 * remains for API clients.
 */
export function salaryAnnexRoutes(router: Routes, deps: Deps): void {
  router.get(salaryAnnexPath(':id'), (ctx) => sendAnnex(ctx, deps))
}

/** Sends the workbook with the new pay left empty: how much each official gets is not decided here. */
async function sendAnnex(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller} = ctx.state
  const {ability} = caller
  const round = await loadRequestedAppraisalRound(ctx, deps)
  if (!can(ability, 'edit', roundSubject, round)) throw forbidden()
  if (round.toldOn === null) throw conflict('calibration.problem.notTold')
  const t = translator('th')
  const directory = await unitDirectory(deps.db)
  const people = await listReleasedResultsWithSalary(deps.db, ability, round.id)
  const rows = people.map((person) => [
    fullName(person),
    formatPositionName(person),
    findOfficeLabel(directory, person.unitId),
    person.score === null ? null : person.score / 100,
    person.grade,
    person.salary === null ? null : person.salary / 100,
    null,
  ])
  const sheet = {
    ...buildRoundExportMetadata(round, {title: t('calibration.salaryAnnex.name'), list: 'salary-annex', t}),
    sheet: t('calibration.salaryAnnex.name'),
    headings,
    widths: [32, 40, 48, 12, 20, 20, 20],
    rows: (async function* () {
      yield* rows
    })(),
    count: rows.length,
  }
  await sendSpreadsheetExport(ctx, deps, sheet)
}
