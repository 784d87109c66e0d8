import {can, type Deps} from '#core'
import {notFound, orNotFound} from '#lib'
import {
  type Ctx,
  confirmButton,
  formGroup,
  getPageViewerContext,
  type PageViewerContext,
  pageHead,
  type Routes,
  show,
  withdrawalButton,
} from '#web'
import {assessmentsPath} from '../assessment/assessment.ts'
import {assessmentCrumbs} from '../assessment/assessment-forms.ts'
import {assessmentSubpageCrumbs} from '../assessment/practice-score.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {loadExternalAssessment} from '../assessor/load-external-assessment.ts'
import type {AssessorNoteTable} from '../assessor/tables.ts'
import {
  addAssessorNote,
  assessorNoteFields,
  assessorNoteWithdrawal,
  changeAssessorNote,
} from './assessor-note.actions.ts'
import {visibleNotes} from './assessor-note.store.ts'
import {assessorNotesPath, noteSubject} from './assessor-note.ts'

/** Builds the page `/audit/quality/assessments/:id/notes`. */
function notesPage(
  assessment: QualityAssessmentTable,
  rows: readonly AssessorNoteTable[],
  {lang, t}: PageViewerContext,
) {
  const path = assessorNotesPath(assessment.id)
  return {
    ...pageHead(t('assessor.note.title'), ...assessmentSubpageCrumbs(assessment, lang, t)),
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

const notesRoute = `${assessmentsPath}/:id/notes`

/** Registers the pages for an assessor's private notes. The audit unit's staff get 'not found'. */
export function noteRoutes(router: Routes, deps: Deps): void {
  router.get(notesRoute, async (ctx) => show(ctx, deps, 'quality/note/index', await loadNotes(ctx, deps)))
  const form = formGroup(router, deps, {
    messages: 'assessor.note',
    flashOf: () => 'assessor.note.said.written',
    load: (ctx: Ctx) => loadAssessmentForNotes(ctx, deps),
    above: (row, t) => [
      ...assessmentCrumbs(row, t),
      {label: t('assessor.note.title'), href: assessorNotesPath(row.id)},
    ],
  })
  form('new', {
    path: `${notesRoute}/new`,
    postTo: notesRoute,
    fields: assessorNoteFields,
    page: (_, t) => ({lead: t('assessor.note.lead')}),
    run: (tx, {id}, input) => addAssessorNote(tx, id, input),
  })
  form('edit', {
    path: `${notesRoute}/:note/edit`,
    async load(ctx: Ctx) {
      const assessment = await loadAssessmentForNotes(ctx, deps)
      const rows = await visibleNotes(deps.db, ctx.state.caller.ability, assessment.id)
      const note = orNotFound(rows.find(({id}) => id === ctx.params.note))
      return {...assessment, note}
    },
    fields: assessorNoteFields,
    merges: true,
    values: ({note}) => note,
    version: ({note}) => note.version,
    page: (_, t) => ({lead: t('assessor.note.lead')}),
    run: (tx, {id, note}, input, {version}) => changeAssessorNote(tx, id, note.id, {...input, version}),
  })
  form('removal', {
    postTo: `${notesRoute}/:note/removal`,
    ...withdrawalButton(deps, assessorNoteWithdrawal, 'note'),
    flash: 'assessor.note.said.removed',
  })
}

async function loadAssessmentForNotes(ctx: Ctx, deps: Deps) {
  const assessment = await loadExternalAssessment(ctx, deps)
  const {ability, actor} = ctx.state.caller
  if (!can(ability, 'write', noteSubject, {assessmentId: assessment.id, accountId: actor.accountId})) throw notFound()
  return assessment
}

async function loadNotes(ctx: Ctx, deps: Deps) {
  const assessment = await loadAssessmentForNotes(ctx, deps)
  const rows = await visibleNotes(deps.db, ctx.state.caller.ability, assessment.id)
  return notesPage(assessment, rows, getPageViewerContext(ctx, deps))
}
