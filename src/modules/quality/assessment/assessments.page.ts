import {canSome, type Translate} from '#core'
import type {PageReader} from '#modules/audit'
import {formatDay, type Lang} from '#thai'
import {type FormState, formPage} from '#web'
import {cyclePanel} from '../cycle/cycle.page.ts'
import type {Cycle} from '../cycle/cycle.ts'
import {qualityTabs} from '../quality-tabs.ts'
import {edition} from '../standard/standard.ts'
import {assessmentPath, assessmentsPath, externalPath, forms} from './assessment.ts'
import {aboveAssessments, assessmentBadge, assessmentName, bandText} from './assessment-text.page.ts'
import {externalKinds} from './external-kind.ts'
import {concluded} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

type AssessmentsPageData = {
  rows: readonly QualityAssessmentTable[]
  scores: readonly PracticeScoreTable[]
  /** Null for readers who see an assessment but not the unit's programme. */
  cycle: Cycle | null
}

/** `/audit/quality/assessments` */
export function assessmentsPage({rows, scores, cycle}: AssessmentsPageData, {ability, lang, today, t}: PageReader) {
  const byAssessment = Map.groupBy(scores, ({assessmentId}) => assessmentId)
  const percentOf = (row: QualityAssessmentTable) =>
    concluded(byAssessment.get(row.id) ?? [], edition(row.edition).scale)?.percent ?? null
  return {
    title: t('assessment.many'),
    ...qualityTabs('assessments', ability, t),
    begin: canSome(ability, 'prepare', 'QualityAssessment') ? `${assessmentsPath}/new` : null,
    prepare: canSome(ability, 'edit', 'QualityAssessment') ? `${externalPath}/new` : null,
    comparison:
      rows.filter(({completedOn}) => completedOn !== null).length > 1 ? `${assessmentsPath}/comparison` : null,
    cycle: cycle && cyclePanel({cycle, rows}, {lang, today, t}),
    items: rows.map((row) => ({
      id: row.id,
      href: assessmentPath(row.id),
      name: assessmentName(row, lang, t),
      kind: row.kind,
      fiscalYear: row.fiscalYear,
      badge: assessmentBadge(row, t),
      conclusion: bandText(row, edition(row.edition), lang),
      percent: row.completedOn === null ? null : (percentOf(row)?.toFixed(1) ?? null),
      completedOn: row.completedOn === null ? null : formatDay(row.completedOn, lang, 'short'),
    })),
    next: null,
    total: rows.length,
    empty: {why: t('assessment.none'), todo: t('assessment.noneTodo'), action: null},
  }
}

const yearOptions = (years: readonly number[], t: Translate) =>
  years.map((year) => ({value: String(year), label: t('audit.year', {year})}))

export const newSelfForm = (years: readonly number[], formState: FormState, t: Translate) =>
  formPage(
    {
      title: t('assessment.newSelf.title'),
      lead: t('assessment.newSelf.lead'),
      verb: t('assessment.newSelf.submit'),
      above: aboveAssessments(t),
      action: assessmentsPath,
      back: assessmentsPath,
    },
    [{name: 'year', kind: 'select', label: 'audit.fiscalYear', blank: null, options: yearOptions(years, t)}],
    formState,
    t,
  )

type External = {years: readonly number[]; dueOn: string | null; year: number}

export const newExternalForm = ({years, dueOn, year}: External, formState: FormState, lang: Lang, t: Translate) =>
  formPage(
    {
      title: t('assessment.newExternal.title'),
      lead: t('assessment.newExternal.lead'),
      verb: t('assessment.newExternal.submit'),
      above: aboveAssessments(t),
      action: externalPath,
      back: assessmentsPath,
    },
    [
      {
        name: 'kind',
        kind: 'radios',
        label: 'assessment.kind',
        options: externalKinds.map(({kind, name}) => ({value: kind, label: name[lang]})),
      },
      {
        name: 'form',
        kind: 'radios',
        label: 'assessment.form.title',
        options: forms.map((form) => ({
          value: form,
          label: t(`assessment.form.${form}`),
          help: t(`assessment.formHelp.${form}`),
        })),
      },
      {name: 'year', kind: 'select', label: 'audit.fiscalYear', blank: null, options: yearOptions(years, t)},
      {name: 'dueOn', kind: 'date', label: 'assessment.dueOn', help: 'assessment.dueOnHelp'},
    ],
    formState,
    t,
    {
      kind: externalKinds[0]?.kind ?? '',
      form: 'full',
      year: String(year),
      dueOn: dueOn === null ? '' : formatDay(dueOn, lang, 'numeric'),
    },
  )
