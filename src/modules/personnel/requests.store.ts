// What officials ask of HR: certificates, and corrections of their files. Both tables say who asked, and who answered.
import {type Ability, type Action, type Reader, visible} from '#core'
import {addDays} from '#thai'
import {fileSubject} from './official/official.ts'
import {newsDays} from './owner/correction-request.ts'

const requestKinds = {
  certificate: {subject: 'Certificate', answers: 'issue'},
  correctionRequest: {subject: 'CorrectionRequest', answers: 'answer'},
} as const

type RequestTable = keyof typeof requestKinds

/** The ids of those on which the reader may act so. */
const idsFor = (
  db: Reader,
  ability: Ability,
  table: RequestTable,
  action: Action<'Certificate' | 'CorrectionRequest'>,
) =>
  db
    .selectFrom(table)
    .innerJoin('official', 'official.id', `${table}.officialId`)
    .select(`${table}.id`)
    .where(visible(ability, action, requestKinds[table].subject, 'official'))

export const visibleRequestIds = (db: Reader, ability: Ability, table: RequestTable) =>
  idsFor(db, ability, table, 'read')

/** The number waiting for somebody who may answer them. */
export async function countWaiting(db: Reader, ability: Ability, table: RequestTable): Promise<number> {
  const {count} = await idsFor(db, ability, table, requestKinds[table].answers)
    .clearSelect()
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('state', '=', 'waiting')
    .executeTakeFirstOrThrow()
  return Number(count)
}

/** The event by which an official has seen all answers given until then. */
export const answersRead = (officialId: string) => ({
  type: 'personnel.official.answers-read',
  subject: fileSubject,
  subjectId: officialId,
})

/** The number of recent answers that an official has not seen. */
export async function countUnread(db: Reader, officialId: string, now: string): Promise<number> {
  // instants use the real time, even when the legal day is fixed
  const since = addDays(now.slice(0, 10), -newsDays)
  const [corrections, certificates] = await Promise.all([
    countAnswered(db, 'correctionRequest', officialId, since),
    countAnswered(db, 'certificate', officialId, since),
  ])
  return corrections + certificates
}

async function countAnswered(db: Reader, table: RequestTable, officialId: string, since: string): Promise<number> {
  const {count} = await db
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
    )
    .executeTakeFirstOrThrow()
  return Number(count)
}
