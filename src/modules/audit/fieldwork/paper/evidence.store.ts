import {type Reader, type Writer, withEvents} from '#core'
import {invalidField} from '#lib'

export const evidence = withEvents('evidence', {
  subject: 'WorkingPaper',
  of: 'paperId',
  event: 'audit.working-paper',
  own: ['recordedAt', 'recordedByName'],
  as: {name: 'file'},
  // where it stands; the file and the earlier edition, which are told by name
  unlogged: ['engagementId', 'fileId', 'replacesId', 'replacedById'],
})

export const setReplacedBy = (db: Writer, id: string, replacedById: string | null) =>
  db.updateTable('evidence').set({replacedById}).where('id', '=', id).execute()

/** Where the engagement already holds a file with the same content. */
export const sameContent = (db: Reader, engagementId: string, sha256: string) =>
  db
    .selectFrom('evidence')
    .innerJoin('workingPaper', 'workingPaper.id', 'evidence.paperId')
    .select(['evidence.name', 'evidence.edition', 'workingPaper.reference', 'workingPaper.title'])
    .where('evidence.engagementId', '=', engagementId)
    .where('evidence.sha256', '=', sha256)
    .executeTakeFirst()

/** A working paper refers to an agency's file without copying it. @throws Refusal invalid at `wrongScans` */
export async function assertNotEvidence(db: Reader, fileIds: readonly string[]): Promise<void> {
  const used = await db.selectFrom('evidence').select('id').where('fileId', 'in', fileIds).executeTakeFirst()
  if (used) throw invalidField('wrongScans', 'auditCorrection.problem.isEvidence')
}
