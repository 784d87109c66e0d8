// The panels that link to personnel development from the yearly duty's page and from a released appraisal.

import {can, translator} from '#core'
import {dutyById, dutySubject} from '#modules/duties'
import {fiscalYearOf} from '#thai'
import {confirmButton, type PanelLoader} from '#web'
import {loadOfficialSummaries} from './names.store.ts'
import {loadReportingLines} from './plan/plan.actions.ts'
import {findAppraisalWithDevelopmentNeeds, findIndividualPlan, listPlanActivities} from './plan/plan.store.ts'
import {canListIndividualPlans, individualPlanPath, individualPlanSubject, individualPlansPath} from './plan/plan.ts'
import {developmentYearPath} from './year/year.ts'

const dutyPanel: PanelLoader = async ({db}, {ability}, {id}) => {
  const {kind, fiscalYear} = await dutyById(db, id)
  const model = {
    year: developmentYearPath(fiscalYear),
    plans: canListIndividualPlans(ability) ? developmentYearPath(fiscalYear, '/plans') : null,
  }
  return kind === 'development' ? [{view: 'development/year/_panel', model}] : []
}

const appraisalPanel: PanelLoader = async ({db, clock}, {ability}, {id}, lang) => {
  const t = translator(lang)
  const today = clock.today()
  const form = await findAppraisalWithDevelopmentNeeds(db, ability, 'id', id, today)
  if (!form) return []
  const {officialId, needs} = form
  const year = fiscalYearOf(today)
  const existing = await findIndividualPlan(db, officialId, year)
  const plan = existing ?? {
    officialId,
    ...(await loadReportingLines(db, [...(await loadOfficialSummaries(db, [officialId])).values()], today))[0],
  }
  if (!can(ability, 'read', individualPlanSubject, plan)) return []
  const planned = existing ? await listPlanActivities(db, existing.id) : []
  const lacks = needs.some(({need}) => !planned.some((it) => it.need === need))
  const begin = {
    action: `${individualPlansPath}?appraisal=${id}`,
    label: t(existing ? 'individualPlan.take' : 'individualPlan.begin'),
    what: t('individualPlan.beginWhat', {year}),
    follows: existing ? [t('individualPlan.anew')] : [],
  }
  const model = {
    needs: needs.map(({need}) => need),
    href: existing ? individualPlanPath(existing.id) : null,
    begin: (!existing || lacks) && can(ability, 'write', individualPlanSubject, plan) ? confirmButton(begin, t) : null,
  }
  return [{view: 'development/plan/_panel', model}]
}

export const developmentPanels: PanelLoader = (...args) =>
  (args[2].subject === dutySubject ? dutyPanel : appraisalPanel)(...args)
