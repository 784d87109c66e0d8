import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

type Row = {href: string; value?: string; note?: string}

test('the Today page shows breaches as a task to the head of HR and as a count tile to the governor, and both counts match the results list', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const isBreaches = ({href}: Row) => href.startsWith('/compliance/results?outcome=breached')
  for (const [account, shownIn, notIn] of [
    ['hr-head', 'awaits', 'tiles'],
    ['governor', 'tiles', 'awaits'],
  ] as const) {
    const client = await signedInClient(deps, nobody, account)
    const today = (await client.getJson('/')).json()
    const {href, value, note} = today[shownIn].find(isBreaches)
    t.false(today[notIn].some(isBreaches), account)
    t.is(Number.parseInt(value ?? note, 10), (await client.getJson(href)).json().items.length, account)
  }
})
