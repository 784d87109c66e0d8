import type {AnyDatabase} from './columns.ts'

const places = [
  'เมืองมุกดาหาร: มุกดาหาร ศรีบุญเรือง บ้านโคก บางทรายใหญ่ โพนทราย ผึ่งแดด นาโสก นาสีนวน คำป่าหลาย คำอาฮวน ดงเย็น ดงมอน กุดแข้',
  'นิคมคำสร้อย: นิคมคำสร้อย นากอก หนองแวง กกแดง นาอุดม โชคชัย ร่มเกล้า',
  'ดอนตาล: ดอนตาล โพธิ์ไทร ป่าไร่ เหล่าหมี บ้านบาก นาสะเม็ง บ้านแก้ง',
  'ดงหลวง: ดงหลวง หนองบัว กกตูม หนองแคน ชะโนดน้อย พังแดง',
  'คำชะอี: บ้านซ่ง คำชะอี หนองเอี่ยน บ้านค้อ บ้านเหล่า โพนงาม เหล่าสร้างถ่อ คำบก น้ำเที่ยง',
  'หว้านใหญ่: หว้านใหญ่ ป่งขาม บางทรายน้อย ชะโนด ดงหมู',
  'หนองสูง: หนองสูง โนนยาง ภูวง บ้านเป้า หนองสูงใต้ หนองสูงเหนือ',
]

const formerDefaults = [
  {id: '01MAMB00000000000000001110', setting_key: 'centre.letterPrefix', value: JSON.stringify('มห 0017.1')},
  {id: '01MAMB00000000000000001111', setting_key: 'centre.places', value: JSON.stringify(places)},
]

/**
 * Mukdahan's letter prefix and districts are no defaults any more, so an installation that has worked with them stores
 * them. As version 0 they yield to whatever the office has set, on the days for which it has.
 */
export async function up(db: AnyDatabase) {
  if (!(await db.selectFrom('unit').select('id').limit(1).executeTakeFirst())) return
  const stored = {
    from_day: '2000-01-01',
    version: 0,
    set_by_name: 'Mukda',
    set_at: new Date().toISOString(),
    reason: 'ค่าเริ่มต้นของรุ่นก่อน (default of earlier versions)',
  }
  // an interrupted migration runs again
  const ids = formerDefaults.map(({id}) => id)
  if (await db.selectFrom('setting').select('id').where('id', 'in', ids).executeTakeFirst()) return
  await db
    .insertInto('setting')
    .values(formerDefaults.map((row) => ({...row, ...stored})))
    .execute()
}
