import {can, type Parts} from '#core'
import {notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {actionRoute, type Ctx, changing, formRoute, type Given, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {assessmentsAddress} from '../assessment/assessment.ts'
import {externalAssessmentOf} from '../assessor/external-assessment-of.ts'
import {changeNote, removeNote, writeNote} from './assessor-note.actions.ts'
import {noteForm, notesPage} from './assessor-note.page.ts'
import {visibleNotes} from './assessor-note.store.ts'
import {noteInput, noteSubject, notesAddress} from './assessor-note.ts'

const notes = `${assessmentsAddress}/:id/notes`
const change = changing(assessmentNoted, notesAddress, 'assessor.note.said.')

/** The pages of an assessor's own notes. For the audit unit they do not exist. */
export function noteRoutes(router: Routes, parts: Parts): void {
  router.get(notes, (ctx) => showNotes(ctx as Ctx, parts))
  formRoute(router, {
    path: `${notes}/new`,
    action: notes,
    show: async (ctx, given) => {
      const assessment = await assessmentNoted(ctx, parts)
      show(ctx, parts, 'form', noteForm(assessment, null, given, readerOf(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      change(ctx, parts, 'written', (work, id) => writeNote(work, id, readForm(noteInput, ctx.state.body))),
  })
  formRoute(router, {
    path: `${notes}/:note/edit`,
    show: (ctx, given) => showEdit(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'written', (work, id) =>
        changeNote(work, id, String(ctx.params.note), readForm(noteInput, ctx.state.body)),
      ),
  })
  actionRoute(router, `${notes}/:note/removal`, (ctx) =>
    change(ctx, parts, 'removed', (work, id) =>
      removeNote(work, id, String(ctx.params.note), Number(ctx.state.body.version) || 0),
    ),
  )
}

async function assessmentNoted(ctx: Ctx, parts: Parts) {
  const assessment = await externalAssessmentOf(ctx, parts)
  const {ability, actor} = ctx.state.caller
  if (!can(ability, 'write', noteSubject, {assessmentId: assessment.id, accountId: actor.accountId})) throw notFound()
  return assessment
}

async function showNotes(ctx: Ctx, parts: Parts): Promise<void> {
  const assessment = await assessmentNoted(ctx, parts)
  const rows = await visibleNotes(parts.db, ctx.state.caller.ability, assessment.id)
  show(ctx, parts, 'quality/note/index', notesPage(assessment, rows, readerOf(ctx, parts)))
}

async function showEdit(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const assessment = await assessmentNoted(ctx, parts)
  const rows = await visibleNotes(parts.db, ctx.state.caller.ability, assessment.id)
  const row = rows.find(({id}) => id === ctx.params.note)
  if (!row) throw notFound()
  show(ctx, parts, 'form', noteForm(assessment, row, given, readerOf(ctx, parts)), given.status)
}
