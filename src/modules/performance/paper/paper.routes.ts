import {can, type Deps} from '#core'
import {notFound, readJson} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {showDocument, showIssued, signerNote} from '#services/documents'
import {type Ctx, idParam, type Routes, translatorFor} from '#web'
import {visibleAgreement} from '../agreement/agreement.store.ts'
import {agreementPath} from '../agreement/agreement.ts'
import {lacksOf} from '../indicator/indicator.ts'
import {outdatedText} from '../report/outdated.ts'
import {verifiedText} from '../report/report.page.ts'
import {outdatedReports} from '../report/report.store.ts'
import {agreementSheet} from './agreement.paper.ts'
import {agreementOnPaper, periodOnPaper} from './paper.store.ts'
import {reportDocument, reportSheet} from './report.paper.ts'

/** Registers the routes that print an agreement and its reports as official documents. */
export function agreementDocumentRoutes(router: Routes, deps: Deps): void {
  const one = agreementPath(':id')
  router.get(`${one}/print`, async (ctx) => {
    const {agreement, indicators} = await paperOf(ctx, deps)
    const drafting = agreement.signedOn === null
    const problems = drafting ? lacksOf(indicators, agreement.scale) : []
    const since = problems.map(({message}) => signerNote(translatorFor(ctx), message))
    await showIssued(ctx, deps, agreementSheet, agreement.id, {drafting, since})
  })
  router.get(`${one}/reports/:period/print`, async (ctx) => {
    const found = await paperOf(ctx, deps)
    const period = readJson(found.agreement.periods).find((each) => String(each) === ctx.params.period)
    if (period === undefined) throw notFound()
    const {report} = await periodOnPaper(deps.db, found.agreement.id, period)
    const seesDrafts = can(ctx.state.caller.ability, 'report', 'Agreement', found.agreement)
    if (!report || (report.sentOn === null && !seesDrafts))
      return showDocument(
        ctx,
        deps,
        reportSheet.view,
        reportDocument({...found, results: [], report: undefined, period}),
      )
    const t = translatorFor(ctx)
    const outdated = (await outdatedReports(deps.db, [found.agreement])).find((each) => each.period === period)
    // The verification note applies only to the latest version, so it is omitted when a specific version is requested.
    const text = outdated ? outdatedText(outdated, t) : !ctx.query.edition && verifiedText(report, t)
    const since = text ? [{text, href: null}] : []
    await showIssued(ctx, deps, reportSheet, report.id, {drafting: !report.sentOn, since})
  })
}

async function paperOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const id = idParam(ctx)
  const seen = await visibleAgreement(deps.db, ability, id)
  const found = seen && (await agreementOnPaper(deps.db, id))
  if (!found) throw notFound()
  const directory = await unitDirectory(deps.db)
  const {officialId, makerName, unitId} = found.agreement
  return {...found, unit: officialId === null ? (directory.get(unitId)?.label ?? makerName) : makerName}
}
