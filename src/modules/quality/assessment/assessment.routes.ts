import {can, canSome, type Deps, type Translate} from '#core'
import {notFound, orNotFound, pluckIds} from '#lib'
import {listApprovalRequestSummaries} from '#modules/audit'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  formGroup,
  getPageViewerContext,
  idParam,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {listAssessmentPreparationSteps} from '../cycle/cycle.store.ts'
import {loadAssessmentCycle} from '../cycle/unit-cycle.ts'
import {
  clearDepartedOwners,
  listAssessmentImprovements,
  readEarlierImprovements,
  readFollowUps,
} from '../improvement/improvement.store.ts'
import {loadUnitStandardsEdition} from '../standard/edition-choice.store.ts'
import {requireStandardsEdition} from '../standard/standard.ts'
import {beginSelfAssessment, prepareExternalAssessment} from './assessment.actions.ts'
import {assessmentFiscalYearField, assessmentStartDateField, externalAssessmentFields} from './assessment.fields.ts'
import {assessmentList} from './assessment.list.ts'
import {assessmentPage} from './assessment.page.ts'
import {assessments, listUnitAssessments, visibleAssessments} from './assessment.store.ts'
import {
  assessmentPath,
  assessmentsPath,
  externalAssessmentsPath,
  isAssessmentCompleted,
  isFromExternalAssessorReport,
  isSelfAssessment,
} from './assessment.ts'
import {loadAuditUnit} from './assessment-forms.ts'
import {assessmentListCrumbs} from './assessment-text.page.ts'
import {
  type AssessmentComparisonFilter,
  assessmentComparisonFilters,
  comparisonPage,
  pickAssessmentsToCompare,
} from './comparison.page.ts'
import {externalAssessmentKinds} from './external-kind.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {findPreviousLetter} from './previous-letter.ts'
import {isQualityRatingScaleVerified} from './scale-caveat.ts'
import type {QualityAssessmentTable} from './tables.ts'

export function assessmentRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, assessmentList)
  newAssessmentRoutes(router, deps)
  router.get(`${assessmentsPath}/comparison`, (ctx) => showComparison(ctx, deps))
  router.get(`${assessmentsPath}/:id`, (ctx) => showAssessment(ctx, deps))
}

/**
 * Loads the assessment named in the URL, if the user may see it.
 * @throws Refusal not-found
 */
export async function requireVisibleAssessment(ctx: Ctx, deps: Deps): Promise<QualityAssessmentTable> {
  return orNotFound(await assessments.one(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/**
 * How many years before and after the current year the form offers. This covers the previous cycle, whose assessment
 * can still be entered, and the next cycle.
 */
const yearsAround = 6

const yearChoice = (years: readonly number[], t: Translate) => ({
  year: {options: years.map((year) => ({value: String(year), label: t('audit.year', {year})}))},
})

function newAssessmentRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'assessment',
    keyOf: (name) => `assessment.${name}`,
    above: (_, t) => assessmentListCrumbs(t),
  })
  const thisYear = () => fiscalYearOf(deps.clock.today())
  /**
   * Returns the fiscal year in the `year` query parameter, which is set when the user follows a link from a compliance
   * result. A missing or future year gives the current fiscal year.
   */
  const linkedYear = (ctx: Ctx) =>
    Math.min(assessmentFiscalYearField.schema.safeParse(parseQueryParams(ctx).year).data ?? thisYear(), thisYear())
  form('newSelf', {
    path: `${assessmentsPath}/new`,
    postTo: assessmentsPath,
    load: loadAuditUnit(deps, 'prepare'),
    fields: {year: assessmentFiscalYearField, startsOn: assessmentStartDateField},
    suggest: (_, ctx) => ({year: String(linkedYear(ctx))}),
    async widgets(_, t, ctx) {
      const own = (await visibleAssessments(deps.db, ctx.state.caller.ability)).filter(isSelfAssessment)
      const years = [...new Set([...[0, 1, 2].map((ago) => thisYear() - ago), linkedYear(ctx)])].filter(
        (year) => !own.some((row) => row.fiscalYear === year),
      )
      return yearChoice(years, t)
    },
    run: (tx, unit, {year, startsOn}) => beginSelfAssessment(tx, unit.id, year, startsOn ?? tx.today),
    redirect: assessmentPath,
    flash: 'assessment.said.begun',
    created: true,
  })
  form('newExternal', {
    path: `${externalAssessmentsPath}/new`,
    postTo: externalAssessmentsPath,
    load: loadAuditUnit(deps, 'edit'),
    fields: externalAssessmentFields,
    widgets(_, t, {state}) {
      const years = Array.from({length: 2 * yearsAround + 1}, (_, at) => thisYear() + yearsAround - at)
      const options = externalAssessmentKinds.map(({kind, name}) => ({value: kind, label: name[state.lang]}))
      return {kind: {options}, ...yearChoice(years, t)}
    },
    async values(unit) {
      const {dueOn} = await loadAssessmentCycle(deps, unit.id)
      const ahead = dueOn !== null && dueOn > deps.clock.today() ? dueOn : null
      return {
        kind: externalAssessmentKinds[0]?.kind,
        form: 'full',
        year: ahead ? fiscalYearOf(ahead) : thisYear(),
        dueOn: ahead,
      }
    },
    run: (tx, unit, input) => prepareExternalAssessment(tx, unit.id, input),
    redirect: assessmentPath,
    flash: 'assessment.said.prepared',
    created: true,
  })
}

