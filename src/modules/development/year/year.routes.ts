import {can, type Deps, type Translate, translator} from '#core'
import {dutyPath, findDutyYear} from '#modules/duties'
import {showDocument} from '#services/documents'
import {loadTimeline} from '#services/history'
import {buildReportBlocksModel, withUnrecordedPeriodNote} from '#services/live-pages'
import {readSetting} from '#services/settings'
import {formatBaht} from '#thai'
import {type Ctx, formGroup, loadPriorYearBacklogCard, pageHead, type Routes, show, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {listEarlierOpenCourses} from '../course/course.store.ts'
import {courseBadge, coursePath, coursesPath} from '../course/course.ts'
import {buildDevelopmentDocumentLink} from '../document/document.store.ts'
import {developmentPlanDocumentType} from '../document/document.ts'
import {canListFileEntries} from '../file-entries.ts'
import {canListIndividualPlans} from '../plan/plan.ts'
import {developmentRecordKeepingStartSource} from '../records-begin.store.ts'
import {
  developmentYearCrumbs,
  developmentYearTabs,
  formatTrainingPeriod,
  requireDevelopmentYear,
} from '../requested-year.ts'
import {developmentYearFields, saveDevelopmentYear} from './year.actions.ts'
import {describeDevelopmentBudgetShare, developmentPlanLivePage, developmentReportLivePage} from './year.live.ts'
import {
  countDevelopmentNeeds,
  type DevelopmentFigures,
  type DevelopmentYearKey,
  findDevelopmentYear,
  loadDevelopmentFigures,
} from './year.store.ts'
import {
  developmentPath,
  developmentYearPath,
  developmentYearSubject,
  getFiscalYearReferenceDate,
  trainingPath,
} from './year.ts'

const documents = {
  plan: developmentPlanLivePage,
  report: withUnrecordedPeriodNote(developmentRecordKeepingStartSource, developmentReportLivePage),
}
/**
 * The maximum number of training needs to display. Needs are typed freely in appraisals, so there are many, and most
 * occur only once.
 */
const maxNeeds = 40

export function developmentYearRoutes(router: Routes, deps: Deps): void {
  router.get(developmentPath, (ctx) => showYear(ctx, deps))
  const form = formGroup<{year: DevelopmentYearKey}>(router, deps, {
    messages: 'development',
    above: ({year}, t) => developmentYearCrumbs(year.fiscalYear, t),
  })
  form('edit', {
    path: `${developmentPath}/edit`,
    async load(ctx: Ctx) {
      const year = await requireDevelopmentYear(ctx, deps, 'edit')
      return {year, plan: await findDevelopmentYear(deps.db, year)}
    },
    fields: developmentYearFields,
    check: ({approvedOn}) =>
      approvedOn && approvedOn > deps.clock.today()
        ? [buildFieldError('approvedOn', 'individualPlan.problem.future')]
        : [],
    merges: true,
    values: async ({year, plan}) =>
      plan ?? {aims: (await findDevelopmentYear(deps.db, {...year, fiscalYear: year.fiscalYear - 1}))?.aims},
    version: ({plan}) => plan?.version ?? 0,
    page: ({year}) => ({action: developmentYearPath(year.fiscalYear, '/edit')}),
    run: (tx, {year}, input, {version}) => saveDevelopmentYear(tx, year, input, version),
  })
  for (const [name, page] of Object.entries(documents))
    router.get(`${developmentPath}/${name}/print`, async (ctx) => {
      const {unitId: provinceId, fiscalYear} = await requireDevelopmentYear(ctx, deps)
      const t = translator('th')
      const on = deps.clock.today()
      const blocks = await page({deps, db: deps.db, provinceId, fiscalYear, on, t})
      await showDocument(ctx, deps, 'development/year/print', {
        title: t('duty.name', {kind: t(`live.development-${name}`), year: fiscalYear}),
        crumbs: [],
        back: developmentYearPath(fiscalYear),
        office: await readSetting(deps.db, 'office.name', getFiscalYearReferenceDate(fiscalYear, on)),
        on: t('development.paper.on', {on}),
        blocks: buildReportBlocksModel(blocks ?? [{text: t('development.paper.nothing')}]),
      })
    })
}

function buildSummaryTiles(figures: DevelopmentFigures, t: Translate) {
  const {plan, allotted, spent, reached, staff, measures, plans} = figures
  const tile = (name: string, value: string, note: string | null, tone = 'neutral') => ({
    label: t(`development.tile.${name}`, measures),
    value,
    note,
    tone,
    href: null,
  })
  const over = (amount: number) => plan !== undefined && amount > plan.budget
  const beyond = (amount: number) => (over(amount) ? t('development.over', {by: amount - (plan?.budget ?? 0)}) : null)
  return [
    tile('budget', plan ? formatBaht(plan.budget) : '–', describeDevelopmentBudgetShare(figures, t)),
    tile('allotted', formatBaht(allotted), beyond(allotted), over(allotted) ? 'attention' : 'neutral'),
    tile('spent', formatBaht(spent), beyond(spent), over(spent) ? 'attention' : 'neutral'),
    tile('reached', reached.toLocaleString('en'), t('development.ofStaff', {staff})),
    tile(
      'plans',
      plans.agreed.toLocaleString('en'),
      t(figures.deleted > 0 ? 'disposal.uncounted' : 'development.ofPlans', {all: plans.all, count: figures.deleted}),
    ),
  ]
}

async function showYear(ctx: Ctx, deps: Deps): Promise<void> {
  const year = await requireDevelopmentYear(ctx, deps)
  const {caller, lang} = ctx.state
  const {db} = deps
  const {unitId, fiscalYear} = year
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const canEdit = can(caller.ability, 'edit', developmentYearSubject, year)
  const [figures, duty, needs] = await Promise.all([
    loadDevelopmentFigures(db, year, today),
    findDutyYear(db, unitId, 'development', fiscalYear),
    canEdit ? countDevelopmentNeeds(db, caller.ability, year, today) : null,
  ])
  const {plan, courses} = figures
  const may = canEdit && !duty?.closedOn
  const add = developmentYearPath(fiscalYear, '/courses/new')
  const printed = (name: string) => ({
    label: t(`development.print.${name}`),
    href: developmentYearPath(fiscalYear, `/${name}/print`),
    icon: 'printer',
  })
  const readsDuty = duty && can(caller.ability, 'read', 'Duty', duty)
  show(ctx, deps, 'development/year/show', {
    ...pageHead(t('development.title', {year: fiscalYear})),
    status: duty?.closedOn ? {label: t('development.closed'), tone: 'neutral'} : null,
    tabs: developmentYearTabs(fiscalYear, ''),
    add: may ? add : null,
    edit: may ? developmentYearPath(fiscalYear, '/edit') : null,
    plans: canListIndividualPlans(caller.ability) ? developmentYearPath(fiscalYear, '/plans') : null,
    approval: await buildDevelopmentDocumentLink(
      db,
      caller.ability,
      {unitId, matter: developmentPlanDocumentType, year: fiscalYear},
      t,
    ),
    more: [
      {label: t('course.list.title'), href: coursesPath, icon: 'clipboard'},
      ...(canListFileEntries(caller.ability, 'training')
        ? [{label: t('development.training.title'), href: trainingPath, icon: 'clipboard'}]
        : []),
      ...Object.keys(documents).map(printed),
      ...(readsDuty ? [{label: t('development.items'), href: dutyPath(duty.id), icon: 'clipboard'}] : []),
    ],
    earlier: await loadPriorYearBacklogCard(fiscalYear, {today, t}, async () =>
      (await listEarlierOpenCourses(db, unitId, fiscalYear)).map((it) => ({
        label: it.title,
        note: `${formatTrainingPeriod(it, lang)} · ${t('course.awaitsResults')}`,
        href: coursePath(it.id),
      })),
    ),
    tiles: buildSummaryTiles(figures, t),
    measures: t('development.measure.own', figures.measures),
    aims: plan?.aims ?? null,
    needs: needs && {
      lead: t(`development.needs.${needs.gone ? 'gone' : needs.appraised > 0 ? 'lead' : 'none'}`, {
        year: needs.from,
        count: needs.appraised,
        least: needs.least,
      }),
      rest: Math.max(0, needs.all.length - maxNeeds),
      rows: needs.all.slice(0, maxNeeds).map(({need, people}) => ({
        need,
        people,
        places: courses.reduce((sum, it) => sum + (it.need === need && it.state !== 'cancelled' ? it.places : 0), 0),
        add: may ? `${add}&need=${encodeURIComponent(need.slice(0, 240))}` : null,
      })),
    },
    courses: courses.map((it) => ({
      href: coursePath(it.id),
      title: it.title,
      under: t(`course.provider.${it.provider}`),
      period: formatTrainingPeriod(it, lang),
      named: `${it.named}/${it.places}`,
      went: it.went,
      budget: it.budget,
      badge: courseBadge(it, today, t),
    })),
    history: plan && canEdit ? (await loadTimeline(deps, caller, developmentYearSubject, plan.id, lang)).events : null,
  })
}
