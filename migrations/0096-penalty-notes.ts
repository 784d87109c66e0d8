import type {AnyDatabase} from './columns.ts'

const monthName = new Intl.DateTimeFormat('th-TH', {month: 'long', timeZone: 'UTC'})
const baht = (satang: number) => (satang / 100).toLocaleString('en-US')

function monthAfter(day: string, count: number): string {
  const date = new Date(Date.UTC(Number(day.slice(0, 4)), Number(day.slice(5, 7)) - 1 + count))
  return `${monthName.format(date)} ${date.getUTCFullYear() + 543}`
}

function payWords({aMonth, months}: {aMonth: number; months: number}, day: string): string {
  const period = `ตั้งแต่เดือน${monthAfter(day, 0)} ถึงเดือน${monthAfter(day, months - 1)}`
  return `เดือนละ ${baht(aMonth)} บาท ${period} รวม ${baht(aMonth * months)} บาท`
}

/**
 * The note of a cut gets its baht and months. A note that was changed by hand says again what its order wrote, because
 * nobody can change it back from now on; the changed row stays as an earlier version.
 */
export async function up(db: AnyDatabase) {
  const notes = await db
    .selectFrom('official_entry as note')
    .innerJoin('personnel_order_line as line', 'line.id', 'note.entry_id')
    .innerJoin('official_entry as first', 'first.entry_id', 'note.entry_id')
    .select(['note.id', 'note.version', 'note.entry_id as entry', 'note.official_id as official'])
    .select(['first.details', 'first.valid_from as day', 'line.details as ordered', 'line.back_id as spare'])
    .where('note.kind', '=', 'penalty')
    .where('note.superseded_at', 'is', null)
    .where('first.version', '=', 1)
    .execute()
  const now = new Date().toISOString()
  for (const note of notes) {
    const {cut} = JSON.parse(note.ordered ?? '{}')
    const details = JSON.stringify({...JSON.parse(note.details), penaltyPay: cut ? payWords(cut, note.day) : null})
    const changes = note.version === 1 ? {details} : {superseded_at: now, superseded_by_name: 'Mukda'}
    await db.updateTable('official_entry').set(changes).where('id', '=', note.id).execute()
    if (note.version === 1) continue
    await db
      .insertInto('official_entry')
      .values({
        id: note.spare,
        entry_id: note.entry,
        official_id: note.official,
        kind: 'penalty',
        valid_from: note.day,
        details,
        deed: 'corrected',
        reason: 'คืนข้อความตามคำสั่งลงโทษ',
        recorded_at: now,
        recorded_by_name: 'Mukda',
        removed: 0,
        version: note.version + 1,
      })
      .execute()
  }
}
