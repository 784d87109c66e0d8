import test from 'ava'
import {
  checkMedalEligibility,
  checkRoyalOrderEligibility,
  type DecorationCriteria,
  dependsOnPayHistory,
  findDecorationCriteria,
  normaliseDecorationName,
} from '#modules/development/decoration/eligibility.ts'
import {type Career, decorationNames, levelsByPositionType, positionTypes} from '#modules/personnel'

const terms = findDecorationCriteria(2570) as DecorationCriteria
const paid = (baht: number, since = '2026-10-01') => ({pay: [{since, salary: baht * 100}]})
const had = (name: string, year: number) => ({decorations: [{name, on: `${year - 543}-07-28`}]})
const career = (more: Partial<Career>): Career => ({
  ...{id: '', unitId: '', name: '', post: '', personnelType: 'ข้าราชการ', grade: 'วิชาการ ชำนาญการ', stands: 'serves'},
  ...{enteredOn: '2010-01-01', levelSince: '2015-01-01', decorations: [], penalties: [], ...paid(22_130), ...more},
})

function textOf(more: Partial<Career>): string {
  const {decoration, why} = checkRoyalOrderEligibility(career(more), terms)
  return decoration?.replace(/.*\(|\)/g, '') ?? why.map(({key}) => key.split('.').at(-1)).join(' ')
}

test('an official is eligible for the highest royal decoration whose conditions are met, and otherwise all unmet conditions are listed', (t) => {
  const skilled = {grade: 'ทั่วไป ชำนาญงาน', ...had('ต.ม.', 2560)}
  const cases: [Partial<Career>, string][] = [
    [{}, 'ต.ช.'],
    [paid(22_140), 'ท.ม.'],
    [paid(22_140, '2022-05-30'), 'ท.ช.'],
    [paid(22_140, '2022-05-31'), 'ท.ม.'],
    [{...paid(30_000), ...had('ทวีติยาภรณ์มงกุฎไทย', 2565)}, 'ท.ช.'],
    [{...paid(30_000), ...had('ท.ม.', 2566)}, 'next paidNot'],
    [had('ตช', 2560), 'next salaryNot'],
    [had('ท.ช.', 2560), 'highest'],
    [{enteredOn: '2022-05-30'}, 'ต.ช.'],
    [{enteredOn: '2022-05-31'}, 'service'],
    [had('ต.ม.', 2568), 'ต.ช.'],
    [had('ต.ม.', 2569), 'recent'],
    [had('ช้างเผือกชั้น 3', 2560), 'unread'],
    [had('เหรียญกาชาดสมนาคุณ', 2569), 'ต.ช.'],
    [{penalties: [{name: 'ภาคทัณฑ์', on: '2026-12-01'}]}, 'ต.ช.'],
    [{penalties: [{name: 'ตัดเงินเดือน', on: '2026-12-01'}], stands: 'suspended'}, 'suspended penalty'],
    [{...skilled, levelSince: '2022-05-30'}, 'ต.ช.'],
    [{...skilled, levelSince: '2022-05-31'}, 'next levelNot'],
    [{...skilled, levelSince: null}, 'next levelUnknown'],
    [{personnelType: 'ลูกจ้างประจำ', grade: null}, 'บ.ช.'],
    [{personnelType: 'พนักงานราชการ', grade: 'professional'}, 'จ.ม.'],
    [{personnelType: 'พนักงานราชการ', grade: null}, 'noGrade'],
  ]
  for (const [more, expected] of cases) t.is(textOf(more), expected, JSON.stringify(more))
})

test('the decoration table covers every position level, and uses only class names that a personnel file accepts', (t) => {
  for (const type of positionTypes)
    for (const level of levelsByPositionType[type]) t.truthy(terms.ladders[`${type} ${level}`])
  for (const step of Object.values(terms.ladders).flat())
    t.truthy(normaliseDecorationName(step.class) && normaliseDecorationName(step.after ?? step.class))
  t.deepEqual(decorationNames.map(normaliseDecorationName), decorationNames)
})

test('the salary history is needed only while a class that counts years of salary is still open', (t) => {
  t.true(dependsOnPayHistory(career({}), terms))
  t.false(dependsOnPayHistory(career(had('ท.ช.', 2560)), terms))
  t.false(dependsOnPayHistory(career({grade: 'ทั่วไป ปฏิบัติงาน'}), terms))
})

test('the service medal requires 25 years of service without a penalty', (t) => {
  const enteredOn = '2002-07-29'
  t.regex(checkMedalEligibility(career({enteredOn}), terms)?.decoration ?? '', /จักรพรรดิมาลา/)
  t.is(checkMedalEligibility(career({enteredOn: '2002-07-30'}), terms), null)
  t.is(checkMedalEligibility(career({enteredOn, ...had('ร.จ.พ.', 2569)}), terms), null)
  t.is(
    checkMedalEligibility(career({enteredOn, penalties: [{name: 'ภาคทัณฑ์', on: '2005-01-01'}]}), terms)?.decoration,
    null,
  )
})
