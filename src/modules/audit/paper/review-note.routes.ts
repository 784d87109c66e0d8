import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {actionRoute, type Ctx, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {answerForm, noteForm} from './paper-form.page.ts'
import {changePaper, paperRoute} from './paper-route.ts'
import {paperFileOf, paperOf, writtenFileOf} from './read-paper.ts'
import {addNote, answerNote, clearNote} from './review-note.actions.ts'
import {newNote, noteAnswer, noteCleared} from './review-note.ts'
import {notesOf} from './working-paper.store.ts'

const one = `${paperRoute}/notes/:noteId`

/** The notes that reviewers write on a working paper. */
export function reviewNoteRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${paperRoute}/notes/new`,
    action: `${paperRoute}/notes`,
    show: (ctx, formState) => showNote(ctx, deps, formState),
    submit: (ctx) =>
      changePaper(ctx, deps, 'paper.said.noted', (tx, id, paperId) =>
        addNote(tx, id, paperId, readForm(newNote, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/answer`,
    show: (ctx, formState) => showAnswer(ctx, deps, formState),
    submit: (ctx) =>
      changePaper(ctx, deps, 'paper.said.answered', (tx, id, paperId) =>
        answerNote(tx, id, paperId, String(ctx.params.noteId), readForm(noteAnswer, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/clearing`, (ctx) =>
    changePaper(ctx, deps, 'paper.said.cleared', (tx, id, paperId) =>
      clearNote(tx, id, paperId, String(ctx.params.noteId), readForm(noteCleared, ctx.state.body)),
    ),
  )
}

async function showNote(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {engagement} = await paperFileOf(ctx, deps)
  const paper = await paperOf(ctx, deps, engagement.id)
  if (!can(ctx.state.caller.ability, 'review', 'WorkingPaper', paper)) throw forbidden('paper.problem.noWay')
  show(ctx, deps, 'form', noteForm({engagement, paper}, formState, translatorFor(ctx)), formState.status)
}

async function showAnswer(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await writtenFileOf(ctx, deps, formState)
  const paper = await paperOf(ctx, deps, engagement.id)
  const note = (await notesOf(deps.db, paper.id)).find(({id}) => id === ctx.params.noteId)
  if (!note) throw notFound()
  show(ctx, deps, 'form', answerForm({engagement, paper}, note, formState, translatorFor(ctx)), formState.status)
}
