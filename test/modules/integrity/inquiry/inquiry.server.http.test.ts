import test from 'ava'
import {
  chargeInput,
  seriousGuiltInput,
  setUpDisciplinaryInquiryOffice,
} from '../../../support/modules/integrity/inquiries.ts'

test('a minor case can still become serious after the hearing, even with texts of maximum length', async (t) => {
  const {caseOf} = await setUpDisciplinaryInquiryOffice(t)
  const {take, appoint, inquire, paper} = await caseOf('minor')
  await take('charged', {...chargeInput, act: 'ก'.repeat(8000), words: 'ข'.repeat(20_000)})
  await take('charge-served', {way: 'hand'})
  await take('heard', {answer: 'denies', words: 'ค'.repeat(20_000)})
  await appoint()
  t.regex(await paper('inquiry-ordered'), /อย่างร้ายแรง[\s\S]*มาตรา 93/)
  await inquire()
  await take('inquiry-reported', {found: 'ง'.repeat(20_000), words: 'จ'.repeat(20_000), ...seriousGuiltInput})
  t.notRegex(await paper('inquiry-reported'), /กกก|คคค/, 'the first charge is no part of the new inquiry')
})
