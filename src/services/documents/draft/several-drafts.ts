import {type Deps, yieldToEventLoop} from '#core'
import {orNotFound} from '#lib'
import type {Ctx} from '#web'
import {type DocumentNote, type DocumentPage, sendDocument} from '../show-document.ts'
import type {DocumentTemplate} from '../template.ts'
import {applyWording} from './apply-choices.ts'
import {notePrintedDraft} from './printed-draft.ts'

/**
 * Responds with the drafts of several letters as one print page or Word file, so that they can be signed together. Each
 * is noted as printed. The caller checks that the reader may read all of them in full.
 */
export async function showSeveralDrafts(
  ctx: Ctx,
  deps: Deps,
  template: DocumentTemplate,
  subjectIds: readonly string[],
  {notes = [], ...page}: Pick<DocumentPage, 'title' | 'back'> & {notes?: DocumentNote[]},
): Promise<void> {
  const {name: kind, view} = template
  const [first, ...following] = await Array.fromAsync(subjectIds, async (subjectId) => {
    await yieldToEventLoop()
    const drawn = await applyWording(
      deps.db,
      kind,
      subjectId,
      orNotFound(await template.draw(deps, deps.db, subjectId)),
    )
    const sheet = {view, model: drawn.model}
    await notePrintedDraft(ctx, deps, {kind, subjectId}, drawn, sheet)
    return sheet
  })
  await sendDocument(ctx, deps, view, orNotFound(first).model, {notes, following, page, isDraft: true})
}
