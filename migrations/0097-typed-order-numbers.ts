import type {AnyDatabase} from './columns.ts'

/** The register of orders learns the numbers that were typed on the orders of dockets, so that it gives none again. */
export async function up(db: AnyDatabase) {
  const steps = await db
    .selectFrom('docket_step as step')
    .innerJoin('docket', 'docket.id', 'step.docket_id')
    .innerJoin('unit', 'unit.id', 'docket.unit_id')
    .select(['step.id', 'step.letter', 'step.paper', 'step.details', 'step.on_day as day', 'step.recorded_at as at'])
    .select(['unit.id as unit', 'unit.name as issuer'])
    .where('step.state', 'in', ['done', 'proposed'])
    .where('step.letter', 'is not', null)
    .where('step.paper', 'is not', null)
    .orderBy('step.id')
    .execute()
  for (const step of steps) {
    const typed = String(step.letter).replace(/[๐-๙]/g, (digit) => String(digit.charCodeAt(0) - 0x0e50))
    const [, number, typedYear] =
      /^(?:คำสั่ง(?:จังหวัด[ก-๎]*)?\s*)?(?:เลข)?(?:ที่)?\s*0*(\d{1,6})\s*(?:\/\s*(?:25)?(\d{2}))?$/.exec(typed) ?? []
    // an order with an effect on the file took its number from the register
    if (!number || JSON.parse(step.paper).form !== 'order' || JSON.parse(step.details).effect) continue
    const year = typedYear ? 2500 + Number(typedYear) : Number(step.day.slice(0, 4)) + 543
    const place = {unit_id: step.unit, issuer: step.issuer, year, number}
    const known = db
      .selectFrom('register_outside')
      .select('id')
      .where((where) => where.and(place))
    if (await known.executeTakeFirst()) continue
    const holder = {subject: 'DocketStep', subject_id: step.id, label: 'คำสั่ง (ลับ)', taken_on: step.day}
    await db
      .insertInto('register_outside')
      .values({id: step.id, ...place, ...holder, recorded_at: step.at, recorded_by_name: ''})
      .execute()
  }
}
