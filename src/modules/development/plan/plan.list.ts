// The individual development plans of a fiscal year, under the names and agencies of that year.
import {can} from '#core'
import {notFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {agencyColumn, nameColumn, unitDirectory, withNamesOnDate} from '#modules/personnel'
import {isFormerOfficial} from '#services/accounts'
import {countDeletedInYear} from '#services/disposal'
import {defineList, type ListRequest, pageByOffset, translatedCodes} from '#services/lists'
import {fiscalYearOf, fullName} from '#thai'
import {confirmButton, loadPriorYearBacklogCard} from '#web'
import {readYearFilter} from '#web/fields'
import {developmentYearCrumbs, developmentYearTabs} from '../requested-year.ts'
import type {DevelopmentYearKey} from '../year/year.store.ts'
import {developmentYearPath, developmentYearSubject, getFiscalYearReferenceDate} from '../year/year.ts'
import {individualPlanBadge} from './plan.page.ts'
import {findIndividualPlan, listEarlierUnfinishedPlans, listIndividualPlans} from './plan.store.ts'
import {canListIndividualPlans, individualPlanPath, individualPlanSubject, individualPlansPath} from './plan.ts'

type Row = Awaited<ReturnType<typeof listIndividualPlans>>[number]

async function loadPageParts(
  {deps: {db}, ability, actor, today, t}: ListRequest,
  {unitId, fiscalYear}: DevelopmentYearKey,
) {
  const own = actor.officialId === null ? undefined : await findIndividualPlan(db, actor.officialId, fiscalYear)
  const mayBegin = actor.officialId !== null && !isFormerOfficial(ability) && !own && fiscalYear === fiscalYearOf(today)
  const begin = {
    action: individualPlansPath,
    label: t('individualPlan.beginOwn'),
    what: t('individualPlan.beginOwnWhat'),
  }
  return {
    above: developmentYearCrumbs(fiscalYear, t),
    lead: t('individualPlan.listLead', {year: fiscalYear}),
    years: developmentYearTabs(fiscalYear, '/plans'),
    links: [
      own && {label: t('individualPlan.own'), href: individualPlanPath(own.id)},
      can(ability, 'edit', developmentYearSubject, {unitId}) && {
        label: t('individualPlan.form.new.title'),
        href: developmentYearPath(fiscalYear, '/plans/new'),
      },
    ],
    slots: {
      begin: mayBegin ? confirmButton(begin, t) : null,
      earlier: await loadPriorYearBacklogCard(fiscalYear, {today, t}, async () =>
        (await listEarlierUnfinishedPlans(db, ability, fiscalYear)).map((row) => ({
          label: fullName(row),
          note: `${t('list.ofYear', {year: row.fiscalYear})} · ${individualPlanBadge(row, t).label}`,
          href: individualPlanPath(row.id),
        })),
      ),
    },
  }
}

export const individualPlanList = defineList<Row>({
  path: individualPlansPath,
  title: 'individualPlan.one',
  allows: canListIndividualPlans,
  isGrouped: true,
  exports: false,
  view: 'development/plan/list',
  area: 'people',
  coverage: {wholeFor: ['governor', 'hr-head', 'hr-officer'], note: 'list.covers.readable'},
  async open(request) {
    const {deps, ability, query, today, t} = request
    const {db} = deps
    const unitId = await findRootUnitId(db)
    if (!unitId || !can(ability, 'read', developmentYearSubject, {unitId})) throw notFound()
    const fiscalYear = readYearFilter(query) ?? fiscalYearOf(today)
    const day = getFiscalYearReferenceDate(fiscalYear, today)
    const count = await countDeletedInYear(db, individualPlanSubject, unitId, fiscalYear)
    const deleted = count > 0 ? t('disposal.uncounted', {count}) : null
    return {
      title: `${t('individualPlan.one')} ${t('list.ofYear', {year: fiscalYear})}`,
      columns: [
        {...nameColumn<Row>(t), label: t('individualPlan.field.official'), width: 'wide'},
        agencyColumn<Row>(await unitDirectory(db, day), (row) => row.unitOnDay, t),
        {name: 'superior', label: t('individualPlan.field.superiorName'), value: (row) => row.superiorName},
        {
          name: 'state',
          label: t('individualPlan.field.state'),
          value: (row) => row.state,
          ...translatedCodes(['draft', 'proposed', 'agreed', 'done'], 'individualPlan.state', t),
          tone: (row) => individualPlanBadge(row, t).tone,
        },
      ],
      ...pageByOffset((offset, limit) => listIndividualPlans(db, ability, {fiscalYear, day}, offset, limit)),
      withDetails: (rows) => withNamesOnDate(db, rows, day, ({officialId}) => officialId),
      href: ({id}) => individualPlanPath(id),
      ticks: {kind: 'Official', idOf: ({officialId}) => officialId},
      uncounted: {column: 'state', label: t('individualPlan.uncounted'), test: ({state}) => state === 'draft'},
      notes: deleted ? [deleted] : [],
      page: async () => ({
        ...(await loadPageParts(request, {unitId, fiscalYear})),
        empty: {why: t('individualPlan.none'), todo: deleted ? null : t('individualPlan.noneTodo')},
      }),
    }
  },
})
