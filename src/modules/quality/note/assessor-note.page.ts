import {confirmButton, type PageReader, pageHead} from '#web'
import {aboveAssessment} from '../assessment/practice-score.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import type {AssessorNoteTable} from '../assessor/tables.ts'
import {notesPath} from './assessor-note.ts'

/** `/audit/quality/assessments/:id/notes` */
export function notesPage(
  assessment: QualityAssessmentTable,
  rows: readonly AssessorNoteTable[],
  {lang, t}: PageReader,
) {
  const path = notesPath(assessment.id)
  return {
    ...pageHead(t('assessor.note.title'), ...aboveAssessment(assessment, lang, t)),
    lead: t('assessor.note.lead'),
    add: `${path}/new`,
    items: rows.map(({id, about, words: text, writtenAt, version}) => ({
      id,
      about: about ?? t('assessor.note.plain'),
      words: text,
      writtenAt,
      edit: `${path}/${id}/edit`,
      removal: confirmButton(
        {
          action: `${path}/${id}/removal`,
          label: t('assessor.note.remove'),
          what: t('assessor.note.removeWhat'),
          danger: true,
          version,
        },
        t,
      ),
    })),
    empty: {
      why: t('assessor.note.none'),
      todo: null,
      action: {label: t('assessor.note.form.new.title'), href: `${path}/new`},
    },
  }
}