async function showComparison(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ImprovementAction')) throw notFound()
  const which: AssessmentComparisonFilter =
    readFilters(parseQueryParams(ctx), {which: choiceFilter(assessmentComparisonFilters)}).which ?? 'all'
  const rows = pickAssessmentsToCompare(await visibleAssessments(deps.db, ability), which)
  const scores = await scoresOfAssessments(deps.db, pluckIds(rows))
  show(
    ctx,
    deps,
    'quality/assessment/comparison',
    comparisonPage({rows, scores, which}, getPageViewerContext(ctx, deps)),
  )
}

async function showAssessment(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {db} = deps
  const row = await requireVisibleAssessment(ctx, deps)
  const {id, unitId} = row
  // an external assessor sees the assessment and its improvements, but not the unit's preparation
  const unitSide = can(caller.ability, 'read', 'ImprovementAction', {unitId})
  const actions = isAssessmentCompleted(row) ? await listAssessmentImprovements(db, id) : null
  const today = deps.clock.today()
  const prepared = unitSide && !isSelfAssessment(row)
  const inUse = await loadUnitStandardsEdition(db, unitId, today)
  const details = {
    row,
    // An assessment's edition of the standards is fixed when the assessors start. During preparation, the page shows
    // the edition currently in force.
    by: row.state === 'preparing' ? inUse : requireStandardsEdition(row.edition),
    scores: await scoresOfAssessments(db, [id]),
    isScaleChecked: await isQualityRatingScaleVerified(db),
    steps: prepared ? await listAssessmentPreparationSteps(db, id) : null,
    ofUnit: prepared ? await listUnitAssessments(db, unitId) : [],
    actions: actions && (await clearDepartedOwners(db, actions, today)),
    followUps: unitSide ? null : await readFollowUps(db, pluckIds(actions ?? [])),
    earlier: unitSide
      ? await clearDepartedOwners(db, await readEarlierImprovements(db, row, row.completedOn ?? today), today)
      : [],
    inUse,
    previousLetter: prepared ? await findPreviousLetter(db, row) : null,
    files: isFromExternalAssessorReport(row)
      ? await listFileViews(deps, 'QualityAssessment', id, translatorFor(ctx))
      : [],
    papers: unitSide ? await listApprovalRequestSummaries(db, 'QualityAssessment', id) : [],
    panels: await loadRecordPanels(deps, caller, {subject: 'QualityAssessment', id}, lang),
    history: await loadTimeline(deps, caller, 'QualityAssessment', id, lang),
  }
  show(ctx, deps, 'quality/assessment/show', assessmentPage(details, getPageViewerContext(ctx, deps)))
}
