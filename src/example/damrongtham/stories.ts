// What the people of the example province bring to the centre. All of it is invented.
import type {MatterNature} from '#modules/damrongtham/matter/matter.ts'
import {deskText, casesText as text} from './texts/index.ts'

/**
 * An example petition. `agency` is the responsible agency's abbreviation, or `อำเภอ` for the local district office.
 * `what` is the petitioner's statement, and `end` is the outcome.
 */
export type DemoPetition = {
  topic: string
  nature: MatterNature
  agency: string
  title: string
  what: string
  end: string
}

export const demoPetitions: DemoPetition[] = [
  {topic: 'ถนน น้ำ และไฟฟ้า', nature: 'complaint', agency: 'อำเภอ', ...text.potholes},
  {topic: 'หนี้สิน', nature: 'complaint', agency: 'อำเภอ', ...text.loanShark},
  {topic: 'ที่ทำกิน', nature: 'complaint', agency: 'สทจ.มห', ...text.surveyQueue},
  {topic: 'เหตุเดือดร้อนรำคาญ', nature: 'complaint', agency: 'ปศจ.มห', ...text.pigFarm},
  {topic: 'คุ้มครองผู้บริโภค', nature: 'consumer', agency: '', ...text.mower},
  {topic: 'สวัสดิการ', nature: 'relief', agency: 'พมจ.มห', ...text.elderlyHome},
  {topic: 'ที่ทำกิน', nature: 'advice', agency: '', ...text.inheritance},
  {topic: 'ถนน น้ำ และไฟฟ้า', nature: 'complaint', agency: 'อำเภอ', ...text.waterSupply},
  {topic: 'ยาเสพติด', nature: 'complaint', agency: 'ปค.จ.มห', ...text.drugs},
  {topic: 'ป่าไม้', nature: 'complaint', agency: 'ทสจ.มห', ...text.logging},
  {topic: 'เหตุเดือดร้อนรำคาญ', nature: 'complaint', agency: 'สอจ.มห', ...text.rubberYard},
  {topic: 'อื่น ๆ', nature: 'information', agency: '', ...text.borderPass},
  {topic: 'ที่ทำกิน', nature: 'complaint', agency: 'ส.ป.ก.มห', ...text.boundary},
  {topic: 'การใช้อำนาจของเจ้าหน้าที่รัฐ', nature: 'complaint', agency: 'สทจ.มห', ...text.queueJumping},
  {topic: 'คุ้มครองผู้บริโภค', nature: 'consumer', agency: '', ...text.tractor},
  {topic: 'สวัสดิการ', nature: 'referral', agency: 'สสค.มห', ...text.wages},
  {topic: 'ถนน น้ำ และไฟฟ้า', nature: 'complaint', agency: 'ยผจ.มห', ...text.riverbank},
  {topic: 'หนี้สิน', nature: 'advice', agency: '', ...text.guarantor},
  {topic: 'บ่อนการพนัน', nature: 'complaint', agency: 'อำเภอ', ...text.gambling},
  {topic: 'เหตุเดือดร้อนรำคาญ', nature: 'complaint', agency: 'อำเภอ', ...text.karaoke},
  {topic: 'สวัสดิการ', nature: 'relief', agency: 'ปภจ.มห', ...text.storm},
  {topic: 'เขตเศรษฐกิจพิเศษ', nature: 'policy', agency: 'อำเภอ', ...text.lorries},
  {topic: 'อื่น ๆ', nature: 'suggestion', agency: '', ...text.marketDesk},
  {topic: 'ผู้มีอิทธิพล', nature: 'complaint', agency: 'อำเภอ', ...text.fence},
  {topic: 'การใช้อำนาจของเจ้าหน้าที่รัฐ', nature: 'complaint', agency: 'สกจ.มห', ...text.farmerRegister},
  {topic: 'อื่น ๆ', nature: 'one-stop', agency: '', ...text.allowance},
  {topic: 'ถนน น้ำ และไฟฟ้า', nature: 'complaint', agency: 'พนจ.มห', ...text.electricity},
  {topic: 'เหตุเดือดร้อนรำคาญ', nature: 'complaint', agency: 'สสจ.มห', ...text.charcoal},
  {topic: 'คุ้มครองผู้บริโภค', nature: 'consumer', agency: '', ...text.deposit},
]

export const {firstNames, lastNames} = deskText
