import test from 'ava'
import {headTitle} from '#modules/personnel/position/head-title.ts'

const post = (title: string, positionType = 'อำนวยการ', positionLevel = 'สูง') => ({title, positionType, positionLevel})
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

test('the title of a head names the place of his office', (t) => {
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
    t.is(headTitle(unit, [post(title)]), called)
})

test('the head is the highest who directs, never a deputy, and need not hold a directing post', (t) => {
  const land = 'สำนักงานที่ดินจังหวัดมุกดาหาร'
  const posts = [post('หัวหน้าฝ่ายทะเบียน', 'อำนวยการ', 'ต้น'), post('รองเจ้าพนักงานที่ดินจังหวัด')]
  t.is(headTitle(land, [...posts, post('เจ้าพนักงานที่ดินจังหวัด')]), 'เจ้าพนักงานที่ดินจังหวัดมุกดาหาร')
  const staff = [post('นักวิชาการสถิติ', 'วิชาการ', 'ชำนาญการ'), post('สถิติจังหวัด', 'วิชาการ', 'ชำนาญการพิเศษ')]
  t.is(headTitle('สำนักงานสถิติจังหวัดมุกดาหาร', staff), 'สถิติจังหวัดมุกดาหาร')
  t.is(headTitle(land, posts), null)
})

test('the heads of the provincial and district administration are known without any post', (t) => {
  t.is(headTitle('ที่ทำการปกครองจังหวัดมุกดาหาร', []), 'ปลัดจังหวัดมุกดาหาร')
  t.is(headTitle('ที่ว่าการอำเภอดอนตาล', [post('นักปกครอง')]), 'นายอำเภอดอนตาล')
  t.is(headTitle('อำเภอคำชะอี', []), 'นายอำเภอคำชะอี')
  t.is(headTitle('สำนักงานประมงจังหวัดมุกดาหาร', []), null)
})
