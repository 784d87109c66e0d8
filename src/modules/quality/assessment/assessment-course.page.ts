import type {PageReader} from '#modules/audit'
import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {edition} from '../standard/standard.ts'
import {assessmentPath, isOfPast} from './assessment.ts'
import {assessmentName} from './assessment-text.page.ts'
import {lacksOf} from './practice-rows.page.ts'
import {aboveAssessment} from './practice-score.page.ts'
import {concluded} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

const placeOf = (row: QualityAssessmentTable, verb: string, {lang, t}: PageReader) => ({
  title: t(`assessment.${verb}.title`),
  lead: t(`assessment.${verb}.lead`, {name: assessmentName(row, lang, t)}),
  verb: t(`assessment.${verb}.submit`),
  above: aboveAssessment(row, lang, t),
  back: assessmentPath(row.id),
  version: row.version,
})

const madeOnPaper = (name: 'improvementPlanOn' | 'reportedOn'): FieldDefinition => ({
  name,
  kind: 'date',
  label: `assessment.onPaperDay.${name}`,
  help: `assessment.onPaperDay.${name}Help`,
  optional: true,
})

type Concluded = {row: QualityAssessmentTable; scores: readonly PracticeScoreTable[]}

/** Begins with what the scores amount to, or with what still prevents the conclusion. */
export function conclusionForm({row, scores}: Concluded, formState: FormState, reader: PageReader) {
  const {lang, today, t} = reader
  const by = edition(row.edition)
  const result = concluded(scores, by.scale)
  const values = result && {percent: result.percent.toFixed(1), band: result.band[lang]}
  return {
    ...formPage(
      {...placeOf(row, 'conclusionForm', reader), action: `${assessmentPath(row.id)}/conclusion`},
      [
        {name: 'summary', kind: 'textarea', label: 'assessment.summary', max: 8000, rows: 8},
        {name: 'completedOn', kind: 'date', label: 'assessment.fact.completedOn'},
        ...(row.onPaper ? [madeOnPaper('improvementPlanOn')] : []),
        ...(isOfPast(row, today) ? [madeOnPaper('reportedOn')] : []),
      ],
      formState,
      t,
      {summary: row.summary ?? '', completedOn: formatDay(today, lang, 'numeric')},
    ),
    lacks: lacksOf({row, by, scores}, t),
    result: values && t('assessment.wouldBe', values),
  }
}

export const givenUpForm = (row: QualityAssessmentTable, formState: FormState, reader: PageReader) =>
  formPage(
    {...placeOf(row, 'giveUp', reader), action: `${assessmentPath(row.id)}/removal`, grave: true},
    [{name: 'reason', kind: 'textarea', label: 'audit.discard.reason', max: 2000}],
    formState,
    reader.t,
  )

export const sendingForm = (row: QualityAssessmentTable, formState: FormState, reader: PageReader) =>
  formPage(
    {...placeOf(row, 'sendingForm', reader), action: `${assessmentPath(row.id)}/sending`},
    [
      {name: 'sentLetter', kind: 'text', label: 'assessment.sentLetter', max: 255},
      {name: 'sentOn', kind: 'date', label: 'assessment.fact.sentOn'},
    ],
    formState,
    reader.t,
    {sentLetter: row.sentLetter ?? '', sentOn: row.sentOn ? formatDay(row.sentOn, reader.lang, 'numeric') : ''},
  )
