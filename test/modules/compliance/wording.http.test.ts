import test from 'ava'
import {runJobs} from '#services/jobs'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'
import {absenceRulePath, setUpComplianceOffice} from './law-office.ts'

test('the drafter can reword a rule change’s memorandum until it is submitted, and it is signed with that wording', async (t) => {
  const {deps, hr, governor, save} = await setUpComplianceOffice(t)
  const numbers = {
    'number-days': '7',
    fromDay: '14/1/2570',
    reason: 'ตามหนังสือเวียน',
    title: 'ขาดราชการเกิน 7 วัน',
    titleEn: '',
  }
  const change = await save(`${absenceRulePath}/numbers`, numbers)
  await runJobs(deps)
  const editor = /href="(\/documents\/[^"]+\/wording)"/.exec((await hr.get(`${change}/proposal`)).text)?.[1] ?? ''
  t.is((await governor.get(editor)).status, 403)
  t.is((await submitEditedWording(hr, editor, (text) => text.replace('{รายการที่พ้นจากการนับ}', ''))).status, 422)
  t.is((await submitEditedWording(hr, editor, (text) => `${text}\nทั้งนี้ ได้หารือนิติกรแล้ว`)).status, 303)
  const request = await save(`${change}/proposal`, {route: 'governor'})
  t.is((await hr.get(editor)).status, 409)
  t.is((await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})).status, 303)
  t.regex(await fetchPrintedDocumentText(hr, `${request}/print`), /เปลี่ยนไป \d+ รายการ.*ได้หารือนิติกรแล้ว/s)
})
