// Reads an agreement's reports and results for their pages and for the API.
import {type Ability, can, type Deps, type Reader} from '#core'
import {orNotFound} from '#lib'
import {type Ctx, idParam} from '#web'
import {findVisibleAgreement} from '../agreement/agreement.store.ts'
import {listAgreementResults} from '../indicator/result.store.ts'
import type {AgreementReportTable, AgreementTable} from '../tables.ts'
import {listAgreementReports} from './report.store.ts'
import {filterSubmittedResults} from './report.ts'

/**
 * Loads the agreement and the report that the URL names.
 * @throws Refusal not-found
 */
export async function loadRequestedReport(ctx: Ctx, {db}: Deps) {
  const agreement = orNotFound(await findVisibleAgreement(db, ctx.state.caller.ability, idParam(ctx)))
  const reports = await listAgreementReports(db, agreement.id)
  return {agreement, report: orNotFound(reports.find(({period}) => period === Number(ctx.params.period)))}
}

/** Lists an agreement's results. A user who may not report gets only those of the submitted `reports`. */
export async function listReadableResults(
  db: Reader,
  ability: Ability,
  agreement: AgreementTable,
  reports: readonly AgreementReportTable[],
) {
  const results = await listAgreementResults(db, agreement.id)
  return can(ability, 'report', 'Agreement', agreement) ? results : filterSubmittedResults(results, reports)
}
