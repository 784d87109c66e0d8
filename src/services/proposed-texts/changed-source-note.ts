import type {Deps} from '#core'
import {type DocumentNote, signerNote} from '#services/documents'
import {type Ctx, translatorFor} from '#web'

type Reviewable<Row> = {findFormToReview(deps: Deps, row: Row): Promise<{location: string} | null>}

/**
 * Warns on a printed draft if the source of one of its edited texts has changed. The draft has no clean copy until the
 * difference is answered, because that copy could be signed on paper.
 */
export async function listChangedSourceNotes<Row>(
  ctx: Ctx,
  deps: Deps,
  texts: Reviewable<Row>,
  rows: readonly NoInfer<Row>[],
): Promise<DocumentNote[]> {
  for (const row of rows) {
    const form = await texts.findFormToReview(deps, row)
    if (form)
      return [
        {
          ...signerNote(translatorFor(ctx), {key: 'proposedText.notForSigning'}, form.location),
          withholdsCleanCopy: true,
        },
      ]
  }
  return []
}
