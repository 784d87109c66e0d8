import {sql} from 'kysely'
import {type Ability, cachedQuery, insertMany, type Reader, type SqlCondition, visible, type Writer} from '#core'
import type {Day} from '#thai'
import type {AppraisalReminderTable} from '../tables.ts'

export const insertAppraisalReminders = (db: Writer, rows: AppraisalReminderTable[]) =>
  insertMany(db, 'appraisalReminder', rows)

/** The day of the last reminder for each step of a round. */
export async function loadLastReminderDates(db: Reader, roundId: string): Promise<Map<string, Day>> {
  const rows = await db
    .selectFrom('appraisalReminder')
    .select(({fn}) => ['step', fn.max('sentOn').as('sentOn')])
    .where('roundId', '=', roundId)
    .groupBy('step')
    .execute()
  return new Map(rows.map(({step, sentOn}) => [step, sentOn]))
}

const anyReminder = cachedQuery((db: Reader, {day}: {day: Day}) =>
  db.selectFrom('appraisalReminder').select(sql.lit(1).as('found')).where('sentOn', '>=', day).limit(sql.lit(1)),
)

/**
 * Returns true if any appraisal reminder was sent since a date. This quick check usually avoids the slower per-user
 * queries.
 */
export const hasAppraisalReminderSince = async (db: Reader, day: Day): Promise<boolean> =>
  (await anyReminder(db, {day})).length > 0

const wasReminded = (of: string, step: string) => sql<boolean>`exists (select 1 from appraisal_reminder
  where appraisal_reminder.round_id = ${sql.ref(`${of}.roundId`)} and appraisal_reminder.unit_id = ${sql.ref('appraisal.unitId')}
  and appraisal_reminder.step = ${step})`

const countShares = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('appraisalShare')
    .innerJoin('appraisal', 'appraisal.id', 'appraisalShare.appraisalId')
    .select(({fn}) => fn.countAll().as('count'))
    .where(rows)
    .where((where) =>
      where.or([
        where.and([where('appraisalShare.state', '=', 'agreeing'), wasReminded('appraisal', 'agree')]),
        where.and([where('appraisalShare.state', '=', 'under-way'), wasReminded('appraisal', 'score')]),
      ]),
    ),
)

/**
 * Counts the appraisal segments (the parts of an appraisal that each assessor scores) about which the user has been
 * reminded. The reminder is either to finalise the indicators or to enter scores.
 */
export async function countRemindedAppraisalSegments(db: Reader, ability: Ability): Promise<number> {
  const [row] = await countShares(db, {rows: visible(ability, 'assess', 'AppraisalShare', 'appraisalShare')})
  return Number(row?.count ?? 0)
}

const countForms = cachedQuery((db: Reader, {rows, step}: {rows: SqlCondition; step: string}) =>
  db
    .selectFrom('appraisal')
    .select(({fn}) => fn.countAll().as('count'))
    .where(rows)
    .where(wasReminded('appraisal', step)),
)

/** Counts the appraisals that the user has been reminded to review or acknowledge. */
export async function countRemindedAppraisals(
  db: Reader,
  ability: Ability,
  action: 'review' | 'acknowledge',
): Promise<number> {
  const [row] = await countForms(db, {rows: visible(ability, action, 'Appraisal', 'appraisal'), step: action})
  return Number(row?.count ?? 0)
}
