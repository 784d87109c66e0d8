import {sql} from 'kysely'
import {type Reader, type Writer, withEvents} from '#core'
import {invalidField} from '#lib'
import {responseFilesSubject} from '../../follow-up/finding/answer/answer.ts'
import {progressReportFilesSubject} from '../../follow-up/finding/follow-up/follow-up.ts'
import type {EngagementTable, EvidenceTable} from '../engagement/tables.ts'
import {documentRequestSubject} from '../request/document-request.ts'

export const evidence = withEvents('evidence', {
  subject: 'WorkingPaper',
  of: 'paperId',
  event: 'audit.working-paper',
  own: ['recordedAt', 'recordedByName'],
  as: {name: 'file'},
  // These ids are left out of the audit trail. The event identifies the file and its earlier version by name.
  unlogged: ['engagementId', 'fileId', 'replacesId', 'replacedById'],
})

export const setEvidenceReplacedBy = (db: Writer, id: string, replacedById: string | null) =>
  db.updateTable('evidence').set({replacedById}).where('id', '=', id).execute()

const selectEngagementEvidence = (db: Reader, engagementId: string) =>
  db
    .selectFrom('evidence')
    .innerJoin('workingPaper', 'workingPaper.id', 'evidence.paperId')
    .selectAll('evidence')
    .select(['workingPaper.reference', 'workingPaper.title'])
    .where('evidence.engagementId', '=', engagementId)
    .orderBy('workingPaper.referenceKey')
    .orderBy('evidence.id')

/** Lists an engagement's evidence that has this content, including earlier versions, each with its working paper. */
export const listEvidenceByHash = (db: Reader, engagementId: string, sha256: string) =>
  selectEngagementEvidence(db, engagementId).where('evidence.sha256', '=', sha256).execute()

/** Lists the current evidence of an engagement's other working papers, except content that this paper already has. */
export const listReusableEvidence = (db: Reader, {id, engagementId}: {id: string; engagementId: string}) =>
  selectEngagementEvidence(db, engagementId)
    .where('evidence.replacedById', 'is', null)
    .where(
      'evidence.sha256',
      'not in',
      db.selectFrom('evidence as own').select('own.sha256').where('own.paperId', '=', id),
    )
    .execute()

/** Attaches a file that several working papers share to another of them, if it is attached to the paper `fromId`. */
export const moveEvidenceFile = (db: Writer, fileId: string, fromId: string, toId: string) =>
  db.updateTable('file').set({subjectId: toId}).where('id', '=', fileId).where('subjectId', '=', fromId).execute()

/**
 * Asserts that none of these files from an audited agency is used as evidence, before they are deleted. Working papers
 * refer to the original file and keep no copy.
 * @throws Refusal invalid at `wrongScans`
 */
export async function assertFilesNotUsedAsEvidence(db: Reader, fileIds: readonly string[]): Promise<void> {
  const used = await db.selectFrom('evidence').select('id').where('fileId', 'in', fileIds).executeTakeFirst()
  if (used) throw invalidField('wrongScans', 'auditCorrection.problem.isEvidence')
}

/** A file that an agency sent to the audit unit. Working papers can use it as evidence without copying it. */
export type AgencySentFile = {
  id: string
  name: string
  sha256: string
  storedAt: string
  storedByName: string
  origin: NonNullable<EvidenceTable['origin']>
  /**
   * What the agency sent the file for: the name of the document that the auditors requested, or the title of the
   * finding that it responds to.
   */
  about: string
  engagementId: string | null
  engagementTitle: string | null
}

type EngagementScope = Pick<EngagementTable, 'id' | 'unitId' | 'agencyId'>

/**
 * Lists the files that the agency sent in this engagement and in the unit's other engagements, because a follow-up
 * audit relies on progress reported after an earlier audit. This engagement's files come first, then the newest.
 */
export async function listAgencySentFiles(
  db: Reader,
  of: EngagementScope,
  which: {ids: string[]} | {most: number},
): Promise<AgencySentFile[]> {
  const files = db
    .selectFrom('file')
    .select(['file.id', 'file.name', 'file.sha256', 'file.storedAt', 'file.storedByName'])
    .$if('ids' in which, (query) => query.where('file.id', 'in', 'ids' in which ? which.ids : []))
  const within = (table: string) => {
    const column = (name: string) => sql.ref(`${table}.${name}`)
    return sql<boolean>`${column('unitId')} = ${of.unitId}
      and (${column('engagementId')} = ${of.id} or ${column('agencyId')} = ${of.agencyId})`
  }
  const originIs = (origin: AgencySentFile['origin']) =>
    sql.lit(origin).$castTo<AgencySentFile['origin']>().as('origin')
  const answered = files
    .innerJoin('findingResponse', 'findingResponse.id', 'file.subjectId')
    .innerJoin('finding', 'finding.id', 'findingResponse.findingId')
    .select([originIs('answer'), 'finding.title as about', 'finding.engagementId'])
    .where('file.subject', '=', responseFilesSubject)
    .where('findingResponse.confirmedOn', 'is not', null)
    .where(within('finding'))
  const reported = files
    .innerJoin('followUp', 'followUp.id', 'file.subjectId')
    .innerJoin('finding', 'finding.id', 'followUp.findingId')
    .select([originIs('progress'), 'finding.title as about', 'finding.engagementId'])
    .where('file.subject', '=', progressReportFilesSubject)
    .where(within('finding'))
  const delivered = files
    .innerJoin('documentRequest', 'documentRequest.id', 'file.subjectId')
    .select([originIs('delivery'), 'documentRequest.what as about', 'documentRequest.engagementId'])
    .where('file.subject', '=', documentRequestSubject)
    .where(within('documentRequest'))
  return db
    .selectFrom(answered.unionAll(reported).unionAll(delivered).as('sent'))
    .leftJoin('engagement', 'engagement.id', 'sent.engagementId')
    .selectAll('sent')
    .select('engagement.title as engagementTitle')
    .$if('most' in which, (query) =>
      query
        .where('sent.sha256', 'not in', db.selectFrom('evidence').select('sha256').where('engagementId', '=', of.id))
        .limit(sql.lit('most' in which ? which.most : 0)),
    )
    .orderBy(sql`case when ${sql.ref('sent.engagementId')} = ${of.id} then 0 else 1 end`)
    .orderBy('sent.id', 'desc')
    .execute()
}
