import {consoleActor, type Deps, transact} from '#core'
import {fixedDateClock} from '#lib'
import {changeSetting} from '#services/settings'
import {addYears} from '#thai'
import {buildDemoCaller} from './acting.ts'
import {settingsText as text} from './texts/index.ts'

export const exampleDistricts = [
  'เมืองมุกดาหาร: มุกดาหาร ศรีบุญเรือง บ้านโคก บางทรายใหญ่ โพนทราย ผึ่งแดด นาโสก นาสีนวน คำป่าหลาย คำอาฮวน ดงเย็น ดงมอน กุดแข้',
  'นิคมคำสร้อย: นิคมคำสร้อย นากอก หนองแวง กกแดง นาอุดม โชคชัย ร่มเกล้า',
  'ดอนตาล: ดอนตาล โพธิ์ไทร ป่าไร่ เหล่าหมี บ้านบาก นาสะเม็ง บ้านแก้ง',
  'ดงหลวง: ดงหลวง หนองบัว กกตูม หนองแคน ชะโนดน้อย พังแดง',
  'คำชะอี: บ้านซ่ง คำชะอี หนองเอี่ยน บ้านค้อ บ้านเหล่า โพนงาม เหล่าสร้างถ่อ คำบก น้ำเที่ยง',
  'หว้านใหญ่: หว้านใหญ่ ป่งขาม บางทรายน้อย ชะโนด ดงหมู',
  'หนองสูง: หนองสูง โนนยาง ภูวง บ้านเป้า หนองสูงใต้ หนองสูงเหนือ',
]

export const exampleSettings = [
  ['office.name', 'สำนักงานจังหวัดมุกดาหาร', text.reasons.name],
  ['office.address', 'ศาลากลางจังหวัดมุกดาหาร ถนนวิวิธสุรการ มห 49000', text.reasons.address],
  ['office.phone', '0 4200 0000', text.reasons.phone],
  ['centre.letterPrefix', 'มห 0017.1', text.reasons.letterPrefix],
  ['centre.places', exampleDistricts, text.reasons.places],
] as const

/** The settings of the example province: the office's name and address, its letters and its districts. */
export async function demo(deps: Deps): Promise<void> {
  const caller = await buildDemoCaller(deps, consoleActor('demo'))
  // The settings are backdated to before the example's oldest documents, which print them.
  const then = {...deps, clock: fixedDateClock(addYears(deps.clock.today(), -10))}
  await transact(then, caller, async (tx) => {
    for (const [key, value, reason] of exampleSettings)
      await changeSetting(tx, key, {value, reason, from: null, to: null, version: 0})
  })
}
