import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {compliancePaths} from '#modules/compliance/addresses.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {absenceRuleId, setUpComplianceOffice} from './law-office.ts'
import {changeOfficial} from './support.ts'

test('a rule’s page shows each legal provision that it cites, with the name of the law, how well it is verified and where it is published', async (t) => {
  const {hr, model} = await setUpComplianceOffice(t)
  const path = '/compliance/rules/civil-service/pay-rise-eligibility'
  const [recalled, related] = (await model(path)).legalFacts
  t.like(recalled, {code: 'SL-02', certainty: 'recalled', instrument: 'กฎ ก.พ. ว่าด้วยการเลื่อนเงินเดือน พ.ศ. 2552'})
  t.like(related, {code: 'SL-04', certainty: 'confirmed-sister', clause: null, sources: [{clause: 'ข้อ 5'}]})
  const {text} = await hr.get(path)
  for (const shown of [
    recalled.statement,
    related.certaintyWords,
    'ยังไม่ได้ตรวจสอบกับฉบับที่เผยแพร่',
    '140A031N0000000001500',
  ])
    t.true(text.includes(shown), shown)
  t.deepEqual(await listHtmlValidationErrors(text), [])
})

test("a result's page shows the English title before the Thai one only to English readers", async (t) => {
  const {deps, hr, absent, model} = await setUpComplianceOffice(t)
  await changeOfficial(deps, absent, {absentSince: '2026-12-01'})
  await runComplianceCheck(deps, {full: true})
  const {id} = await deps.db
    .selectFrom('ruleResult')
    .select('id')
    .where('subjectId', '=', absent)
    .where('ruleId', '=', absenceRuleId)
    .executeTakeFirstOrThrow()
  const path = compliancePaths.result(id)
  const {citation} = await model(path)
  const original = [citation.instrument, citation.clause].filter(Boolean).join(' ')
  const thai = (await hr.get(path)).text
  t.true(thai.includes(`<span>${original} · `))
  t.false(thai.includes('unofficial translation'))
  const english = (await hr.get(`${path}?lang=en`)).text
  const title = 'Civil Service Act B.E. 2551, section 85 (3) and section 90 (unofficial translation)'
  t.true(english.includes(`${title} · <small lang="th">${original}</small>`))
  t.deepEqual(await listHtmlValidationErrors(english), [])
  t.is((await model(`${path}?lang=en`)).citation.instrument, citation.instrument)
})
