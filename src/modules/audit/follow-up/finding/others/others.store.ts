import {sql} from 'kysely'
import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, withEvents} from '#core'
import type {Day} from '#thai'
import type {ExternalAuditorReplyTable, FindingTable} from '../tables.ts'
import {externalReplyOwedSql} from './others.ts'

export const externalAuditorReplies = withEvents('sourceReply', {
  subject: 'Finding',
  of: 'findingId',
  event: 'audit.finding',
  own: ['recordedAt', 'recordedByName'],
  as: {letter: 'replyLetter', sentOn: 'replySentOn'},
  known: ['letter'],
  // Left out of the event: `words` and `withdrawnReason` are logged as its reason, and `wasDueOn` is the finding's
  // previous reply due date.
  unlogged: ['words', 'withdrawnReason', 'wasDueOn'],
})

/**
 * Lists the replies sent to the bodies that reported these findings, in recording order, including withdrawn replies.
 */
export const listRepliesToExternalAuditor = async (
  db: Reader,
  findingIds: readonly string[],
): Promise<ExternalAuditorReplyTable[]> =>
  findingIds.length === 0
    ? []
    : db.selectFrom('sourceReply').selectAll().where('findingId', 'in', findingIds).orderBy('id').execute()

/** Builds a subquery for the IDs of replies whose findings the user may inspect. */
export const selectVisibleExternalReplyIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('sourceReply')
    .innerJoin('finding', 'finding.id', 'sourceReply.findingId')
    .select('sourceReply.id')
    .where(visible(ability, 'inspect', 'Finding', 'finding'))

/** Lists the other findings that were reported in the same letter as this finding. */
export const listFindingsOfSameLetter = (db: Reader, row: FindingTable) =>
  db
    .selectFrom('finding')
    .select(['id', 'title', 'source', 'state', 'replyDueOn'])
    .where('engagementId', 'is', null)
    .where('unitId', '=', row.unitId)
    .where('source', '=', row.source)
    .where('sourceLetter', '=', row.sourceLetter)
    .where('issuedOn', '=', row.issuedOn)
    .where('id', '<>', row.id)
    .orderBy('id')
    .execute()

const replyCounts = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  db
    .selectFrom('finding')
    .where(rows)
    .where(sql.raw<boolean>(externalReplyOwedSql))
    .select(({fn}) => [fn.countAll().as('owed'), sql<number>`sum(reply_due_on < ${today})`.as('late')]),
)

export async function countExternalRepliesDue(
  db: Reader,
  ability: Ability,
  today: Day,
): Promise<{all: number; late: number}> {
  const [counts] = await replyCounts(db, {rows: visible(ability, 'inspect', 'Finding', 'finding'), today})
  return {all: Number(counts?.owed), late: Number(counts?.late)}
}

const subjectColumns = ['id', 'name', 'kind', 'agencyId', 'fiscalYear'] as const

const selectVisibleAreas = (db: Reader, ability: Ability) =>
  db
    .selectFrom('auditable')
    .select(subjectColumns)
    .where(visible(ability, 'read', 'Auditable', 'auditable'))

export const findVisibleAuditableArea = async (db: Reader, ability: Ability, id: string | null) =>
  id === null ? undefined : selectVisibleAreas(db, ability).where('id', '=', id).executeTakeFirst()

/**
 * Lists the auditable areas from a fiscal year onwards. An area that occurs in several years is returned once, in its
 * latest version.
 */
export async function listAuditableAreasSince(db: Reader, ability: Ability, fiscalYear: number) {
  const rows = await selectVisibleAreas(db, ability)
    .where('fiscalYear', '>=', fiscalYear)
    .orderBy('sortKey')
    .orderBy('fiscalYear')
    .execute()
  return [...new Map(rows.map((row) => [`${row.agencyId} ${row.kind} ${row.name}`, row])).values()]
}

/** Lists the audit unit's own findings that were imported without an engagement, each with its last follow-up. */
export const listImportedFindings = (db: Reader, unitId: string) =>
  db
    .selectFrom('finding')
    .selectAll()
    .select(({selectFrom}) => [
      'lastFollowedUpOn as followedOn',
      selectFrom('followUp')
        .select('words')
        .whereRef('findingId', '=', 'finding.id')
        .where('kind', '=', 'followed-up')
        .orderBy('followUp.id', 'desc')
        .limit(1)
        .as('words'),
    ])
    .where('unitId', '=', unitId)
    .where('engagementId', 'is', null)
    .where('source', '=', 'own')
    .where('state', '<>', 'withdrawn')
    .execute()

/** The unit's issued findings that came from an engagement or from another auditing body. */
export const listNonImportedFindings = (db: Reader, unitId: string) =>
  db
    .selectFrom('finding')
    .select(['agencyId', 'sourceLetter', 'title', 'recommendation'])
    .where('unitId', '=', unitId)
    .where((eb) => eb.or([eb('engagementId', 'is not', null), eb('source', '<>', 'own')]))
    .where('issuedOn', 'is not', null)
    .where('state', '<>', 'withdrawn')
    .execute()
