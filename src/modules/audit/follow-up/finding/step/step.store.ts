import {sql} from 'kysely'
import {cached, type Reader} from '#core'
import {openFindingStates} from '../follow-up/follow-up.ts'
import {externalReplyOwedSql} from '../others/others.ts'

const selectFindings = (db: Reader) =>
  db
    .selectFrom('finding')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .leftJoin('findingResponse as waiting', (join) =>
      join.onRef('waiting.findingId', '=', 'finding.id').on('waiting.confirmedOn', 'is', null),
    )
    .select(['finding.id', 'finding.unitId', 'finding.agencyId', 'finding.engagementId', 'finding.title'])
    .select(['finding.state', 'finding.source', 'finding.sourceLetter', 'finding.issuedOn', 'finding.dueOn'])
    .select(['finding.replyDueOn', 'finding.seriousNotedOn', 'finding.seriousReportedOn', 'finding.letterId'])
    .select(['finding.doneAwaitsHeadOn', 'finding.doneReportedOn', 'finding.verifiedOn', 'finding.extensionAskedOn'])
    .select(['engagement.state as engagementState', 'waiting.id as waitingId', 'waiting.returnedOn'])
    .select(({fn}) => fn.coalesce('finding.answerDueOn', 'engagement.responseDueOn').as('responseDueOn'))
    .select(({selectFrom}) =>
      selectFrom('followUp')
        .select(({fn}) => fn.max('followUp.onDay').as('day'))
        .whereRef('followUp.findingId', '=', 'finding.id')
        .where('followUp.kind', '=', 'followed-up')
        .where(({not, exists, selectFrom}) =>
          not(
            exists(
              selectFrom('followUp as later')
                .select('later.id')
                .whereRef('later.findingId', '=', 'finding.id')
                .whereRef('later.withdrawsId', '=', 'followUp.id'),
            ),
          ),
        )
        .as('followedUpOn'),
    )

/**
 * Lists the findings of the whole office on which something remains to be done: those in follow-up, those with a reply
 * owed, and serious findings that the governor has not been told of. Does not check permissions.
 */
export const listUnfinishedFindings = cached(async (db: Reader) => {
  // Every finding belongs to a unit. Saying so lets the database use the indexes that begin with the unit.
  const units = db.selectFrom('unit').select('unit.id')
  const found = await Promise.all([
    selectFindings(db).where('finding.unitId', 'in', units).where('finding.state', 'in', openFindingStates).execute(),
    selectFindings(db).where('finding.unitId', 'in', units).where(sql.raw<boolean>(externalReplyOwedSql)).execute(),
    selectFindings(db)
      .where('finding.seriousReportedOn', 'is', null)
      .where('finding.seriousNotedOn', 'is not', null)
      .where('finding.state', '<>', 'withdrawn')
      .execute(),
  ])
  return [...new Map(found.flat().map((row) => [row.id, row])).values()].sort((a, b) => (a.id < b.id ? -1 : 1))
})

export type UnfinishedFinding = Awaited<ReturnType<typeof listUnfinishedFindings>>[number]
