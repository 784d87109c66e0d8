import type {Deps} from '#core'
import {conflict} from '#lib'
import {differencesNotice, listRecordDecisions, listRequestDifferences} from '#services/approvals'
import {showIssuedDocument} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {createFormProposals, listChangedSourceNotes, readProposalAnswers} from '#services/proposed-texts'
import {createSignerWidgets} from '#services/signatures'
import {fiscalYearOf, fiscalYearStart} from '#thai'
import {
  type Ctx,
  correctionReason,
  createRecordByIdLoader,
  field,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {hasDestroyedEngagements} from '../../disposal/gap.store.ts'
import {recordAnnualReportFromPaper} from '../../from-paper/annual-report.actions.ts'
import {reportAcknowledgedOnPaperFields} from '../../from-paper/approval.fields.ts'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {buildAuditApprovalRequestForm, listApprovalRequestSummaries} from '../../paper-refs.ts'
import {plannableYearSchema} from '../../planning/universe/auditable.ts'
import {buildNotesForSigner, loadRecordWarningNotes} from '../../signer-notes.ts'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {
  createDraftAnnualReport,
  proposeAnnualReport,
  reviseAnnualReport,
  saveAnnualReportText,
} from './annual-report.actions.ts'
import {annualReportTextFields} from './annual-report.fields.ts'
import {annualReportList} from './annual-report.list.ts'
import {
  annualReportCrumbs,
  annualReportPage,
  buildAnnualReportPageShell,
  formatAnnualReportName,
} from './annual-report.page.ts'
import {annualReportApproval, annualReportMemoTemplate} from './annual-report.paper.ts'
import {annualReports, visibleAnnualReports} from './annual-report.store.ts'
import {annualReportTexts, resolveAnnualReport} from './annual-report.texts.ts'
import {
  annualReportPath,
  annualReportsPath,
  annualReportTextParts,
  isAnnualReportFromPaper,
  isFirstDraft,
  missingAnnualReportParts,
  readAnnualFigures,
  writtenAnnualReportParts,
} from './annual-report.ts'
import {calculateAnnualReportFigures} from './comparison.store.ts'
import {listLastYearQuestions, listMissingLines, readLastYearLines} from './last-year-texts.ts'
import {areMainFindingsWithheld} from './main-findings.ts'

const reportRoute = `${annualReportsPath}/:id`

const yearField = field.custom({kind: 'select', label: 'audit.fiscalYear'}, plannableYearSchema())

const group = {messages: 'annualReport', keyOf: (name: string) => `annualReport.${name}`}

export function annualReportRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, annualReportList)
  formGroup<string>(router, deps, {...group, above: (_, t) => annualReportCrumbs(t)})('new', {
    path: `${annualReportsPath}/new`,
    postTo: annualReportsPath,
    load: loadOwnAuditUnitId(deps, 'draft', 'AnnualAuditReport'),
    fields: {year: yearField},
    values: (_, ctx) => ({year: parseQueryParams(ctx).year}),
    async widgets(_, t, ctx) {
      const now = fiscalYearOf(deps.clock.today())
      const reports = await visibleAnnualReports(deps.db, ctx.state.caller.ability)
      const years = [now, now - 1, now - 2, now - 3].filter((year) => !reports.some((row) => row.fiscalYear === year))
      return {year: {options: years.map((year) => ({value: String(year), label: t('audit.year', {year})}))}}
    },
    run: (tx, unitId, {year}) => createDraftAnnualReport(tx, unitId, year),
    redirect: annualReportPath,
    flash: 'annualReport.said.begun',
    created: true,
  })
  fromPaperForm(router, deps)
  router.get(reportRoute, (ctx) => showReport(ctx, deps))
  router.get(`${reportRoute}/print`, async (ctx) => {
    const row = await createRecordByIdLoader(deps, annualReports, 'read')(ctx)
    const {id, state} = row
    const drafting = state !== 'noted'
    const since = drafting ? await loadRecordWarningNotes(ctx, deps, 'AnnualAuditReport', id) : []
    const missing = state === 'draft' ? missingAnnualReportParts(await resolveAnnualReport(deps, deps.db, row)) : []
    since.push(
      ...(await buildNotesForSigner(ctx, (t) =>
        missing.map((part) => `${t('finding.missing')}: ${t(`annualReport.part.${part}`)}`),
      )),
      ...(await listChangedSourceNotes(ctx, deps, annualReportTexts, [row])),
    )
    const readsAll = !areMainFindingsWithheld(ctx.state.caller.ability, row)
    await showIssuedDocument(ctx, deps, annualReportMemoTemplate, id, {
      drafting,
      since,
      withSeal: true,
      may: () => readsAll,
      opensScan: readsAll,
      withholdsOnce: true,
    })
  })
  const form = formGroup<AnnualAuditReportTable>(router, deps, {
    ...group,
    above: (row, t) => [
      ...annualReportCrumbs(t),
      {label: formatAnnualReportName(row, t), href: annualReportPath(row.id)},
    ],
  })
  form('edit', {
    path: `${reportRoute}/edit`,
    load: createRecordByIdLoader(deps, annualReports, 'draft'),
    requireOpen({state}) {
      if (state !== 'draft') throw conflict('annualReport.problem.notADraft')
    },
    fields: annualReportTextFields,
    proposes: createFormProposals<AnnualAuditReportTable>(deps, annualReportTexts),
    async widgets(row) {
      const lastYear = await readLastYearLines(deps, deps.db, row)
      const offers = writtenAnnualReportParts.map((part) => {
        const text = listMissingLines(row[part], lastYear.get(part)).join('\n')
        return [`${part}OfLastYear`, text ? {values: {year: row.fiscalYear - 1, text}} : null]
      })
      return Object.fromEntries(offers)
    },
    values: (row) => row,
    version: (row) => row.version,
    page: (row, t) => ({lead: formatAnnualReportName(row, t)}),
    view: 'audit/finding/form',
    async model(_, {page, state}, ctx) {
      const t = translatorFor(ctx)
      const theirs = state.merge ? undefined : (state.detail.theirs as AnnualAuditReportTable | undefined)
      const parts =
        theirs && annualReportTextParts.map((part) => ({label: t(`annualReport.part.${part}`), text: theirs[part]}))
      return {...(await page()), theirs: parts?.filter(({text}) => text !== null) ?? null}
    },
    run: (tx, {id}, input, {version, ctx}) =>
      saveAnnualReportText(tx, deps, id, {...input, version}, readProposalAnswers(ctx)),
    flash: 'audit.said.edited',
  })
  form('revision', {
    path: `${reportRoute}/revision`,
    load: createRecordByIdLoader(deps, annualReports, 'propose'),
    fields: {reason: correctionReason},
    run: (tx, {id}, {reason}) => reviseAnnualReport(tx, id, reason),
  })
  form('proposal', {
    path: `${reportRoute}/proposal`,
    load: createRecordByIdLoader(deps, annualReports, 'propose'),
    ...buildAuditApprovalRequestForm<AnnualAuditReportTable>(
      annualReportApproval,
      annualReportMemoTemplate.name,
      formatAnnualReportName,
      ({state}) => state === 'draft',
    ),
    elsewhere: (row) => annualReportTexts.findFormToReview(deps, row),
    questions: (row, _, ctx) => listLastYearQuestions(deps, row, translatorFor(ctx)),
    run: (tx, {id}, input) => proposeAnnualReport(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}

function fromPaperForm(router: Routes, deps: Deps): void {
  formGroup<string>(router, deps, {...group, above: (_, t) => annualReportCrumbs(t)})('fromPaper', {
    path: annualReportPath('from-paper'),
    load: loadOwnAuditUnitId(deps, 'propose', 'AnnualAuditReport'),
    fields: {year: yearField, ...reportAcknowledgedOnPaperFields},
    async widgets(unitId, t, ctx) {
      const now = fiscalYearOf(deps.clock.today())
      const taken = (await visibleAnnualReports(deps.db, ctx.state.caller.ability)).filter((row) => !isFirstDraft(row))
      const years = [now - 1, now - 2, now - 3].filter((year) => !taken.some((row) => row.fiscalYear === year))
      return {
        year: {options: years.map((year) => ({value: String(year), label: t('audit.year', {year})}))},
        ...(await createSignerWidgets(deps, 'annual-report-noted')({unitId}, t, ctx)),
      }
    },
    run: (tx, unitId, input) => recordAnnualReportFromPaper(tx, deps, unitId, input),
    redirect: annualReportPath,
    created: true,
  })
}

async function showReport(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await createRecordByIdLoader(deps, annualReports, 'read')(ctx)
  const {id} = row
  const data = {
    row: await resolveAnnualReport(deps, deps.db, row),
    papers: await listApprovalRequestSummaries(deps.db, 'AnnualAuditReport', id),
    panels: await loadRecordPanels(deps, caller, {subject: 'AnnualAuditReport', id}, lang),
    history: await loadTimeline(deps, caller, 'AnnualAuditReport', id, lang),
  }
  if (isAnnualReportFromPaper(row))
    return show(ctx, deps, 'audit/annual-report/on-paper', buildAnnualReportPageShell(data, translatorFor(ctx)))
  const figures = row.figures
    ? readAnnualFigures(row.figures)
    : await calculateAnnualReportFigures(deps, deps.db, row, deps.clock.today())
  show(ctx, deps, 'audit/annual-report/show', {
    ...annualReportPage(data, figures, getPageViewerContext(ctx, deps)),
    differences: await loadDifferencesNotice(ctx, deps, row),
  })
}

/** Compares a submitted report with today's records, unless some of its audits have been destroyed since. */
async function loadDifferencesNotice(ctx: Ctx, deps: Deps, row: AnnualAuditReportTable) {
  const {id, unitId, fiscalYear, figures, version} = row
  if (!figures) return null
  const period = {unitId, from: fiscalYearStart(fiscalYear)}
  const [request] = await listRecordDecisions(deps.db, 'AnnualAuditReport', id)
  if (!request || (await hasDestroyedEngagements(deps.db, period))) return null
  const t = translatorFor(ctx)
  const showsItems = !areMainFindingsWithheld(ctx.state.caller.ability, row)
  const differences = await listRequestDifferences(deps, deps.db, request)
  const notice = differencesNotice(differences, {state: 'unsigned', showsItems, action: null, version}, t)
  // A report that was true when it was noted need not be amended, as the usual text for a signed document demands.
  return notice && row.state === 'noted' ? {...notice, text: t('annualReport.changedSinceNoted')} : notice
}
