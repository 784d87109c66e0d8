// The view models for the page and the printout of an individual development plan.

import {type Action, can, type Deps, type Reader, type Translate, translator} from '#core'
import {loadFormerOfficialNames, loadOfficialPositionsOnDate, loadUnitDirectoryOnDate} from '#modules/personnel'
import {findOfficeHolderOn} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {callout, confirmButton, fact, type PageViewerContext} from '#web'
import {coursePath} from '../course/course.ts'
import {developmentYearCrumbs, formatTrainingPeriod} from '../requested-year.ts'
import {readDevelopmentTargets, sumDevelopmentHours} from '../year/year.store.ts'
import {developmentYearPath, getFiscalYearReferenceDate} from '../year/year.ts'
import {findPlanAgreementObstacle} from './plan.actions.ts'
import {findAppraisalWithDevelopmentNeeds, listCoursesForPlan, listPlanActivities} from './plan.store.ts'
import {
  type IndividualPlan,
  individualPlanPath,
  individualPlanSubject,
  isActivityFinished,
  isPlanAgreed,
  type PlanActivity,
} from './plan.ts'

const planTones = {draft: 'neutral', proposed: 'attention', agreed: 'info', done: 'good'}
const activityTones = {open: 'neutral', running: 'info', done: 'good', moved: 'attention'}

const courseStatusKey = (result: string | null): string =>
  result === null
    ? 'individualPlan.fits'
    : result === 'named'
      ? 'course.form.participants.said'
      : `course.result.${result}`

export const individualPlanBadge = ({state}: IndividualPlan, t: Translate) => ({
  label: t(`individualPlan.state.${state}`),
  tone: planTones[state],
})

export const individualPlanCrumbs = ({fiscalYear}: {fiscalYear: number}, t: Translate) => [
  ...developmentYearCrumbs(fiscalYear, t),
  {label: t('individualPlan.one'), href: developmentYearPath(fiscalYear, '/plans')},
]

/**
 * Loads a plan's activities and its official's details as of the date of agreement, but no later than the end of the
 * plan's year.
 */
async function loadPlanDetails(db: Reader, plan: IndividualPlan, today: Day) {
  const day = getFiscalYearReferenceDate(plan.fiscalYear, plan.officialAgreedOn ?? today)
  const [all, [official]] = await Promise.all([
    listPlanActivities(db, plan.id),
    loadOfficialPositionsOnDate(db, [plan.officialId], day),
  ])
  const [former] = (await loadFormerOfficialNames(db, [plan.officialId], day)).values()
  const agency = (await loadUnitDirectoryOnDate(db, day)).get(official?.agencyId ?? '')?.label ?? null
  return {all, name: former ?? official?.name ?? '', post: official?.post ?? null, agency}
}

function buildActivityModel(plan: IndividualPlan, activity: PlanActivity, {ability, lang, t}: PageViewerContext) {
  const may = (action: Action<'IndividualPlan'>) => can(ability, action, individualPlanSubject, plan)
  const {id, need, way, method, progress, result, hours} = activity
  const path = `${individualPlanPath(plan.id)}/activities/${id}`
  const writes = may('write') && !isActivityFinished(activity)
  const removal = {
    action: `${path}/removal`,
    label: t('individualPlan.remove'),
    what: t('individualPlan.removeWhat', {need}),
    follows: plan.state === 'draft' ? [] : [t('individualPlan.anew')],
    version: plan.version,
  }
  return {
    need,
    way,
    result,
    under: [
      method && t(`individualPlan.method.${method}`),
      formatTrainingPeriod(activity, lang),
      hours && t('individualPlan.hours', {hours}),
    ]
      .filter(Boolean)
      .join(' · '),
    badge: {label: t(`individualPlan.progress.${progress}`), tone: activityTones[progress]},
    edit: writes ? path : null,
    follow: isPlanAgreed(plan) && (writes || may('settle')) ? `${path}/follow-up` : null,
    removal: writes ? confirmButton(removal, t) : null,
  }
}

