import {can, type Deps} from '#core'
import {notFound, readJson} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {offerRequestSigners} from '#services/approvals'
import {showDocument, showIssuedDocument, signerNote} from '#services/documents'
import {fiscalYearEnd} from '#thai'
import {type Ctx, idParam, type Routes, translatorFor} from '#web'
import {findVisibleAgreement} from '../agreement/agreement.store.ts'
import {agreementPath} from '../agreement/agreement.ts'
import {validateIndicatorsForSigning} from '../indicator/indicator.ts'
import {formatOutdatedReportWarning} from '../report/outdated.ts'
import {formatReportVerification} from '../report/report.page.ts'
import {listOutdatedReports} from '../report/report.store.ts'
import {agreementDocumentTemplate, describeAgreementToSign} from './agreement.paper.ts'
import {loadAgreementWithIndicators, loadPeriodReportAndResults} from './paper.store.ts'
import {agreementReportTemplate, buildAgreementReportDocument} from './report.paper.ts'

/** Registers the routes that print an agreement and its reports as official documents. */
export function agreementDocumentRoutes(router: Routes, deps: Deps): void {
  const one = agreementPath(':id')
  router.get(`${one}/print`, async (ctx) => {
    const {agreement, indicators} = await loadAgreementForPrint(ctx, deps)
    const drafting = agreement.signedOn === null
    const problems = drafting ? validateIndicatorsForSigning(indicators, agreement.scale) : []
    const since = problems.map(({message}) => signerNote(translatorFor(ctx), message))
    const toSign = describeAgreementToSign(agreement)
    if (toSign) since.push(...(await offerRequestSigners(ctx, deps, toSign)))
    await showIssuedDocument(ctx, deps, agreementDocumentTemplate, agreement.id, {drafting, since})
  })
  router.get(`${one}/reports/:period/print`, async (ctx) => {
    const found = await loadAgreementForPrint(ctx, deps)
    const period = readJson(found.agreement.periods).find((each) => String(each) === ctx.params.period)
    if (period === undefined) throw notFound()
    const {report} = await loadPeriodReportAndResults(deps.db, found.agreement.id, period)
    const seesDrafts = can(ctx.state.caller.ability, 'report', 'Agreement', found.agreement)
    if (!report || (report.sentOn === null && !seesDrafts))
      return showDocument(
        ctx,
        deps,
        agreementReportTemplate.view,
        buildAgreementReportDocument({...found, results: [], report: undefined, period}),
      )
    const t = translatorFor(ctx)
    const outdated = (await listOutdatedReports(deps.db, [found.agreement])).find((each) => each.period === period)
    // Show a warning if the report is outdated, and otherwise a note on whether HR has verified it. That note describes
    // only the latest version, so omit it when the URL asks for a specific `edition`.
    const text = outdated
      ? formatOutdatedReportWarning(outdated, t)
      : !ctx.query.edition && formatReportVerification(report, t)
    const since = text ? [{text, href: null}] : []
    await showIssuedDocument(ctx, deps, agreementReportTemplate, report.id, {drafting: !report.sentOn, since})
  })
}

async function loadAgreementForPrint(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const id = idParam(ctx)
  const seen = await findVisibleAgreement(deps.db, ability, id)
  const found = seen && (await loadAgreementWithIndicators(deps.db, id))
  if (!found) throw notFound()
  const directory = await unitDirectory(deps.db, fiscalYearEnd(found.agreement.fiscalYear))
  const {officialId, makerName, unitId} = found.agreement
  return {...found, unit: officialId === null ? (directory.get(unitId)?.label ?? makerName) : makerName}
}
