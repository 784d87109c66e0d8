// What officials ask of HR: certificates, and corrections of their files. Both tables say who asked, and who answered.
import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, whoHas} from '#core'
import {addDays} from '#thai'
import {fileSubject} from './official/official.ts'
import {newsDays} from './owner/correction-request.ts'

const requestKinds = {
  certificate: {subject: 'Certificate', answers: 'issue'},
  correctionRequest: {subject: 'CorrectionRequest', answers: 'answer'},
} as const

type RequestTable = keyof typeof requestKinds

const requests = (db: Reader, table: RequestTable, officials: SqlCondition) =>
  db.selectFrom(table).innerJoin('official', 'official.id', `${table}.officialId`).where(officials)

export const visibleRequestIds = (db: Reader, ability: Ability, table: RequestTable) =>
  requests(db, table, visible(ability, 'read', requestKinds[table].subject, 'official')).select(`${table}.id`)

const waitingIn = (table: RequestTable) =>
  cachedQuery((db: Reader, {officials}: {officials: SqlCondition}) =>
    requests(db, table, officials)
      .select([`${table}.id`, 'official.title', 'official.firstName', 'official.surname'])
      .where('state', '=', 'waiting')
      .orderBy(`${table}.id`),
  )

const waiting = {certificate: waitingIn('certificate'), correctionRequest: waitingIn('correctionRequest')}

/** The requests that wait for somebody who may answer them, the oldest first, each with the name of the official. */
export function waitingRequests(db: Reader, ability: Ability, table: RequestTable) {
  const {answers, subject} = requestKinds[table]
  return waiting[table](db, {officials: visible(ability, answers, subject, 'official')})
}

/** The event by which an official has seen all answers given until then. */
export const answersRead = (officialId: string) => ({
  type: 'personnel.official.answers-read',
  subject: fileSubject,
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
              .where((where) => where.and(answersRead(officialId)))
              .whereRef('event.at', '>=', 'answeredAt'),
          ),
        ),
      ),
  )

const unread = [unreadIn('correctionRequest'), unreadIn('certificate')]

const answered = (db: Reader, table: RequestTable, since: string) =>
  db.selectFrom(table).select('officialId').where('answeredAt', '>=', since)

const hasAnswers = whoHas((db, since) =>
  answered(db, 'correctionRequest', since).union(answered(db, 'certificate', since)),
)

/** The number of recent answers that an official has not seen. */
export async function countUnread(db: Reader, officialId: string, now: string): Promise<number> {
  // instants use the real time, even when the legal day is fixed
  const since = addDays(now.slice(0, 10), -newsDays)
  if (!(await hasAnswers(db, {officialId}, since))) return 0
  const counts = await Promise.all(unread.map((count) => count(db, {officialId, since})))
  return counts.reduce((sum, [row]) => sum + Number(row?.count ?? 0), 0)
}
