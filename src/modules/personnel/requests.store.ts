// What officials ask of HR: certificates, and corrections of their files. Both tables say who asked, and who answered.
import {type Ability, cachedQuery, createRowPrecheck, type Reader, type SqlCondition, visible} from '#core'
import {addDays} from '#thai'
import {officialFileViewSubject} from './official/official.ts'
import {daysToShowCorrectionAnswerAsNew} from './owner/correction-request.ts'

const requestKinds = {
  certificate: {subject: 'Certificate', answers: 'issue'},
  correctionRequest: {subject: 'CorrectionRequest', answers: 'answer'},
} as const

type RequestTable = keyof typeof requestKinds

const requests = (db: Reader, table: RequestTable, officials: SqlCondition) =>
  db.selectFrom(table).innerJoin('official', 'official.id', `${table}.officialId`).where(officials)

export const visibleHrRequestIds = (db: Reader, ability: Ability, table: RequestTable) =>
  requests(db, table, visible(ability, 'read', requestKinds[table].subject, 'official')).select(`${table}.id`)

const waitingIn = (db: Reader, table: RequestTable, officials: SqlCondition) =>
  requests(db, table, officials)
    .select([`${table}.id`, 'official.title', 'official.firstName', 'official.surname'])
    .where('state', '=', 'waiting')
    .orderBy(`${table}.id`)

const corrections = cachedQuery((db: Reader, {officials}: {officials: SqlCondition}) =>
  waitingIn(db, 'correctionRequest', officials),
)

const certificates = cachedQuery((db: Reader, {officials}: {officials: SqlCondition}) =>
  waitingIn(db, 'certificate', officials).select([
    'certificate.purpose',
    'certificate.withSalary',
    'certificate.askedAt',
  ]),
)

const answerableBy = (ability: Ability, table: RequestTable) => ({
  officials: visible(ability, requestKinds[table].answers, requestKinds[table].subject, 'official'),
})

/** The correction requests that wait for somebody who may answer them, the oldest first, with the official's name. */
export const listPendingCorrectionRequests = (db: Reader, ability: Ability) =>
  corrections(db, answerableBy(ability, 'correctionRequest'))

/** The certificate requests that wait for somebody who may issue them, the oldest first, with the official's name. */
export const listPendingCertificateRequests = (db: Reader, ability: Ability) =>
  certificates(db, answerableBy(ability, 'certificate'))

/**
 * Builds the audit event which records that an official has read HR's answers to their requests. Every answer given
 * before this event counts as read.
 */
export const buildHrRepliesMarkedReadEvent = (officialId: string) => ({
  type: 'personnel.official.answers-read',
  subject: officialFileViewSubject,
  subjectId: officialId,
})

const unreadIn = (table: RequestTable) =>
  cachedQuery((db: Reader, {officialId, since}: {officialId: string; since: string}) =>
    db
      .selectFrom(table)
      .select(({fn}) => fn.countAll<number>().as('count'))
      .where('officialId', '=', officialId)
      .where('answeredAt', '>=', since)
      .where(({not, exists, selectFrom}) =>
        not(
          exists(
            selectFrom('event')
              .select('event.id')
              .where((where) => where.and(buildHrRepliesMarkedReadEvent(officialId)))
              .whereRef('event.at', '>=', 'answeredAt'),
          ),
        ),
      ),
  )

const unread = [unreadIn('correctionRequest'), unreadIn('certificate')]

const answered = (db: Reader, table: RequestTable, since: string) =>
  db.selectFrom(table).select('officialId').where('answeredAt', '>=', since)

const hasAnswers = createRowPrecheck((db, since) =>
  answered(db, 'correctionRequest', since).union(answered(db, 'certificate', since)),
)

/**
 * Counts HR's recent answers to an official's correction and certificate requests that the official has not yet seen.
 */
export async function countUnreadHrRequestReplies(db: Reader, officialId: string, now: string): Promise<number> {
  // Count back from the real time, because timestamps ignore an overridden 'today'.
  const since = addDays(now.slice(0, 10), -daysToShowCorrectionAnswerAsNew)
  if (!(await hasAnswers(db, {officialId}, since))) return 0
  const counts = await Promise.all(unread.map((count) => count(db, {officialId, since})))
  return counts.reduce((sum, [row]) => sum + Number(row?.count ?? 0), 0)
}
