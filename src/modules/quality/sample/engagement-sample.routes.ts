import {type Action, can, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {
  type CompletedEngagement,
  completedEngagements,
  engagementPath,
  loadEngagementSummariesById,
} from '#modules/audit'
import {addYears, bangkokDay, fiscalYearEnd, fiscalYearOf, fiscalYearStart, formatDay} from '#thai'
import {
  type Ctx,
  fact,
  field,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  pageHead,
  type Routes,
  show,
} from '#web'
import {assessmentSubject, assessmentsPath, isAssessmentCompleted} from '../assessment/assessment.ts'
import {assessmentCrumbs} from '../assessment/assessment-forms.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {assessmentSubpageCrumbs} from '../assessment/practice-score.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {assertAssessmentNotCompleted, loadExternalAssessment} from '../assessor/load-external-assessment.ts'
import {
  addSampledEngagement,
  drawAssessmentSample,
  engagementSampleFields,
  replaceSampledEngagement,
} from './engagement-sample.actions.ts'
import {findEngagementSample, listSampledEngagements} from './engagement-sample.store.ts'
import {readSamplePopulation, samplePath} from './engagement-sample.ts'
import type {EngagementSampleTable, SampledEngagementTable} from './tables.ts'

type EngagementSamplePageData = {
  assessment: QualityAssessmentTable
  sample: EngagementSampleTable | null
  rows: readonly SampledEngagementTable[]
  engagements: ReadonlyMap<string, CompletedEngagement>
}

const stratumText = (strata: EngagementSampleTable['strata'], stratum: string, t: Translate): string =>
  strata === 'kind' ? t(`audit.kind.${stratum}`) : t('assessor.sample.ofYear', {year: stratum})

/** Builds the page `/audit/quality/assessments/:id/sample`. */
function samplePage(
  {assessment, sample, rows, engagements}: EngagementSamplePageData,
  {ability, lang, t}: PageViewerContext,
) {
  const path = samplePath(assessment.id)
  const may = (action: Action<'QualityAssessment'>) =>
    !isAssessmentCompleted(assessment) && can(ability, action, assessmentSubject, assessment)
  const draw = may('sample') ? `${path}/new` : null
  const shown = rows.flatMap((row) => {
    const engagement = engagements.get(row.engagementId)
    return engagement ? [{row, engagement}] : []
  })
  const current = shown.filter(({row}) => row.dropped === 0)
  const cancelled = current.filter(({engagement}) => engagement.state === 'cancelled')
  return {
    ...pageHead(t('assessor.sample.title'), ...assessmentSubpageCrumbs(assessment, lang, t)),
    lead: t('assessor.sample.lead', {count: current.length, assessment: assessmentName(assessment, lang, t)}),
    draw,
    drawAgain: sample !== null,
    add: may('edit') ? `${path}/engagements/new` : null,
    notice:
      cancelled.length === 0
        ? null
        : {
            tone: 'attention',
            title: t('assessor.sample.cancelled', {count: cancelled.length}),
            text: t('assessor.sample.cancelledTodo'),
            items: cancelled.map(({row, engagement}) => ({
              text: engagement.title,
              href: may('sample') ? `${path}/engagements/${row.id}/replacement` : null,
            })),
          },
    items: current.map(({row, engagement}) => ({
      id: engagement.id,
      href: can(ability, 'read', 'Engagement', engagement) ? engagementPath(engagement.id) : null,
      title: engagement.title,
      agency: engagement.agencyName,
      stratum:
        row.stratum === null || sample === null
          ? t('assessor.sample.askedFor')
          : stratumText(sample.strata, row.stratum, t),
      reason: row.stratum === null ? row.reason : null,
      completedOn: engagement.completedOn,
      cancelled: engagement.state === 'cancelled' ? {tone: 'attention', label: t('engagement.state.cancelled')} : null,
      replace: may('sample') ? `${path}/engagements/${row.id}/replacement` : null,
    })),
    dropped: shown
      .filter(({row}) => row.dropped === 1)
      .map(({row, engagement}) => ({title: engagement.title, reason: row.reason})),
    facts: sample === null ? [] : describeSampleParameters(sample, lang, t),
    strata: sample === null ? [] : summariseStrata(sample, rows, t),
    empty: {
      why: t('assessor.sample.none'),
      todo: draw === null ? null : t('assessor.sample.noneTodo'),
      action: draw === null ? null : {label: t('assessor.sample.draw'), href: draw},
    },
  }
}

/** Everything that is needed to draw the same sample again. */
function describeSampleParameters(sample: EngagementSampleTable, lang: PageViewerContext['lang'], t: Translate) {
  const day = (value: string) => formatDay(value, lang, 'short')
  return [
    fact(
      t('assessor.sample.fact.completed'),
      t('assessor.sample.between', {from: day(sample.fromDay), to: day(sample.toDay)}),
    ),
    fact(t('assessor.sample.fact.strata'), t(`assessor.sample.strata.${sample.strata}`)),
    fact(t('assessor.sample.fact.size'), String(sample.size)),
    fact(t('assessor.sample.fact.seed'), sample.seed),
    fact(t('assessor.sample.fact.population'), sample.populationHash.slice(0, 16), {
      note: t('assessor.sample.fact.hashNote'),
    }),
    fact(t('assessor.sample.fact.drawn'), day(bangkokDay(sample.recordedAt)), {note: sample.recordedByName}),
    ...(sample.reason === null ? [] : [fact(t('assessor.sample.fact.reason'), sample.reason)]),
  ]
}

function summariseStrata(sample: EngagementSampleTable, rows: readonly SampledEngagementTable[], t: Translate) {
  const strata = Map.groupBy(readSamplePopulation(sample.population), ({stratum}) => stratum)
  return [...strata]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([stratum, members]) => ({
      name: stratumText(sample.strata, stratum, t),
      count: members.length,
      drawn: rows.filter((row) => row.stratum === stratum && row.dropped === 0).length,
    }))
}

