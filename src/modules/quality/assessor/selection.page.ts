import {can} from '#core'
import {type PageReader, pageHead, withQuery} from '#web'
import {assessmentSubject, isCompleted} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {aboveAssessment} from '../assessment/practice-score.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {assessorPath, assessorsPath, stateOf, teamPath} from './assessor.ts'
import {qualificationLabels, selectionBadge, standingBadge} from './assessor-text.page.ts'
import {viewSubject} from './assessor-viewing.ts'
import type {Chosen} from './selection.ts'

type SelectionPageData = {assessment: QualityAssessmentTable; chosen: readonly Chosen[]}

/** `/audit/quality/assessments/:id/assessors` */
export function teamPage({assessment, chosen}: SelectionPageData, reader: PageReader) {
  const {ability, lang, today, t} = reader
  const path = teamPath(assessment.id)
  const canEdit = can(ability, 'edit', assessmentSubject, assessment)
  return {
    ...pageHead(t('assessor.team'), ...aboveAssessment(assessment, lang, t)),
    lead: t('assessor.teamLead', {assessment: assessmentName(assessment, lang, t)}),
    add: canEdit && !isCompleted(assessment) ? `${path}/new` : null,
    notices: tiedInMidCourse({assessment, chosen}, canEdit, reader),
    members: chosen.map(({part, assessor, ties}) => {
      const state = stateOf(part, today)
      return {
        id: part.id,
        href: assessorPath(assessor.id),
        name: assessor.name,
        office: assessor.office,
        role: t(`assessor.role.${part.role}`),
        qualifications: qualificationLabels(assessor, t),
        reason: part.reason,
        fromDay: part.fromDay,
        toDay: part.toDay,
        badge: selectionBadge(state, t),
        standing: state === 'ended' ? null : standingBadge(ties, t),
        account: part.accountId === null ? t('assessor.onPaper') : null,
        endReason: part.endReason,
        end: canEdit && state !== 'ended' ? `${path}/${part.id}/end` : null,
        withdraw: canEdit ? `${path}/${part.id}/withdrawal` : null,
      }
    }),
    register: assessorsPath,
    views: chosen.some(({part}) => part.accountId !== null)
      ? withQuery('/trail', {subject: viewSubject, id: assessment.id})
      : null,
  }
}

/** What was found about assessors who turned out to have ties after they were chosen, and what to do about it. */
function tiedInMidCourse({assessment, chosen}: SelectionPageData, canEdit: boolean, {today, t}: PageReader) {
  return chosen
    .filter(({part, ties}) => ties.length > 0 && stateOf(part, today) !== 'ended')
    .map(({part, assessor, ties}) => ({
      tone: 'attention',
      title: t('assessor.tiedNow', {name: assessor.name}),
      text: [...ties.map(({message}) => t(message.key, message.values)), t('assessor.tiedTodo')].join(' '),
      items: canEdit
        ? [
            {text: t('assessor.form.end.title'), href: `${teamPath(assessment.id)}/${part.id}/end`},
            {text: t('assessor.tiedCheck'), href: assessorPath(assessor.id)},
          ]
        : [],
    }))
}
