import {sql} from 'kysely'
import type {Actor} from '../platform/access/actor.ts'
import type {Reader} from '../platform/db/database.ts'
import {desks} from './docket/docket.ts'

/** In one query, as every ability asks it. */
export async function tiesOf(db: Reader, {accountId, officialId, grants}: Actor) {
  const own = db.selectFrom('docketDuty').where('accountId', '=', accountId).where('endedOn', 'is', null)
  const held = desks.filter((desk) => grants.some(({role}) => role === desk))
  const tie = (name: string) => sql.lit(name).as('tie')
  const papers = db.selectFrom('docketStep').where('docketStep.decisionId', 'is not', null)
  const id = sql<string>`docket_step.decision_id`.as('id')
  const kept = papers
    .innerJoin('docket', 'docket.id', 'docketStep.docketId')
    .where('docketStep.state', '=', 'proposed')
    .where((where) =>
      where.or([
        ...held.map((desk) => where('docket.desk', '=', desk)),
        where('docket.id', 'in', own.select('docketId').where('duty', '=', 'officer')),
      ]),
    )
    .select([tie('kept'), id])
  // by the papers themselves: one that is being proposed is not yet known to its step
  const barred = db
    .selectFrom('docketBar')
    .innerJoin('docketStep', 'docketStep.docketId', 'docketBar.docketId')
    .innerJoin('decision', (on) =>
      on.on('decision.subject', '=', 'DocketStep').onRef('decision.subjectId', '=', 'docketStep.id'),
    )
    .where('docketBar.liftedReason', 'is', null)
    .where((where) =>
      where.or([where('docketBar.accountId', '=', accountId), where('docketBar.officialId', '=', officialId)]),
    )
    .select([tie('barred'), 'decision.id'])
  const rows = await kept
    .union(barred)
    .union(own.select([tie('duties'), sql<string>`duty`.as('id')]))
    .execute()
  const of = (name: string) => rows.flatMap((row) => (row.tie === name ? [row.id] : []))
  return {duties: of('duties'), kept: of('kept'), barred: of('barred')}
}
