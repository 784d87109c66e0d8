import {can, canSome} from '#core'
import {type History, historyModel} from '#services/history'
import {type Day, formatDay} from '#thai'
import {fact, type PageReader, pageHead} from '#web'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {qualityTabs} from '../quality-tabs.ts'
import {assessorPath, assessorSubject, assessorsPath, stateOf, teamPath} from './assessor.ts'
import {aboveAssessors, qualificationLabels, selectionBadge, standingBadge, tieItems} from './assessor-text.page.ts'
import type {AssessmentAssessorTable, AssessorTable} from './tables.ts'
import type {Tie} from './tie.ts'

type Register = {rows: readonly AssessorTable[]; tiesOf(row: AssessorTable): readonly Tie[]}

/** `/audit/quality/assessors` */
export function assessorsPage({rows, tiesOf}: Register, {ability, t}: PageReader) {
  const canEdit = canSome(ability, 'edit', assessorSubject)
  const add = canEdit ? `${assessorsPath}/new` : null
  return {
    title: t('assessor.many'),
    lead: t('assessor.lead', {count: rows.length}),
    ...qualityTabs('assessors', ability, t),
    add,
    items: rows.map((row) => ({
      id: row.id,
      href: assessorPath(row.id),
      name: row.name,
      office: row.office,
      post: row.post,
      qualifications: qualificationLabels(row, t),
      badge: standingBadge(tiesOf(row), t),
    })),
    next: null,
    total: rows.length,
    empty: {
      why: t('assessor.none'),
      todo: canEdit ? t('assessor.noneTodo') : null,
      action: add === null ? null : {label: t('assessor.form.new.title'), href: add},
    },
  }
}

type AssessorPageData = {
  row: AssessorTable
  ties: readonly Tie[]
  parts: readonly AssessmentAssessorTable[]
  assessments: readonly QualityAssessmentTable[]
  history: History
}

/** `/audit/quality/assessors/:id` */
export function assessorPage({row, ties, parts, assessments, history}: AssessorPageData, reader: PageReader) {
  const {ability, lang, today, t} = reader
  const day = (value: Day | null) => value && formatDay(value, lang, 'long')
  return {
    ...pageHead(row.name, ...aboveAssessors(t)),
    lead: [row.post, row.office].filter((part) => part !== null).join(' · '),
    badge: standingBadge(ties, t),
    edit: can(ability, 'edit', assessorSubject, row) ? `${assessorPath(row.id)}/edit` : null,
    remove: can(ability, 'edit', assessorSubject, row) && parts.length === 0 ? `${assessorPath(row.id)}/removal` : null,
    ties:
      ties.length === 0
        ? null
        : {
            tone: 'attention',
            title: t('assessor.tiesTitle'),
            text: t('assessor.tiesTodo'),
            items: tieItems(row, ties, reader),
          },
    facts: [
      fact(t('assessor.field.office'), row.office),
      fact(t('assessor.field.post'), row.post),
      fact(t('assessor.field.qualifications'), qualificationLabels(row, t).join(', ') || null),
      fact(t('assessor.field.declaredOn'), day(row.declaredOn)),
      fact(t('assessor.field.workedUntil'), day(row.workedUntil)),
      fact(t('assessor.field.assessedByUsOn'), day(row.assessedByUsOn)),
    ],
    experience: row.experience,
    parts: parts.flatMap((part) => {
      const assessment = assessments.find(({id}) => id === part.assessmentId)
      if (!assessment) return []
      return {
        href: teamPath(part.assessmentId),
        assessment: assessmentName(assessment, lang, t),
        role: t(`assessor.role.${part.role}`),
        fromDay: part.fromDay,
        toDay: part.toDay,
        badge: selectionBadge(stateOf(part, today), t),
      }
    }),
    ...historyModel(history),
  }
}
