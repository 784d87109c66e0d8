import {can, type Deps, type Translate, translator} from '#core'
import {dutyOfYear, dutyPath} from '#modules/duties'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {blocksModel, counting} from '#services/live-pages'
import {readSetting} from '#services/settings'
import {formatBaht} from '#thai'
import {type Ctx, earlierWork, formGroup, pageHead, type Routes, show, translatorFor} from '#web'
import {problemAt} from '#web/fields'
import {coursesOpenBefore} from '../course/course.store.ts'
import {courseBadge, coursePath} from '../course/course.ts'
import {linkToDocument} from '../document/document.store.ts'
import {planMatter} from '../document/document.ts'
import {mayListPlans} from '../plan/plan.ts'
import {courseRecords} from '../records-begin.store.ts'
import {periodOf, requestedYear, yearCrumbs, yearTabs} from '../requested-year.ts'
import {planYear, yearFields} from './year.actions.ts'
import {budgetMeasure, planPage, reportPage} from './year.live.ts'
import {type Figures, figuresOf, needsOf, type Year, yearPlanOf} from './year.store.ts'
import {developmentPath, reportingDay, yearPath, yearSubject} from './year.ts'

const documents = {plan: planPage, report: counting(courseRecords, reportPage)}
/** Limits the needs shown, because free-text needs are numerous and most occur in only one appraisal. */
const mostNeeds = 40

export function yearRoutes(router: Routes, deps: Deps): void {
  router.get(developmentPath, (ctx) => showYear(ctx, deps))
  const form = formGroup<{year: Year}>(router, deps, {
    messages: 'development',
    above: ({year}, t) => yearCrumbs(year.fiscalYear, t),
  })
  form('edit', {
    path: `${developmentPath}/edit`,
    async load(ctx: Ctx) {
      const year = await requestedYear(ctx, deps, 'edit')
      return {year, plan: await yearPlanOf(deps.db, year)}
    },
    fields: yearFields,
    check: ({approvedOn}) =>
      approvedOn && approvedOn > deps.clock.today() ? [problemAt('approvedOn', 'individualPlan.problem.future')] : [],
    merges: true,
    values: async ({year, plan}) =>
      plan ?? {aims: (await yearPlanOf(deps.db, {...year, fiscalYear: year.fiscalYear - 1}))?.aims},
    version: ({plan}) => plan?.version ?? 0,
    page: ({year}) => ({action: yearPath(year.fiscalYear, '/edit')}),
    run: (tx, {year}, input, {version}) => planYear(tx, year, input, version),
  })
  for (const [name, page] of Object.entries(documents))
    router.get(`${developmentPath}/${name}/print`, async (ctx) => {
      const {unitId: provinceId, fiscalYear} = await requestedYear(ctx, deps)
      const t = translator('th')
      const on = deps.clock.today()
      const blocks = await page({deps, db: deps.db, provinceId, fiscalYear, on, t})
      await showDocument(ctx, deps, 'development/year/print', {
        title: t('duty.name', {kind: t(`live.development-${name}`), year: fiscalYear}),
        crumbs: [],
        back: yearPath(fiscalYear),
        office: await readSetting(deps.db, 'office.name', reportingDay(fiscalYear, on)),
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
  const canEdit = can(caller.ability, 'edit', yearSubject, year)
  const [figures, duty, needs] = await Promise.all([
    figuresOf(db, year, today),
    dutyOfYear(db, unitId, 'development', fiscalYear),
    canEdit ? needsOf(db, caller.ability, year, today) : null,
  ])
  const {plan, courses} = figures
  const may = canEdit && !duty?.closedOn
  const add = yearPath(fiscalYear, '/courses/new')
  const printed = (name: string) => ({
    label: t(`development.print.${name}`),
    href: yearPath(fiscalYear, `/${name}/print`),
    icon: 'printer',
  })
  const readsDuty = duty && can(caller.ability, 'read', 'Duty', duty)
  show(ctx, deps, 'development/year/show', {
    ...pageHead(t('development.title', {year: fiscalYear})),
    status: duty?.closedOn ? {label: t('development.closed'), tone: 'neutral'} : null,
    tabs: yearTabs(fiscalYear, ''),
    add: may ? add : null,
    edit: may ? yearPath(fiscalYear, '/edit') : null,
    plans: mayListPlans(caller.ability) ? yearPath(fiscalYear, '/plans') : null,
    approval: await linkToDocument(db, caller.ability, {unitId, matter: planMatter, year: fiscalYear}, t),
    more: [
      ...Object.keys(documents).map(printed),
      ...(readsDuty ? [{label: t('development.items'), href: dutyPath(duty.id), icon: 'clipboard'}] : []),
    ],
    earlier: await earlierWork(fiscalYear, {today, t}, async () =>
      (await coursesOpenBefore(db, unitId, fiscalYear)).map((it) => ({
        label: it.title,
        note: `${periodOf(it, lang)} · ${t('course.awaitsResults')}`,
        href: coursePath(it.id),
      })),
    ),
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
    history: plan && canEdit ? (await timelineFor(deps, caller, yearSubject, plan.id, lang)).events : null,
  })
}
