import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {listTodayRows, type TodayRow} from '../../support/services/tasks.ts'

test('the head of HR has a task for each breach without a deadline, the governor has only the overview’s figure, and both match their lists', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const isBreach = ({label, when}: TodayRow) => label === 'แก้ไขให้เป็นไปตามเกณฑ์' && when === null
  const hr = await signedInClient(deps, nobody, 'hr-head')
  const {items} = (await hr.getJson('/compliance/results?outcome=breached&missed=no&progress=undated')).json()
  t.true(items.length > 0)
  t.is((await listTodayRows(hr)).filter(isBreach).length, items.length)
  t.true(items.every(({dueOn}: {dueOn: string | null}) => dueOn === null))

  const governor = await signedInClient(deps, nobody, 'governor')
  t.false((await listTodayRows(governor)).some(isBreach))
  const {cards} = (await governor.getJson('/overview')).json()
  const {figure, href} = cards.find(({id}: {id: string}) => id === 'breaches')
  t.is(Number(figure), (await governor.getJson(href)).json().items.length)
})
