import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import type {Ctx} from '#web'
import {field, type Routes} from '#web'
import {mistakeForm} from '../mistake-form.ts'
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
  form('answered', {
    path: `${one}/answer`,
    async load(ctx) {
      const file = await paperInFile(ctx, deps)
      const note = (await notesOf(deps.db, file.paper.id)).find(({id}) => id === ctx.params.noteId)
      if (!note) throw notFound()
      return {...file, note}
    },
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
  form('mistake', {
    path: `${one}/mistake`,
    ...mistakeForm({
      load: (ctx: Ctx) => paperInFile(ctx, deps),
      param: 'noteId',
      entries: async ({paper}, {state}) =>
        (await notesOf(deps.db, paper.id)).filter(({notedBy}) => notedBy === state.caller.actor.accountId),
      describe: ({note}) => note,
    }),
    version: ({entry}) => entry.version,
    run: (tx, {engagement, paper, entry}, {reason}, {version}) =>
      withdrawNote(tx, engagement.id, paper.id, entry.id, {reason, version}),
  })
  form('cleared', {
    postTo: `${one}/clearing`,
    run: (tx, {engagement, paper}, _, {param, version}) =>
      clearNote(tx, engagement.id, paper.id, param('noteId'), {version}),
  })
}
