import {type Caller, canSome, type Deps, type Translate, translator} from '#core'
import {notFound} from '#lib'
import {dutyById} from '#modules/duties'
import {serveList} from '#services/lists'
import {type Ctx, type PageRouteRegistrar, type PanelLoader, show, translatorFor} from '#web'
import {assessmentRoutes} from './assessment/assessment.routes.ts'
import {listEditableControlAssessments} from './assessment/assessment.store.ts'
import {
  assessmentPath,
  assessmentSubject,
  controlPath,
  reportPath,
  reportSubject,
  riskPlanPath,
  riskPlanSubject,
} from './control.ts'
import {lists} from './lists.ts'
import {buildControlFormLink, buildControlSectionView, type ControlPageSection, controlStateBadge} from './page.ts'
import {planRoutes} from './plan/plan.routes.ts'
import {riskPlans} from './plan/plan.store.ts'
import {reportRoutes} from './report/report.routes.ts'
import {controlReports} from './report/report.store.ts'

/**
 * Builds the sections that list control reports, risk plans and the user's own assessments, for all years or for one
 * year.
 */
async function buildOverviewSections(
  {db}: Deps,
  {ability}: Caller,
  t: Translate,
  year?: number,
): Promise<ControlPageSection[]> {
  const [own, reported, planned] = await Promise.all([
    listEditableControlAssessments(db, ability),
    controlReports.all(db, ability).orderBy('fiscalYear', 'desc').execute(),
    riskPlans.all(db, ability).orderBy('fiscalYear', 'desc').execute(),
  ])
  const kinds = [
    {id: 'assessment', rows: own, address: assessmentPath, shows: canSome(ability, 'write', assessmentSubject)},
    {id: 'report', rows: reported, address: reportPath, shows: canSome(ability, 'read', reportSubject), add: 'call'},
    {id: 'plan', rows: planned, address: riskPlanPath, shows: canSome(ability, 'read', riskPlanSubject), add: 'begin'},
  ]
  return kinds
    .filter(({shows}) => shows)
    .map(({id, rows, address, add}) => {
      const entries = rows
        .filter(({fiscalYear}) => year === undefined || fiscalYear === year)
        .map((it) => ({
          name: t(`control.name.${id}`, {fiscalYear: it.fiscalYear, agency: 'agency' in it ? String(it.agency) : ''}),
          href: address(it.id),
          badge: controlStateBadge(it.state, t),
        }))
      const adds = add !== undefined && canSome(ability, 'edit', reportSubject) && !(year && entries.length > 0)
      return {
        ...{id, entries},
        title: t(`control.${id}`),
        note: entries.length === 0 && t(`control.none.${id}`),
        ways: [adds && buildControlFormLink(add, `${address('new')}${year ? `?year=${year}` : ''}`, t)],
      }
    })
}

const overviewPage = async (deps: Deps, caller: Caller, t: Translate) => ({
  title: t('control.nav'),
  crumbs: [{label: t('control.nav'), href: null}],
  lists: lists
    .filter(({allows}) => allows(caller.ability, caller.actor))
    .map(({title, path}) => ({label: t(title), href: path})),
  sections: (await buildOverviewSections(deps, caller, t)).map(buildControlSectionView),
})

export const loadControlPanelsForDutyYear: PanelLoader = async (deps, caller, {id}, lang) => {
  if (!canSome(caller.ability, 'read', assessmentSubject)) return []
  const {kind, fiscalYear} = await dutyById(deps.db, id)
  if (kind !== 'control') return []
  const sections = await buildOverviewSections(deps, caller, translator(lang), fiscalYear)
  return sections.map((section) => ({view: 'control/_section', model: buildControlSectionView(section)}))
}

export const routes: PageRouteRegistrar = (router, deps) => {
  router.get(controlPath, async (input) => {
    const ctx = input as Ctx
    if (!canSome(ctx.state.caller.ability, 'read', assessmentSubject)) throw notFound()
    show(ctx, deps, 'control/overview', await overviewPage(deps, ctx.state.caller, translatorFor(ctx)))
  })
  for (const list of lists) serveList(router, deps, list)
  for (const define of [reportRoutes, assessmentRoutes, planRoutes]) define(router, deps)
}
