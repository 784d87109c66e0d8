import type {Deps} from '#core'
import {idsOf, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {officialsWithAccount} from '#services/accounts'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import type {Ctx, Routes} from '#web'
import {exportWaitingJob, unitsOfOffice, waitingPath} from '../calibration.ts'
import {followsForms, noRoundPage, readingOf} from '../round-read.ts'
import {readableForms} from '../scores/index.ts'
import {pageSize, waitingPage} from './waiting.page.ts'
import {formsWaitingAt} from './waiting.store.ts'
import {waitsForOfficial} from './waiting.ts'
import {waitingSheet} from './waiting-sheet.ts'

/** Whom a round waits for. Register these routes before those of the rounds, which would take their addresses. */
export function waitingRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: waitingPath,
    view: 'performance/calibration/waiting',
    page: (ctx) => loadWaiting(ctx, deps),
  })
  exportRoutes(router, deps, {
    list: waitingPath,
    title: 'calibration.waiting.title',
    forms: ['xlsx'],
    job: exportWaitingJob,
    sheetOf: waitingSheet,
  })
}

async function loadWaiting(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!followsForms(ability)) throw notFound()
  const reading = await readingOf(ctx, deps, 'progress')
  const {round, asked: params} = reading
  if (!round) return {view: 'performance/calibration/none', model: noRoundPage('waiting', reading.reader)}
  const directory = await directoryFor(db, ability)
  const {unit, step, after} = params
  const units = unit === null ? null : unitsOfOffice(directory, unit)
  const rows = await formsWaitingAt(db, ability, {roundId: round.id, step, units, after, limit: pageSize + 1})
  const readable = await readableForms(db, ability, idsOf(rows))
  const waitedFor = rows.flatMap((row) => waitsForOfficial(step, row) ?? [])
  const withAccount = new Set(await officialsWithAccount(db, waitedFor))
  return waitingPage({round, rows, directory, readable, withAccount}, reading)
}