const sampleRoute = `${assessmentsPath}/:id/sample`
const cycleYears = 5
const reason = field.textarea(2000, {rows: 3})

const formLabels = (name: string, t: Translate) => ({
  title: t(`assessor.sample.form.${name}.title`),
  lead: t(`assessor.sample.form.${name}.lead`),
  verb: t(`assessor.sample.form.${name}.submit`),
})

/** The pages about the engagements that assessors look into. */
export function sampleRoutes(router: Routes, deps: Deps): void {
  router.get(sampleRoute, (ctx) => showSample(ctx, deps))
  const {db, clock} = deps
  const form = formGroup(router, deps, {
    messages: 'assessor.sample',
    load: (ctx: Ctx) => loadExternalAssessment(ctx, deps, 'sample'),
    above: (row, t) => [...assessmentCrumbs(row, t), {label: t('assessor.sample.title'), href: samplePath(row.id)}],
  })
  form('draw', {
    path: `${sampleRoute}/new`,
    postTo: sampleRoute,
    async load(ctx: Ctx) {
      const assessment = await loadExternalAssessment(ctx, deps, 'sample')
      return {...assessment, before: await findEngagementSample(db, assessment.id)}
    },
    requireOpen: assertAssessmentNotCompleted,
    fields: engagementSampleFields,
    widgets: ({before}) => (before ? {} : {reason: null}),
    // Prefill the form with the previous draw's settings. For the first draw, the period defaults to the last three
    // full fiscal years.
    values({before}) {
      const year = fiscalYearOf(clock.today()) - 1
      const {fromDay = fiscalYearStart(year - 2), toDay = fiscalYearEnd(year), strata = 'kind', size = 5} = before ?? {}
      return {fromDay, toDay, strata, size}
    },
    version: ({before}) => before?.version ?? 0,
    page: ({before}, t) => (before ? formLabels('again', t) : {}),
    run: (tx, {id}, input, {version}) => drawAssessmentSample(tx, id, {...input, version}),
    flash: 'assessor.sample.said.drawn',
  })
  form('add', {
    path: `${sampleRoute}/engagements/new`,
    postTo: `${sampleRoute}/engagements`,
    // Only the unit itself may see the engagements that are not in the sample.
    load: (ctx: Ctx) => loadExternalAssessment(ctx, deps, 'edit'),
    requireOpen: assertAssessmentNotCompleted,
    fields: {engagementId: field.reference(), reason},
    async widgets({id, unitId}) {
      const sampled = new Set((await listSampledEngagements(db, id)).map(({engagementId}) => engagementId))
      const completed = await completedEngagements(db, unitId, addYears(clock.today(), -cycleYears), clock.today())
      const open = completed.filter((each) => !sampled.has(each.id))
      return {
        engagementId: {options: open.map((each) => ({value: each.id, label: `${each.title} · ${each.agencyName}`}))},
      }
    },
    run: (tx, {id}, input) => addSampledEngagement(tx, id, input),
    flash: 'assessor.sample.said.added',
  })
  form('replace', {
    path: `${sampleRoute}/engagements/:sampled/replacement`,
    requireOpen: assertAssessmentNotCompleted,
    fields: {reason},
    async page(assessment, t, {params}) {
      const row = (await listSampledEngagements(db, assessment.id)).find(({id}) => id === params.sampled)
      const engagement = row && (await loadEngagementSummariesById(db, [row.engagementId])).get(row.engagementId)
      if (!row || !engagement) throw notFound()
      const labels = formLabels(row.stratum === null ? 'drop' : 'replace', t)
      return {...labels, lead: `${engagement.title} ${labels.lead}`}
    },
    run: (tx, {id}, input, {param}) => replaceSampledEngagement(tx, id, param('sampled'), input),
    flash: 'assessor.sample.said.replaced',
  })
}

async function showSample(ctx: Ctx, deps: Deps): Promise<void> {
  const assessment = await loadExternalAssessment(ctx, deps)
  const rows = await listSampledEngagements(deps.db, assessment.id)
  const details = {
    assessment,
    sample: (await findEngagementSample(deps.db, assessment.id)) ?? null,
    rows,
    engagements: await loadEngagementSummariesById(
      deps.db,
      rows.map(({engagementId}) => engagementId),
    ),
  }
  show(ctx, deps, 'quality/sample/show', samplePage(details, getPageViewerContext(ctx, deps)))
}
