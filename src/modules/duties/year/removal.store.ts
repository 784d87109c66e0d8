// What hangs on a year that was opened by mistake.
import type {Reader, Writer} from '#core'

const work = ['dutyEvidence', 'disclosure', 'disclosureScore', 'ethicsActivity'] as const
/** Opening a year can fill these by itself, from its list or from the year before. */
const drafts = ['pmqaAnswer', 'pmqaAssessment', 'ethicsYear', 'dutyItem'] as const

export async function hasWork(db: Reader, dutyId: string): Promise<boolean> {
  for (const table of work)
    if (await db.selectFrom(table).select('id').where('dutyId', '=', dutyId).executeTakeFirst()) return true
  return Boolean(await db.selectFrom('issuedPaper').select('id').where('subjectId', '=', dutyId).executeTakeFirst())
}

export async function deleteDrafts(db: Writer, dutyId: string): Promise<void> {
  for (const table of drafts) await db.deleteFrom(table).where('dutyId', '=', dutyId).execute()
}
