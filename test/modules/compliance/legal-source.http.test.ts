import test from 'ava'
import {htmlProblems} from '../../support/html.ts'
import {lawOffice} from './law-office.ts'

test("a rule's page shows each cited fact with its instrument, certainty and public source", async (t) => {
  const {hr, model} = await lawOffice(t)
  const path = '/compliance/rules/civil-service/pay-rise-eligibility'
  const [recalled, related] = (await model(path)).legalFacts
  t.like(recalled, {code: 'SL-02', certainty: 'recalled', instrument: 'กฎ ก.พ. ว่าด้วยการเลื่อนเงินเดือน พ.ศ. 2552'})
  t.like(related, {code: 'SL-04', certainty: 'confirmed-sister', clause: null, sources: [{clause: 'ข้อ 5'}]})
  const {text} = await hr.get(path)
  for (const shown of [recalled.statement, related.certaintyWords, 'ยังไม่ได้อ่านฉบับที่เผยแพร่', '140A031N0000000001500'])
    t.true(text.includes(shown), shown)
  t.deepEqual(await htmlProblems(text), [])
})
