import {type Actor, cachedQuery, type Reader, type RecordedEvent} from '#core'
import {docketStepSubject, docketSubject} from '../docket/docket.ts'

const selectDocketOffers = (db: Reader) =>
  db
    .selectFrom('agendaOffer')
    .innerJoin('docketStep', 'docketStep.id', 'agendaOffer.subjectId')
    .where('agendaOffer.subject', '=', docketStepSubject)

const offersWithItems = (db: Reader) =>
  selectDocketOffers(db)
    .leftJoin('agendaItem', (on) =>
      on.on('agendaItem.sourceSubject', '=', docketStepSubject).onRef('agendaItem.sourceId', '=', 'docketStep.id'),
    )
    .select(['agendaOffer.id as offerId', 'agendaItem.id as itemId'])

const barredOffers = cachedQuery((db: Reader, {accountId, officialId}: Pick<Actor, 'accountId' | 'officialId'>) =>
  offersWithItems(db)
    .innerJoin('docketBar', 'docketBar.docketId', 'docketStep.docketId')
    .where('docketBar.liftedReason', 'is', null)
    .where((where) =>
      where.or([where('docketBar.accountId', '=', accountId), where('docketBar.officialId', '=', officialId)]),
    ),
)

/**
 * Lists the proposed and scheduled agenda items of the dockets from which the user is excluded. An API token is
 * excluded from every docket.
 */
export const listExcludedAgendaItems = (db: Reader, {accountId, officialId, token}: Actor) =>
  token ? offersWithItems(db).execute() : barredOffers(db, {accountId, officialId})

/**
 * Returns the IDs of the dockets that were referred to a committee and are affected by these events. A change to
 * committee seats, roles, accounts or family records affects every referred docket.
 */
export async function findAffectedDocketIds(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const of = (subject: string) => ['', ...events.flatMap((event) => (event.subject === subject ? event.subjectId : []))]
  const resolved = db.selectFrom('resolution').select('itemId').where('id', 'in', of('Resolution'))
  const sources = db
    .selectFrom('agendaItem')
    .select('sourceId')
    .where((where) =>
      where.or([
        where('id', 'in', of('AgendaItem')),
        where('id', 'in', resolved),
        where('meetingId', 'in', of('Meeting')),
      ]),
    )
  const isAll = events.some(({subject}) =>
    ['Committee', 'RoleGrant', 'Account', 'OfficialFamily', 'FormerFile'].includes(subject),
  )
  const rows = await selectDocketOffers(db)
    .innerJoin('docket', 'docket.id', 'docketStep.docketId')
    .where('docket.destroyedOn', 'is', null)
    .select('docketStep.docketId')
    .distinct()
    .$if(!isAll, (query) =>
      query.where((where) =>
        where.or([
          where('docketStep.docketId', 'in', of(docketSubject)),
          where('docketStep.id', 'in', of(docketStepSubject)),
          where('docketStep.id', 'in', sources),
        ]),
      ),
    )
    .orderBy('docketStep.docketId')
    .execute()
  return rows.map(({docketId}) => docketId)
}
