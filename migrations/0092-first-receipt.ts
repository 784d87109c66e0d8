import {type AnyDatabase, addColumn, day} from './columns.ts'

/** A complaint that passes between the centre and the HR group takes along when it came, and when its sender was told. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'matter', 'first_received_on', day({nullable: true}))
  await addColumn(db, 'matter', 'first_told_on', day({nullable: true}))
  const centreDays = await fillTakenOver(db)
  const cameFromDockets = await db
    .selectFrom('handover')
    .innerJoin('docket', 'docket.id', 'handover.docket_id')
    .select(['handover.matter_id as matter', 'docket.id as docket', 'docket.received_on as received'])
    .select((select) =>
      select
        .selectFrom('docket_step')
        .select(({fn}) => fn.min('on_day').as('day'))
        .whereRef('docket_step.docket_id', '=', 'docket.id')
        .where('docket_step.kind', '=', 'told')
        .where('docket_step.state', '=', 'done')
        .as('told'),
    )
    .where('handover.handed_on', 'is', null)
    .execute()
  for (const {matter, docket, received, told} of cameFromDockets)
    await db
      .updateTable('matter')
      .set({first_received_on: centreDays.get(docket) ?? received, first_told_on: told})
      .where('id', '=', matter)
      .execute()
}

type Shown = {label: string; value: {values?: {day?: string}}}

/** The record of a hand-over had the centre's day only among its words for people. @returns these days by docket */
async function fillTakenOver(db: AnyDatabase): Promise<Map<string, string>> {
  const steps = await db
    .selectFrom('docket_step')
    .select(['id', 'docket_id as docket', 'said'])
    .select((select) =>
      select
        .selectFrom('handover')
        .select(({fn}) => fn.min('told_on').as('day'))
        .whereRef('handover.docket_id', '=', 'docket_step.docket_id')
        .as('told'),
    )
    .where('kind', '=', 'taken-over')
    .execute()
  const days = new Map<string, string>()
  for (const step of steps) {
    const shown: Shown[] = JSON.parse(step.said)
    const centreOn = shown.find(({label}) => label === 'intake.field.centreOn')?.value.values?.day
    if (!centreOn) continue
    days.set(step.docket, centreOn)
    const details = JSON.stringify({centreOn, toldOn: step.told})
    await db.updateTable('docket_step').set({details}).where('id', '=', step.id).execute()
  }
  return days
}
