import type {Deps} from '#core'
import {conflict} from '#lib'
import {planJob} from '#services/jobs'
import {listRoutes, sendSheet} from '#services/lists'
import {type Ctx, field, queryOf, type Routes, readerOf} from '#web'
import {findingPath} from '../finding/finding.ts'
import {mostLedgerRows} from '../ledger/ledger.ts'
import {exportRankingJob} from './analysis.ts'
import {maxStoredRows} from './outcome.ts'
import {findingFromRow} from './ranking.actions.ts'
import {rankingPage} from './ranking.page.ts'
import {rankingSheet} from './ranking.sheet.ts'
import {ledgerForms, ledgerRoute, readLedger} from './read-ledger.ts'

const rankingRoute = `${ledgerRoute}/ranking`

export function rankingRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: rankingRoute,
    view: 'audit/analysis/ranking',
    page: async (ctx) => rankingPage(deps.db, await readLedger(ctx, deps), queryOf(ctx), readerOf(ctx, deps)),
  })
  router.get(`${rankingRoute}/rows.xlsx`, async (ctx) => {
    const sheet = await rankingSheet(deps.db, (await readLedger(ctx, deps)).ledger, readerOf(ctx, deps))
    if ((sheet.count ?? 0) > maxStoredRows) throw conflict('hit.problem.tooLong')
    await sendSheet(ctx, deps, sheet)
  })
  const button = ledgerForms(router, deps)
  button('exportRanking', {
    postTo: `${rankingRoute}/rows.xlsx`,
    load: (ctx: Ctx) => readLedger(ctx, deps),
    run({db, actor}, {ledger}, _, {ctx}) {
      const payload = {query: {ledgerId: ledger.id}, form: 'xlsx', lang: ctx.state.lang}
      return planJob(db, {kind: exportRankingJob, payload, accountId: actor.accountId})
    },
    redirect: (id) => `/jobs/${id}`,
    flash: 'export.planned',
    created: true,
  })
  button('findingOfRow', {
    postTo: `${rankingRoute}/findings`,
    fields: {line: field.integer(1, mostLedgerRows)},
    run: (tx, {ledger}, {line}) => findingFromRow(tx, ledger, line),
    redirect: findingPath,
    flash: 'analysis.said.finding',
    created: true,
  })
}
