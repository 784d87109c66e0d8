import test from 'ava'
import {getGovernorAuthority, levelsByPositionType, positionTypes} from '#modules/personnel'
import {getGovernorAuthorityForLevelRange} from '#modules/personnel/position/governor-power.ts'

const civil = {kind: 'ข้าราชการ', administration: 'provincial'}

test('the governor appoints provincial staff up to the senior professional level for knowledge workers and the senior level for general staff', (t) => {
  const ordered = positionTypes.flatMap((positionType) =>
    levelsByPositionType[positionType]
      .filter((level) => getGovernorAuthority({...civil, positionType, level})?.appointment === 'orders')
      .map((level) => `${positionType} ${level}`),
  )
  t.deepEqual(ordered, [
    'วิชาการ ปฏิบัติการ',
    'วิชาการ ชำนาญการ',
    'วิชาการ ชำนาญการพิเศษ',
    'ทั่วไป ปฏิบัติงาน',
    'ทั่วไป ชำนาญงาน',
    'ทั่วไป อาวุโส',
  ])
})

test('the governor gives an opinion on agency heads’ salary increases, and is only notified for higher positions', (t) => {
  const head = getGovernorAuthority({...civil, positionType: 'อำนวยการ', level: 'สูง'})
  t.is(head?.appointment, 'told')
  t.is(head?.salary, 'opinion')
  t.is(getGovernorAuthority({...civil, positionType: 'วิชาการ', level: 'เชี่ยวชาญ'})?.salary, 'told')
  t.is(getGovernorAuthority({...civil, positionType: 'บริหาร', level: 'ต้น'})?.appointment, 'told')
})

test('central staff are appointed by their department, and government employees by their agency', (t) => {
  const academic = {kind: 'ข้าราชการ', positionType: 'วิชาการ', level: 'ชำนาญการ'}
  t.is(getGovernorAuthority({...academic, administration: 'central'})?.appointment, 'told')
  const employee = {kind: 'พนักงานราชการ', positionType: null, level: null, administration: 'provincial'}
  t.is(getGovernorAuthority(employee)?.appointment, 'agency')
})

test('`getGovernorAuthority` returns null if the position’s data is not enough to determine the governor’s authority over it', (t) => {
  t.is(getGovernorAuthority({...civil, administration: null, positionType: 'วิชาการ', level: 'ชำนาญการ'}), null)
  t.is(getGovernorAuthority({...civil, positionType: 'วิชาการ', level: null}), null)
  t.is(getGovernorAuthority({...civil, positionType: 'ทั่วไป', level: 'ทักษะพิเศษ'}), null)
  const range = {...civil, positionType: 'วิชาการ'}
  t.is(getGovernorAuthorityForLevelRange({...range, levelLow: 'ปฏิบัติการ', levelHigh: 'ชำนาญการ'})?.appointment, 'orders')
  t.is(getGovernorAuthorityForLevelRange({...range, levelLow: 'ชำนาญการพิเศษ', levelHigh: 'เชี่ยวชาญ'}), null)
})
