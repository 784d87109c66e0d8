import test from 'ava'
import {setUpFindingResponses} from '../../../../support/modules/audit/answers.ts'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'

test('an audit report can propose a corrective order for a finding even if the audited agency has since been merged into another', async (t) => {
  const {auditor, agency, id, report, several, merge} = await setUpFindingResponses(t)
  const findings = await several('เบิกเกินสิทธิ')
  const unaudited = 'สำนักงานพลังงานจังหวัดมุกดาหาร'
  for (const name of ['สำนักงานคลังจังหวัดมุกดาหาร', unaudited]) await merge(name, 'สำนักงานที่ดินจังหวัดมุกดาหาร')
  const {options} = (await readPageJson(auditor, `${report}/orders/new`)).form.fields.agencyId
  t.true(options.some(({value}: {value: string}) => value === agency))
  const what = 'ให้เรียกเงินคืน'
  t.is((await auditor.client.post(`${report}/orders`, {agencyId: id(unaudited), what})).status, 422)
  t.is((await auditor.client.post(`${report}/orders`, {agencyId: agency, what, findings})).status, 303)
})
