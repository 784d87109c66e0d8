import type {Deps} from '#core'
import {hashRequestContent, parseDecisionContent} from '#services/approvals'
import type {DocumentBody} from '#services/documents'

/** Rewrites the only approval request as the first release stored it, without facts or names, optionally with another text. */
export async function storeAsEarlierRelease({db}: Deps, text?: DocumentBody): Promise<void> {
  const request = await db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
  const document = text ?? parseDecisionContent(request)
  const contentHash = hashRequestContent({...request, document})
  await db
    .updateTable('decision')
    .set({content: JSON.stringify(document), contentHash, facts: null, names: '{}'})
    .execute()
}
