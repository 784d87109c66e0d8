import test from 'ava'
import {findingInput, setUpAuditInFieldwork} from '../../../../support/modules/audit/findings.ts'

/**
 * The form fields that this test does not expect in a finding's change history. They are either not columns of the
 * finding, or their changes are recorded separately.
 */
const apart = ['papers', 'agencyId']

const amounts = {damage: '9,999', wronglyPaid: '8,888', toReturn: '7,777', returned: '6,666'}

test('every changed field of a finding appears in its history with the previous value', async (t) => {
  const {deps, auditor, agency, add} = await setUpAuditInFieldwork(t)
  const path = await add()
  const {list} = (await auditor.client.getJson(`${path}/edit`)).json().form
  const typed: string[] = list.map(({name}: {name: string}) => name).filter((name: string) => !apart.includes(name))
  const input: Record<string, string> = {
    severity: 'ต่ำ',
    category: 'การเงินและบัญชี',
    seriousNotedOn: '',
    dueOn: '30/4/2570',
    ...amounts,
  }
  const changed = Object.fromEntries(typed.map((name) => [name, input[name] ?? `${name} ใหม่`]))
  t.is((await auditor.client.post(path, findingInput(agency, {...changed, version: '1'}))).status, 303)
  const {body} = await deps.db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('body')
    .where('type', '=', 'audit.finding.changed')
    .executeTakeFirstOrThrow()
  const {before, after} = JSON.parse(body) as Record<'before' | 'after', Record<string, unknown>>
  const told = Object.keys(after).map((name) => name.replace(/Amount$/, ''))
  // `seriousNotedOn` does not change, because the finding is not serious before or after the edit.
  t.deepEqual(told.sort(), typed.filter((name) => name !== 'seriousNotedOn').sort())
  t.deepEqual(Object.keys(before).sort(), Object.keys(after).sort())
})
