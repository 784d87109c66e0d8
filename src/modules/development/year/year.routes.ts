import {can, type Deps, type Translate, transact, translator} from '#core'
import {dutyOfYear, dutyPath} from '#modules/duties'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {blocksModel, counting} from '#services/live-pages'
import {formatBaht} from '#thai'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {courseBadge, coursePath} from '../course/course.ts'
import {mayListPlans} from '../plan/plan.ts'
import {courseRecords} from '../records-begin.store.ts'
import {periodOf, requestedYear, yearCrumbs, yearTabs} from '../requested-year.ts'
import {planYear} from './year.actions.ts'
import {budgetMeasure, planPage, reportPage} from './year.live.ts'
import {type Figures, figuresOf, needsOf, yearPlanOf} from './year.store.ts'
import {developmentPath, yearPath, yearSubject} from './year.ts'

const papers = {plan: planPage, report: counting(courseRecords, reportPage)}
/** Needs that people wrote themselves are many, and most stand on one form only. */
const mostNeeds = 40

export function yearRoutes(router: Routes, deps: Deps): void {
  router.get(developmentPath, (ctx) => showYear(ctx as Ctx, deps))
  formRoute(router, {
    path: `${developmentPath}/edit`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: async (ctx) => {
      const year = await requestedYear(ctx, deps, 'edit')
      await transact(deps, callerOf(ctx), (tx) => planYear(tx, year, ctx.state.body))
      return {location: yearPath(year.fiscalYear), flash: {key: 'development.said'}}
    },
  })
  for (const [name, page] of Object.entries(papers))
    router.get(`${developmentPath}/${name}/print`, async (ctx) => {
      const {unitId: provinceId, fiscalYear} = await requestedYear(ctx as Ctx, deps)
      const t = translator('th')
      const on = deps.clock.today()
      const blocks = await page({deps, db: deps.db, provinceId, fiscalYear, on, t})
      await showDocument(ctx as Ctx, deps, 'development/year/print', {
        title: t('duty.name', {kind: t(`live.development-${name}`), year: fiscalYear}),
        crumbs: [],
        back: yearPath(fiscalYear),
        on: t('development.paper.on', {on}),
        blocks: blocksModel(blocks ?? [{text: t('development.paper.nothing')}]),
      })
    })
}

function tilesOf(figures: Figures, t: Translate) {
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
    tile('budget', plan ? formatBaht(plan.budget) : '–', budgetMeasure(figures, t)),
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
  const year = await requestedYear(ctx, deps)
  const {caller, lang} = ctx.state
  const {db} = deps
  const {unitId, fiscalYear} = year
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const keeps = can(caller.ability, 'edit', yearSubject, year)
  const [figures, duty, needs] = await Promise.all([
    figuresOf(db, year, today),
    dutyOfYear(db, unitId, 'development', fiscalYear),
    keeps ? needsOf(db, caller.ability, year, today) : null,
  ])
  const {plan, courses} = figures
  const may = keeps && !duty?.closedOn
  const add = yearPath(fiscalYear, '/courses/new')
  const title = t('development.title', {year: fiscalYear})
  const printed = (name: string) => ({
    label: t(`development.print.${name}`),
    href: yearPath(fiscalYear, `/${name}/print`),
    icon: 'printer',
  })
  const readsDuty = duty && can(caller.ability, 'read', 'Duty', duty)
  show(ctx, deps, 'development/year/show', {
    title,
    crumbs: [{label: title, href: null}],
    status: duty?.closedOn ? {label: t('development.closed'), tone: 'neutral'} : null,
    tabs: yearTabs(fiscalYear, ''),
    add: may ? add : null,
    edit: may ? yearPath(fiscalYear, '/edit') : null,
    plans: mayListPlans(caller.ability) ? yearPath(fiscalYear, '/plans') : null,
    more: [
      ...Object.keys(papers).map(printed),
      ...(readsDuty ? [{label: t('development.items'), href: dutyPath(duty.id), icon: 'clipboard'}] : []),
    ],
    tiles: tilesOf(figures, t),
    measures: t('development.measure.own', figures.measures),
    aims: plan?.aims ?? null,
    needs: needs && {
      lead: t(`development.needs.${needs.gone ? 'gone' : needs.appraised > 0 ? 'lead' : 'none'}`, {
        year: needs.from,
        count: needs.appraised,
        least: needs.least,
      }),
      rest: Math.max(0, needs.all.length - mostNeeds),
      rows: needs.all.slice(0, mostNeeds).map(({need, people}) => ({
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
      period: periodOf(it, lang),
      named: `${it.named}/${it.places}`,
      went: it.went,
      budget: it.budget,
      badge: courseBadge(it, today, t),
    })),
    history: plan && keeps ? (await timelineFor(deps, caller, yearSubject, plan.id, lang)).events : null,
  })
}

const fields: FieldDefinition[] = [
  {name: 'aims', kind: 'textarea', label: 'development.field.aims', max: 8000, rows: 6},
  {name: 'budget', kind: 'money', label: 'development.field.budget'},
  {
    name: 'staffBudget',
    kind: 'money',
    label: 'development.field.staffBudget',
    help: 'development.help',
    optional: true,
  },
]

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const year = await requestedYear(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const {fiscalYear} = year
  const plan = await yearPlanOf(deps.db, year)
  const from = plan ?? (await yearPlanOf(deps.db, {...year, fiscalYear: fiscalYear - 1}))
  const place = {
    title: t('development.edit'),
    above: yearCrumbs(fiscalYear, t),
    lead: t('development.editLead'),
    verb: t('development.save'),
    action: yearPath(fiscalYear, '/edit'),
    back: yearPath(fiscalYear),
    version: plan?.version ?? 0,
  }
  const amounts = plan && {
    budget: formatBaht(plan.budget),
    staffBudget: plan.staffBudget ? formatBaht(plan.staffBudget) : '',
  }
  show(ctx, deps, 'form', formPage(place, fields, formState, t, {aims: from?.aims, ...amounts}), formState.status)
}
