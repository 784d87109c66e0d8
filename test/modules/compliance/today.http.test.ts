import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

type Row = {href: string}

test('the head of HR has a task that counts the breaches without a deadline, the governor has only a figure of all open breaches, and both match their lists', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const isBreaches = ({href}: Row) => href.startsWith('/compliance/results?outcome=breached&missed=no')
  const hr = await signedInClient(deps, nobody, 'hr-head')
  const task = (await hr.getJson('/')).json().awaits.find(isBreaches)
  t.regex(task.href, /progress=undated/)
  const {items} = (await hr.getJson(task.href)).json()
  t.is(Number.parseInt(task.note, 10), items.length)
  t.true(items.every(({dueOn}: {dueOn: string | null}) => dueOn === null))

  const governor = await signedInClient(deps, nobody, 'governor')
  const {awaits, tiles} = (await governor.getJson('/')).json()
  t.false(awaits.some(isBreaches))
  const {value, href} = tiles.find(isBreaches)
  t.is(Number(value), (await governor.getJson(href)).json().items.length)
  const {cards} = (await governor.getJson('/overview')).json()
  t.is(cards.find(({id}: {id: string}) => id === 'breaches').figure, value)
})
