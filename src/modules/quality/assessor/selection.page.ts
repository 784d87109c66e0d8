import {can, type Translate} from '#core'
import type {PageReader} from '#modules/audit'
import {formatDay} from '#thai'
import {type FormState, formPage} from '#web'
import {assessmentSubject, isCompleted} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {aboveAssessment} from '../assessment/practice-score.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {assessorPath, assessorRoles, assessorsPath, stateOf, teamPath} from './assessor.ts'
import {field} from './assessor-form.page.ts'
import {qualificationWords, selectionBadge, standingBadge} from './assessor-text.page.ts'
import {viewSubject} from './assessor-viewing.ts'
import {type Chosen, obstaclesOf} from './selection.ts'
import type {AssessorTable} from './tables.ts'
import type {Tie} from './tie.ts'

type SelectionPageData = {assessment: QualityAssessmentTable; chosen: readonly Chosen[]}

/** `/audit/quality/assessments/:id/assessors` */
export function teamPage({assessment, chosen}: SelectionPageData, reader: PageReader) {
  const {ability, lang, today, t} = reader
  const path = teamPath(assessment.id)
  const keeps = can(ability, 'edit', assessmentSubject, assessment)
  return {
    title: t('assessor.team'),
    crumbs: [...aboveAssessment(assessment, lang, t), {label: t('assessor.team'), href: null}],
    lead: t('assessor.teamLead', {assessment: assessmentName(assessment, lang, t)}),
    add: keeps && !isCompleted(assessment) ? `${path}/new` : null,
    notices: tiedInMidCourse({assessment, chosen}, keeps, reader),
    members: chosen.map(({part, assessor, ties}) => {
      const state = stateOf(part, today)
      return {
        id: part.id,
        href: assessorPath(assessor.id),
        name: assessor.name,
        office: assessor.office,
        role: t(`assessor.role.${part.role}`),
        qualifications: qualificationWords(assessor, t),
        reason: part.reason,
        fromDay: part.fromDay,
        toDay: part.toDay,
        badge: selectionBadge(state, t),
        standing: state === 'ended' ? null : standingBadge(ties, t),
        account: part.accountId === null ? t('assessor.onPaper') : null,
        endReason: part.endReason,
        end: keeps && state !== 'ended' ? `${path}/${part.id}/end` : null,
      }
    }),
    register: assessorsPath,
    views: chosen.some(({part}) => part.accountId !== null)
      ? `/trail?${new URLSearchParams({subject: viewSubject, id: assessment.id})}`
      : null,
  }
}

/** What was found about assessors who turned out to have ties after they were chosen, and what to do about it. */
function tiedInMidCourse({assessment, chosen}: SelectionPageData, keeps: boolean, {today, t}: PageReader) {
  return chosen
    .filter(({part, ties}) => ties.length > 0 && stateOf(part, today) !== 'ended')
    .map(({part, assessor, ties}) => ({
      tone: 'attention',
      title: t('assessor.tiedNow', {name: assessor.name}),
      text: [...ties.map(({message}) => t(message.key, message.values)), t('assessor.tiedTodo')].join(' '),
      items: keeps
        ? [
            {text: t('assessor.form.end.title'), href: `${teamPath(assessment.id)}/${part.id}/end`},
            {text: t('assessor.tiedCheck'), href: assessorPath(assessor.id)},
          ]
        : [],
    }))
}

type Choosing = {
  assessment: QualityAssessmentTable
  rows: readonly AssessorTable[]
  ties: ReadonlyMap<string, readonly Tie[]>
}

const say = (message: {key: string; values?: Record<string, string | number>}, t: Translate) =>
  t(message.key, message.values)

/** Shows what prevents each assessor in the register from assessing, before one is chosen. */
export function selectionForm({assessment, rows, ties}: Choosing, formState: FormState, {lang, today, t}: PageReader) {
  const back = teamPath(assessment.id)
  const options = rows.map((row) => {
    const obstacles = obstaclesOf(assessment.kind, row, ties.get(row.id) ?? [])
    const help = obstacles.length === 0 ? t('assessor.mayAssess') : obstacles.map((each) => say(each, t)).join(' ')
    return {value: row.id, label: `${row.name} · ${row.office}`, help}
  })
  const onPaper = assessment.onPaper === 1
  return formPage(
    {
      title: t('assessor.form.select.title'),
      lead: t(rows.length === 0 ? 'assessor.form.select.nobody' : 'assessor.form.select.lead'),
      verb: t('assessor.form.select.submit'),
      above: [...aboveAssessment(assessment, lang, t), {label: t('assessor.team'), href: back}],
      action: back,
      back,
    },
    [
      field('assessorId', 'radios', {options}),
      field('role', 'radios', {options: assessorRoles.map((value) => ({value, label: t(`assessor.role.${value}`)}))}),
      field('reason', 'textarea', {label: 'assessor.field.selectionReason', max: 4000, rows: 4}),
      field('accountName', 'text', {
        help: onPaper ? 'assessor.help.accountOnPaper' : 'assessor.help.account',
        max: 40,
        autocomplete: 'off',
        ...(onPaper ? {optional: true} : {}),
      }),
      field('fromDay', 'date'),
      field('toDay', 'date', {help: 'assessor.help.toDay'}),
    ],
    formState,
    t,
    {role: 'member', fromDay: formatDay(today, lang, 'numeric')},
  )
}

export function endForm(
  assessment: QualityAssessmentTable,
  {part, assessor}: Chosen,
  formState: FormState,
  {lang, t}: PageReader,
) {
  const back = teamPath(assessment.id)
  return formPage(
    {
      title: t('assessor.form.end.title'),
      lead: t('assessor.form.end.lead', {name: assessor.name}),
      verb: t('assessor.form.end.submit'),
      above: [...aboveAssessment(assessment, lang, t), {label: t('assessor.team'), href: back}],
      action: `${back}/${part.id}/end`,
      back,
      version: part.version,
    },
    [field('reason', 'textarea', {max: 4000, rows: 3})],
    formState,
    t,
  )
}