export async function planPage(db: Reader, plan: IndividualPlan, reader: PageViewerContext) {
  const {ability, lang, t, today} = reader
  const {all, name, post, agency} = await loadPlanDetails(db, plan, today)
  const needs = all.map(({need}) => need)
  const [courses, hours, measures, appraisal] = await Promise.all([
    listCoursesForPlan(db, plan, needs),
    sumDevelopmentHours(db, plan.fiscalYear, [plan.officialId]),
    readDevelopmentTargets(db, getFiscalYearReferenceDate(plan.fiscalYear, today)),
    plan.appraisalId ? findAppraisalWithDevelopmentNeeds(db, ability, 'id', plan.appraisalId, today) : null,
  ])
  const may = (action: Action<'IndividualPlan'>) => can(ability, action, individualPlanSubject, plan)
  const path = individualPlanPath(plan.id)
  const hindrance = findPlanAgreementObstacle(all)
  const isAsked = may('accept') ? !plan.officialAgreedOn : may('approve') && !plan.superiorAgreedOn
  const agreement = {
    action: `${path}/agreement`,
    label: t('individualPlan.agree'),
    what: t('individualPlan.agreeWhat', {count: all.length}),
    follows: [t('individualPlan.agreeFollows'), t('individualPlan.anew')],
    version: plan.version,
  }
  const predecessor =
    plan.superiorAgreedBy && plan.superiorAgreedBy !== plan.superiorName ? `${plan.superiorAgreedBy} · ` : ''
  const word = (on: Day | null) => (on ? t('individualPlan.agreedOn', {on}) : t('individualPlan.notYet'))
  const days = Math.floor(((hours.get(plan.officialId) ?? 0) * 10) / measures.hoursPerDay) / 10
  const onPaper = may('transcribe') && !isPlanAgreed(plan) && !hindrance
  return {
    title: t('individualPlan.title', {name}),
    crumbs: [...individualPlanCrumbs(plan, t), {label: name, href: null}],
    status: individualPlanBadge(plan, t),
    lead: t(`individualPlan.stands.${plan.state === 'proposed' && plan.superiorAgreedOn ? 'approved' : plan.state}`),
    hindrance: hindrance && callout('info', null, t(hindrance)),
    agree: isAsked && !hindrance ? confirmButton(agreement, t) : null,
    add: may('write') ? `${path}/activities/new` : null,
    print: `${path}/print`,
    withdrawal: may('transcribe') && (plan.state !== 'draft' || all.length === 0) ? `${path}/withdrawal` : null,
    onPaper: onPaper ? `${path}/paper` : null,
    activities: all.map((activity) => buildActivityModel(plan, activity, reader)),
    courses: courses.map((course) => ({
      label: course.title,
      href: coursePath(course.id),
      note: `${formatTrainingPeriod(course, lang)} · ${t(courseStatusKey(course.result))}`,
      tone: course.result === 'passed' ? 'good' : 'info',
    })),
    facts: [
      fact(t('individualPlan.field.official'), name, {note: word(plan.officialAgreedOn)}),
      fact(t('individualPlan.field.post'), post, {note: agency}),
      fact(t('individualPlan.field.superiorName'), plan.superiorName, {
        note: `${predecessor}${word(plan.superiorAgreedOn)}`,
      }),
      fact(t('individualPlan.field.days'), t('individualPlan.days', {days}), {
        note: t('individualPlan.ofDays', measures),
      }),
      ...(appraisal
        ? [
            fact(t('individualPlan.field.appraisal'), t('individualPlan.openAppraisal'), {
              href: `/appraisals/${appraisal.id}`,
            }),
          ]
        : []),
    ],
  }
}

export async function buildIndividualPlanDocument(deps: Deps, plan: IndividualPlan, today: Day) {
  const {db} = deps
  const governor = plan.superiorId
    ? null
    : await findOfficeHolderOn(
        deps,
        db,
        'governor',
        plan.unitId,
        plan.superiorAgreedOn ?? getFiscalYearReferenceDate(plan.fiscalYear, today),
      )
  const t = translator('th')
  const {all, ...official} = await loadPlanDetails(db, plan, today)
  const on = (day: Day | null) => day && `เห็นชอบเมื่อวันที่ ${formatDay(day, 'th', 'long')}`
  return {
    title: t('duty.name', {kind: t('individualPlan.one'), year: plan.fiscalYear}),
    crumbs: [],
    back: individualPlanPath(plan.id),
    ...official,
    rows: all.map((it) => ({
      need: it.need,
      way: it.way,
      method: it.method && t(`individualPlan.method.${it.method}`),
      period: formatTrainingPeriod(it, 'th'),
      progress: it.progress === 'open' ? null : t(`individualPlan.progress.${it.progress}`),
      result: it.result,
    })),
    signers: [
      {name: official.name, role: 'ผู้รับการพัฒนา', on: on(plan.officialAgreedOn)},
      {
        name: plan.superiorAgreedBy ?? governor?.name ?? plan.superiorName,
        role: 'ผู้บังคับบัญชา',
        on: on(plan.superiorAgreedOn),
      },
    ],
  }
}
