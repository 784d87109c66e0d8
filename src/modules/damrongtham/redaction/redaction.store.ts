// Reads and rewrites, for redaction, the texts about a matter that are stored in other tables.
import {asUntypedDatabase, type Reader, type TableName, type Writer} from '#core'
import {visitSubject} from '../field/visit.ts'
import {
  listLetterHeads,
  listLetterOwnerRecordIds,
  listLetterWordings,
  listSignedLetterOriginals,
} from '../letters/letters.store.ts'
import {referralEnclosureSubject, referralEntrySubject} from '../link/link.ts'
import {matterNoteSubject} from '../matter/matter.ts'

/**
 * A table that stores text about a matter. `by` is the column with the matter's ID or, if `through` is set, a
 * referral's ID. `files` is the subject under which a row's files are stored. `state` limits redaction to rows in that
 * state.
 */
type TextSource = {table: TableName; by: string; through?: true; columns: string[]; files?: string; state?: string}

const textSources: TextSource[] = [
  {table: 'matterNote', by: 'matterId', columns: ['words'], files: matterNoteSubject},
  {table: 'link', by: 'matterId', columns: ['title', 'what', 'spot', 'enclosures'], files: referralEnclosureSubject},
  {table: 'linkEntry', by: 'linkId', through: true, columns: ['words'], files: referralEntrySubject},
  {table: 'siteVisit', by: 'matterId', columns: ['place', 'visitors', 'found'], files: visitSubject},
  {
    table: 'consumerDispute',
    by: 'id',
    columns: ['damage', 'wish', 'evidence', 'evidenceWanted', 'terms', 'opinion', 'decision'],
  },
  {table: 'mediation', by: 'disputeId', columns: ['present', 'offer']},
  {table: 'agendaOffer', by: 'subjectId', columns: ['background', 'proposal', 'note']},
  // Redact only the agenda items that have not been discussed yet. Once discussed, an item is part of the committee's
  // own record.
  {table: 'agendaItem', by: 'sourceId', columns: ['background', 'proposal'], state: 'waiting'},
]

export type MatterTextRow = {
  table: TableName
  id: string
  texts: [column: string, text: string][]
  files: string | undefined
}

export async function listMatterTextRows(db: Reader, matterId: string): Promise<MatterTextRow[]> {
  const links = db.selectFrom('link').select('id').where('matterId', '=', matterId)
  const found: MatterTextRow[] = []
  for (const {table, by, through, columns, files, state} of textSources) {
    const rows = await asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .selectAll()
      .where(by, 'in', through ? links : [matterId])
      .$if(state !== undefined, (query) => query.where('state', '=', state ?? ''))
      .execute()
    for (const row of rows) {
      const texts = columns.flatMap((column): MatterTextRow['texts'] =>
        row[column] ? [[column, String(row[column])]] : [],
      )
      found.push({table, id: String(row.id), texts, files})
    }
  }
  const subjectIds = await listLetterOwnerRecordIds(db, matterId)
  for (const {id, wording} of await listLetterWordings(db, subjectIds))
    found.push({table: 'documentWording', id, texts: [['wording', wording ?? '']], files: undefined})
  for (const {id, texts} of await listLetterHeads(db, subjectIds))
    found.push({table: 'documentDraft', id, texts, files: undefined})
  for (const {id, signerChanges} of await listSignedLetterOriginals(db, subjectIds))
    found.push({table: 'signature', id, texts: [['signerChanges', signerChanges ?? '']], files: undefined})
  return found
}

export const updateMatterTextRow = (db: Writer, {table, id}: MatterTextRow, texts: MatterTextRow['texts']) =>
  asUntypedDatabase(db)
    .updateTable(table as 'any')
    .set(Object.fromEntries(texts))
    .where('id', '=', id)
    .execute()
