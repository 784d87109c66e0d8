import type {PageReader} from '#web'
import {notesPath} from '../note/assessor-note.ts'
import {samplePath} from '../sample/engagement-sample.ts'
import {assessmentsPath, isAssessorsTurn, isSelf} from './assessment.ts'
import type {QualityAssessmentTable} from './tables.ts'

/** Where an external assessor begins. The unit's own people have the preparation steps instead. */
export function guideOf(
  {row, steps}: {row: QualityAssessmentTable; steps: readonly unknown[] | null},
  {t}: PageReader,
) {
  if (steps !== null || isSelf(row) || !isAssessorsTurn(row.state)) return []
  const link = (key: string, href: string) => ({
    label: t(`assessment.guide.${key}`),
    note: t(`assessment.guide.${key}Note`),
    href,
    tone: 'info',
  })
  return [
    link('sample', samplePath(row.id)),
    link('notes', notesPath(row.id)),
    link('plans', '/audit/plans'),
    link('reports', '/audit/annual-reports'),
    link('self', assessmentsPath),
  ]
}
