// The panels that link to personnel development from the yearly duty's page and from a released appraisal.

import {can, translator} from '#core'
import {dutyById, dutySubject} from '#modules/duties'
import {fiscalYearOf} from '#thai'
import {confirmButton, type PanelsFor} from '#web'
import {officialsOf} from './names.store.ts'
import {placesOf} from './plan/plan.actions.ts'
import {activitiesOf, appraisalWithGaps, planOfYear} from './plan/plan.store.ts'
import {mayListPlans, planPath, planSubject, plansPath} from './plan/plan.ts'
import {yearPath} from './year/year.ts'

const ofDuty: PanelsFor = async ({db}, {ability}, {id}) => {
  const {kind, fiscalYear} = await dutyById(db, id)
  const model = {year: yearPath(fiscalYear), plans: mayListPlans(ability) ? yearPath(fiscalYear, '/plans') : null}
  return kind === 'development' ? [{view: 'development/year/_panel', model}] : []
}

const ofAppraisal: PanelsFor = async ({db, clock}, {ability}, {id}, lang) => {
  const t = translator(lang)
  const today = clock.today()
  const form = await appraisalWithGaps(db, ability, 'id', id, today)
  if (!form) return []
  const {officialId, needs} = form
  const year = fiscalYearOf(today)
  const there = await planOfYear(db, officialId, year)
  const plan = there ?? {
    officialId,
    ...(await placesOf(db, [...(await officialsOf(db, [officialId])).values()], today))[0],
  }
  if (!can(ability, 'read', planSubject, plan)) return []
  const planned = there ? await activitiesOf(db, there.id) : []
  const lacks = needs.some(({need}) => !planned.some((it) => it.need === need))
  const begin = {
    action: `${plansPath}?appraisal=${id}`,
    label: t(there ? 'individualPlan.take' : 'individualPlan.begin'),
    what: t('individualPlan.beginWhat', {year}),
    follows: there ? [t('individualPlan.anew')] : [],
  }
  const model = {
    needs: needs.map(({need}) => need),
    href: there ? planPath(there.id) : null,
    begin: (!there || lacks) && can(ability, 'write', planSubject, plan) ? confirmButton(begin, t) : null,
  }
  return [{view: 'development/plan/_panel', model}]
}

export const panels: PanelsFor = (...args) => (args[2].subject === dutySubject ? ofDuty : ofAppraisal)(...args)
