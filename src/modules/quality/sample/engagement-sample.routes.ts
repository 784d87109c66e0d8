import type {Deps, Translate} from '#core'
import {notFound} from '#lib'
import {completedEngagements, engagementsById} from '#modules/audit'
import {addYears, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {type Ctx, field, formGroup, type Routes, readerOf, show} from '#web'
import {assessmentsPath} from '../assessment/assessment.ts'
import {assessmentCrumbs} from '../assessment/assessment-forms.ts'
import {externalAssessmentOf, requireUncompleted} from '../assessor/external-assessment-of.ts'
import {addSampled, drawForAssessment, replaceSampled} from './engagement-sample.actions.ts'
import {drawFields} from './engagement-sample.fields.ts'
import {samplePage} from './engagement-sample.page.ts'
import {sampledOf, sampleOf} from './engagement-sample.store.ts'
import {samplePath} from './engagement-sample.ts'

const sample = `${assessmentsPath}/:id/sample`
const cycleYears = 5
const reason = field.textarea(2000, {rows: 3})

const formLabels = (name: string, t: Translate) => ({
  title: t(`assessor.sample.form.${name}.title`),
  lead: t(`assessor.sample.form.${name}.lead`),
  verb: t(`assessor.sample.form.${name}.submit`),
})

/** The pages about the engagements that assessors look into. */
export function sampleRoutes(router: Routes, deps: Deps): void {
  router.get(sample, (ctx) => showSample(ctx, deps))
  const {db, clock} = deps
  const form = formGroup(router, deps, {
    messages: 'assessor.sample',
    load: (ctx: Ctx) => externalAssessmentOf(ctx, deps, 'sample'),
    above: (row, t) => [...assessmentCrumbs(row, t), {label: t('assessor.sample.title'), href: samplePath(row.id)}],
  })
  form('draw', {
    path: `${sample}/new`,
    postTo: sample,
    async load(ctx: Ctx) {
      const assessment = await externalAssessmentOf(ctx, deps, 'sample')
      return {...assessment, before: await sampleOf(db, assessment.id)}
    },
    requireOpen: requireUncompleted,
    fields: drawFields,
    widgets: ({before}) => (before ? {} : {reason: null}),
    // Proposes the last three full fiscal years, or what was asked for when the sample was drawn before.
    values({before}) {
      const year = fiscalYearOf(clock.today()) - 1
      const {fromDay = fiscalYearStart(year - 2), toDay = fiscalYearEnd(year), strata = 'kind', size = 5} = before ?? {}
      return {fromDay, toDay, strata, size}
    },
    version: ({before}) => before?.version ?? 0,
    page: ({before}, t) => (before ? formLabels('again', t) : {}),
    run: (tx, {id}, input, {version}) => drawForAssessment(tx, id, {...input, version}),
    flash: 'assessor.sample.said.drawn',
  })
  form('add', {
    path: `${sample}/engagements/new`,
    postTo: `${sample}/engagements`,
    // Only the unit itself may see the engagements that are not in the sample.
    load: (ctx: Ctx) => externalAssessmentOf(ctx, deps, 'edit'),
    requireOpen: requireUncompleted,
    fields: {engagementId: field.reference(), reason},
    async widgets({id, unitId}) {
      const sampled = new Set((await sampledOf(db, id)).map(({engagementId}) => engagementId))
      const completed = await completedEngagements(db, unitId, addYears(clock.today(), -cycleYears), clock.today())
      const open = completed.filter((each) => !sampled.has(each.id))
      return {
        engagementId: {options: open.map((each) => ({value: each.id, label: `${each.title} · ${each.agencyName}`}))},
      }
    },
    run: (tx, {id}, input) => addSampled(tx, id, input),
    flash: 'assessor.sample.said.added',
  })
  form('replace', {
    path: `${sample}/engagements/:sampled/replacement`,
    requireOpen: requireUncompleted,
    fields: {reason},
    async page(assessment, t, {params}) {
      const row = (await sampledOf(db, assessment.id)).find(({id}) => id === params.sampled)
      const engagement = row && (await engagementsById(db, [row.engagementId])).get(row.engagementId)
      if (!row || !engagement) throw notFound()
      const labels = formLabels(row.stratum === null ? 'drop' : 'replace', t)
      return {...labels, lead: `${engagement.title} ${labels.lead}`}
    },
    run: (tx, {id}, input, {param}) => replaceSampled(tx, id, param('sampled'), input),
    flash: 'assessor.sample.said.replaced',
  })
}

async function showSample(ctx: Ctx, deps: Deps): Promise<void> {
  const assessment = await externalAssessmentOf(ctx, deps)
  const rows = await sampledOf(deps.db, assessment.id)
  const details = {
    assessment,
    sample: (await sampleOf(deps.db, assessment.id)) ?? null,
    rows,
    engagements: await engagementsById(
      deps.db,
      rows.map(({engagementId}) => engagementId),
    ),
  }
  show(ctx, deps, 'quality/sample/show', samplePage(details, readerOf(ctx, deps)))
}
