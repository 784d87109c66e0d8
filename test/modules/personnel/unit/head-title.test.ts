import test from 'ava'
import {deriveUnitHeadTitle} from '#modules/personnel/position/head-title.ts'

const post = (title: string, positionType = 'อำนวยการ', positionLevel = 'สูง') => ({title, positionType, positionLevel})
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

test('a unit head’s title includes the place name of the office', (t) => {
  for (const [unit, title, called] of [
    [treasury, 'คลังจังหวัด', 'คลังจังหวัดมุกดาหาร'],
    [treasury, 'คลังจังหวัดมุกดาหาร', 'คลังจังหวัดมุกดาหาร'],
    [treasury, 'ผู้อำนวยการ (คลังจังหวัด)', 'คลังจังหวัดมุกดาหาร'],
    [treasury, 'คลังจังหวัด (ผู้อำนวยการสูง)', 'คลังจังหวัดมุกดาหาร'],
    ['สำนักงานพัฒนาชุมชนจังหวัดมุกดาหาร', 'พัฒนาการจังหวัด', 'พัฒนาการจังหวัดมุกดาหาร'],
    ['สำนักงานเกษตรอำเภอดอนตาล จังหวัดมุกดาหาร', 'เกษตรอำเภอ', 'เกษตรอำเภอดอนตาล'],
    ['โรงพยาบาลมุกดาหาร', 'ผู้อำนวยการโรงพยาบาล', 'ผู้อำนวยการโรงพยาบาลมุกดาหาร'],
    ['แขวงทางหลวงมุกดาหาร', 'ผู้อำนวยการ', 'ผู้อำนวยการแขวงทางหลวงมุกดาหาร'],
    ['แขวงทางหลวงมุกดาหาร', 'ผู้อำนวยการเฉพาะด้าน (วิศวกรรมโยธา)', 'ผู้อำนวยการแขวงทางหลวงมุกดาหาร'],
    ['ด่านศุลกากรมุกดาหาร', 'นายด่านศุลกากร', 'นายด่านศุลกากรมุกดาหาร'],
  ] as const)
    t.is(deriveUnitHeadTitle(unit, [post(title)]), called)
})

test('a unit head’s title is taken from the unit’s highest managerial position other than a deputy, or else from a position named after the unit', (t) => {
  const land = 'สำนักงานที่ดินจังหวัดมุกดาหาร'
  const posts = [post('หัวหน้าฝ่ายทะเบียน', 'อำนวยการ', 'ต้น'), post('รองเจ้าพนักงานที่ดินจังหวัด')]
  t.is(deriveUnitHeadTitle(land, [...posts, post('เจ้าพนักงานที่ดินจังหวัด')]), 'เจ้าพนักงานที่ดินจังหวัดมุกดาหาร')
  const staff = [post('นักวิชาการสถิติ', 'วิชาการ', 'ชำนาญการ'), post('สถิติจังหวัด', 'วิชาการ', 'ชำนาญการพิเศษ')]
  t.is(deriveUnitHeadTitle('สำนักงานสถิติจังหวัดมุกดาหาร', staff), 'สถิติจังหวัดมุกดาหาร')
  t.is(deriveUnitHeadTitle(land, posts), null)
})

test('the titles of the provincial and district administration heads follow from the unit name alone', (t) => {
  t.is(deriveUnitHeadTitle('ที่ทำการปกครองจังหวัดมุกดาหาร', []), 'ปลัดจังหวัดมุกดาหาร')
  t.is(deriveUnitHeadTitle('ที่ว่าการอำเภอดอนตาล', [post('นักปกครอง')]), 'นายอำเภอดอนตาล')
  t.is(deriveUnitHeadTitle('อำเภอคำชะอี', []), 'นายอำเภอคำชะอี')
  t.is(deriveUnitHeadTitle('สำนักงานประมงจังหวัดมุกดาหาร', []), null)
})
