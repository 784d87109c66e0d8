import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import type {Ctx} from '#web'
import {correctionReason, field, type Routes} from '#web'
import {paperForms, paperRoute} from './paper-route.ts'
import {paperInFile, requireWrites} from './read-paper.ts'
import {addNote, answerNote, clearNote, withdrawNote} from './review-note.actions.ts'
import {notesOf} from './working-paper.store.ts'

const one = `${paperRoute}/notes/:noteId`

/** The notes that reviewers write on a working paper. */
export function reviewNoteRoutes(router: Routes, deps: Deps): void {
  const form = paperForms(router, deps)
  form('noted', {
    path: `${paperRoute}/notes/new`,
    postTo: `${paperRoute}/notes`,
    async load(ctx) {
      const file = await paperInFile(ctx, deps)
      if (!can(ctx.state.caller.ability, 'review', 'WorkingPaper', file.paper)) throw forbidden('paper.problem.noWay')
      return file
    },
    fields: {note: field.textarea(4000, {label: 'paper.note.one', rows: 5})},
    page: (_, t) => ({title: t('paper.note.add'), lead: t('paper.note.lead'), verb: t('paper.note.send')}),
    run: (tx, {engagement, paper}, input) => addNote(tx, engagement.id, paper.id, input),
  })
  async function loadNote(ctx: Ctx) {
    const file = await paperInFile(ctx, deps)
    const note = (await notesOf(deps.db, file.paper.id)).find(({id}) => id === ctx.params.noteId)
    if (!note) throw notFound()
    return {...file, note}
  }
  form('answered', {
    path: `${one}/answer`,
    load: loadNote,
    requireOpen: requireWrites,
    fields: {answer: field.textarea(4000, {label: 'paper.note.answer', rows: 5})},
    values: ({note}) => note,
    version: ({note}) => note.version,
    page: ({note}, t) => ({
      title: t('paper.note.reply'),
      lead: t('paper.note.asked', {name: note.notedByName, note: note.note}),
      verb: t('paper.note.sendAnswer'),
    }),
    run: (tx, {engagement, paper, note}, {answer}, {version}) =>
      answerNote(tx, engagement.id, paper.id, note.id, {answer, version}),
  })
  form('withdrawal', {
    path: `${one}/mistake`,
    async load(ctx: Ctx) {
      const file = await loadNote(ctx)
      if (file.note.notedBy !== ctx.state.caller.actor.accountId) throw notFound()
      return file
    },
    fields: {reason: correctionReason},
    wording: 'auditCorrection.withdrawal',
    lead: ({note}) => ({what: note.note}),
    version: ({note}) => note.version,
    run: (tx, {engagement, paper, note}, {reason}, {version}) =>
      withdrawNote(tx, engagement.id, paper.id, note.id, {reason, version}),
  })
  form('cleared', {
    postTo: `${one}/clearing`,
    run: (tx, {engagement, paper}, _, {param, version}) =>
      clearNote(tx, engagement.id, paper.id, param('noteId'), {version}),
  })
}
