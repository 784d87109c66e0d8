import {can, type Deps} from '#core'
import {notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {actionRoute, type Ctx, changing, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {assessmentsPath} from '../assessment/assessment.ts'
import {externalAssessmentOf} from '../assessor/external-assessment-of.ts'
import {changeNote, removeNote, writeNote} from './assessor-note.actions.ts'
import {noteForm, notesPage} from './assessor-note.page.ts'
import {visibleNotes} from './assessor-note.store.ts'
import {noteInput, noteSubject, notesPath} from './assessor-note.ts'

const notes = `${assessmentsPath}/:id/notes`
const change = changing(assessmentNoted, notesPath, 'assessor.note.said.')

/** The pages of an assessor's own notes. For the audit unit they do not exist. */
export function noteRoutes(router: Routes, deps: Deps): void {
  router.get(notes, (ctx) => showNotes(ctx as Ctx, deps))
  formRoute(router, {
    path: `${notes}/new`,
    action: notes,
    show: async (ctx, formState) => {
      const assessment = await assessmentNoted(ctx, deps)
      show(ctx, deps, 'form', noteForm(assessment, null, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) => change(ctx, deps, 'written', (tx, id) => writeNote(tx, id, readForm(noteInput, ctx.state.body))),
  })
  formRoute(router, {
    path: `${notes}/:note/edit`,
    show: (ctx, formState) => showEdit(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'written', (tx, id) =>
        changeNote(tx, id, String(ctx.params.note), readForm(noteInput, ctx.state.body)),
      ),
  })
  actionRoute(router, `${notes}/:note/removal`, (ctx) =>
    change(ctx, deps, 'removed', (tx, id) =>
      removeNote(tx, id, String(ctx.params.note), Number(ctx.state.body.version) || 0),
    ),
  )
}

async function assessmentNoted(ctx: Ctx, deps: Deps) {
  const assessment = await externalAssessmentOf(ctx, deps)
  const {ability, actor} = ctx.state.caller
  if (!can(ability, 'write', noteSubject, {assessmentId: assessment.id, accountId: actor.accountId})) throw notFound()
  return assessment
}

async function showNotes(ctx: Ctx, deps: Deps): Promise<void> {
  const assessment = await assessmentNoted(ctx, deps)
  const rows = await visibleNotes(deps.db, ctx.state.caller.ability, assessment.id)
  show(ctx, deps, 'quality/note/index', notesPage(assessment, rows, readerOf(ctx, deps)))
}

async function showEdit(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const assessment = await assessmentNoted(ctx, deps)
  const rows = await visibleNotes(deps.db, ctx.state.caller.ability, assessment.id)
  const row = rows.find(({id}) => id === ctx.params.note)
  if (!row) throw notFound()
  show(ctx, deps, 'form', noteForm(assessment, row, formState, readerOf(ctx, deps)), formState.status)
}
