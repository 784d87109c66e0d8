import test, {type ExecutionContext} from 'ava'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {
  agencyNames,
  controlComponentsInput,
  controlRowInput,
  readControlSection,
  setUpInternalControlOffice,
  submitControlForm,
} from '../../support/modules/control/control.ts'

const [treasury = '', land = '', fishery = ''] = agencyNames

/** The land office has reported a weakness for 2567, and the treasury has reported nothing. */
async function officeWithWeakness(t: ExecutionContext) {
  const office = await setUpInternalControlOffice(t, await setUpAuditOffice(t, {today: '2027-01-15'}))
  const {first, second} = await office.call('2567')
  await second.write()
  await second.submit()
  async function callTreasury(fiscalYear: string): Promise<string> {
    const input = {fiscalYear, dueOn: '30/1/2570', agencies: office.id(treasury)}
    const report = await office.send(office.secretary, '/duties/control/reports/new', input)
    return (await readControlSection(office.secretary, report, 'agencies')).entries[0].href
  }
  return {...office, head: first.head, callTreasury}
}

test('after a merger, the successor agency follows up the former agency’s control improvements without duplicates, even after a second merger', async (t) => {
  const {merge, send, head, callTreasury} = await officeWithWeakness(t)
  const own = await callTreasury('2568')
  await send(head, `${own}/components`, controlComponentsInput)
  await send(head, `${own}/rows/new`, {...controlRowInput, risk: 'ความเสี่ยงของคลัง'})
  t.is((await submitControlForm(head, `${own}/copy`)).status, 409)
  await merge(land, fishery)
  await merge(fishery, treasury)
  t.is((await submitControlForm(head, `${own}/submission`)).status, 409)
  await send(head, `${own}/copy`)
  const [, inherited] = (await readControlSection(head, own, 'rows')).entries
  await send(head, inherited.ways[0].href, {...controlRowInput, progress: 'under-way', progressWords: 'รับโอนงานแล้ว'})
  await send(head, `${own}/submission`)

  const next = await callTreasury('2569')
  await send(head, `${next}/copy`)
  t.is((await readControlSection(head, next, 'rows')).entries.length, 2)
})

test('an agency that was asked for a control assessment before it merged follows up its improvements itself, not through its successor', async (t) => {
  const {merge, send, call, head} = await officeWithWeakness(t)
  const {first, second} = await call('2568')
  await merge(land, treasury)
  t.is((await submitControlForm(head, `${first.own}/copy`)).status, 409)
  await send(head, `${second.own}/copy`)
})
