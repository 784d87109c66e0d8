import type {Deps} from '#core'
import {type Ctx, queryOf, show, wantsJson} from '#web'
import {type DocumentPage, type Note, sendDocument} from './show-document.ts'

/** Like `showDocument`, for a document outside the archive that is yet to be signed. It has a draft mark and a clean copy. */
export async function showDraft<Model extends DocumentPage>(
  ctx: Ctx,
  deps: Deps,
  view: string,
  model: Model,
  notes: Note[] = [],
) {
  if (queryOf(ctx).as !== 'word' && wantsJson(ctx)) return show(ctx, deps, view, model)
  await sendDocument(ctx, deps, view, model, {notes, isDraft: true})
}
