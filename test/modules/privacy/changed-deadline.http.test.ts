import test, {type ExecutionContext} from 'ava'
import {dataBreachesUrl, dataRequestsUrl, locationHeader} from '../../support/modules/privacy/privacy.ts'
import {setUpComplianceOffice} from '../compliance/law-office.ts'

const rules = '/compliance/rules/data-protection'
const reason = 'ตามประกาศ'

async function setUpOffice(t: ExecutionContext) {
  const office = await setUpComplianceOffice(t)
  const guardian = await office.as({roles: ['privacy-officer']})
  const changeRule = async (path: string, typed: Record<string, string>) =>
    office.approve(await office.save(`${rules}/${path}`, {reason, ...typed}, guardian), guardian)
  return {...office, guardian, changeRule}
}

test('a waiting request’s due date follows the office’s value and an approved rule change', async (t) => {
  const {guardian, changeRule} = await setUpOffice(t)
  const letter = {kind: 'erase', from: 'public', applicant: 'นางบัว ริมโขง', contact: 'บ้านเลขที่ 1', words: 'ขอให้ลบ'}
  const received = {...letter, identifiedBy: 'แสดงบัตร', receivedOn: '15/1/2570'}
  const path = locationHeader(await guardian.postJson(`${dataRequestsUrl}/new`, received))
  const page = async () => (await guardian.get(path)).text
  t.regex(await page(), /1[45] ก\.พ\. 2570/)
  const rule = 'erasure-or-objection-answered'
  t.is((await guardian.post(`${rules}/${rule}/parameters/days`, {value: '20', reason, version: '0'})).status, 303)
  t.regex(await page(), /\b4 ก\.พ\. 2570/)
  await changeRule(`${rule}/numbers`, {'number-days': '10', fromDay: '1/1/2570'})
  t.regex(await page(), /25 ม\.ค\. 2570/)
  await changeRule(`${rule}/end`, {fromDay: '10/1/2570'})
  t.regex(await page(), /25 ม\.ค\. 2570/, 'the last deadline stays when the rule ends')
})

test('the deadline of a breach that is not yet notified follows an approved rule change', async (t) => {
  const {guardian, changeRule} = await setUpOffice(t)
  const known = {title: 'อีเมลผิดผู้รับ', knownOn: '4/1/2570', knownTime: '14.30', kinds: 'confidentiality', risk: 'some'}
  const path = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, known))
  t.notRegex((await guardian.get(path)).text, /6 ม\.ค\. 2570 14:30/)
  await changeRule('breach-in-72-hours/numbers', {'number-noticeHours': '48', fromDay: '1/1/2570'})
  t.regex((await guardian.get(path)).text, /6 ม\.ค\. 2570 14:30/)
  await changeRule('breach-in-72-hours/end', {fromDay: '3/1/2570'})
  t.regex((await guardian.get(path)).text, /6 ม\.ค\. 2570 14:30/, 'the last deadline stays when the rule ends')
})
