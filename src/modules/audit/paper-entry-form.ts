import type {Reader} from '#core'
import {listPaperEntries, signaturePath} from '#services/signatures'

/**
 * Returns the path of the form that corrects or withdraws an action, such as an approval, that was signed on paper and
 * entered later. Returns null if the record has no such entry for the action named by `act`.
 */
export async function findPaperEntryFormPath(
  db: Reader,
  record: {subject: string; id: string},
  act: string,
  form: 'correction' | 'withdrawal' = 'correction',
): Promise<string | null> {
  const entry = (await listPaperEntries(db, record)).find((each) => each.act === act)
  return entry ? `${signaturePath(entry.id)}/${form}` : null
}
