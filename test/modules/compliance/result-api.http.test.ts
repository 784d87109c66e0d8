import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {pluckIds} from '#lib'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import type {ShownResult} from '../../support/modules/compliance/results.ts'
import {readStatementWorkbook} from '../../support/modules/compliance/statement.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'
import {createApiClient, readAllPages} from '../../support/services/tokens.ts'

const results = '/compliance/results'

async function openProvince(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const withToken = async (person: Client) => ({person, program: await createApiClient(person, {access: 'read'})})
  const as = async (account: string) => withToken(await signedInClient(deps, nobody, account))
  return {deps, nobody, withToken, as}
}

test('a program gets the results of the page, with the same values and in the same order', async (t) => {
  const {as} = await openProvince(t)
  for (const [account, query] of [
    ['hr-head', 'subject=official'],
    ['hr-head', 'subject=official&outcome=breached'],
    ['hr-head', 'subject=leave&sort=-dueOn'],
    ['chief-auditor', 'authority=comptroller-general&progress=open&rounds=once'],
    ['centre-head', 'subject=centre-matter'],
  ] as const) {
    const {person, program} = await as(account)
    const page = (await person.getJson(`${results}?${query}`)).json()
    const {items} = (await program.get(`${results}?${query}`)).json()
    t.true(page.items.length > 0, query)
    const shown = (items as ShownResult[]).map(
      ({id, href, record, unit, outcomeName, heading, sentence, dueOn, since}) => ({
        ...{id, href, heading, dueOn, since},
        ...{
          record: record.label,
          unit: unit?.name ?? null,
          outcome: translator('th')(`outcome.${outcomeName}`),
          found: sentence,
        },
      }),
    )
    t.like(page.items, shown.slice(0, page.items.length), query)
  }
  const {program} = await as('hr-head')
  for (const query of ['rule=civil-service/no-such-rule', 'subject=oficial', 'unit=nowhere', 'after=x'])
    t.deepEqual(Object.keys((await program.get(`${results}?${query}`)).json().error.fields), query.split('=', 1))
})

test('a token gets no result about a record that is closed to tokens, although its owner does', async (t) => {
  const {deps, as} = await openProvince(t)
  for (const [account, subject] of [
    ['hr-head', 'complaint'],
    ['hr-head', 'gift-report'],
    ['hr-head', 'pay-rise'],
    ['hr-head', 'pay-rise-round'],
  ] as const) {
    const {person, program} = await as(account)
    const [shown] = (await person.getJson(`${results}?subject=${subject}`)).json().items
    t.is((await person.getJson(shown.href)).status, 200, subject)
    t.is((await program.get(shown.href)).status, 404, subject)
    t.like((await program.get(`${results}?subject=${subject}&countBy=rule`)).json(), {items: {length: 0}, total: 0})
  }
  const {person, program} = await as('secretary')
  const path = `${results}?subject=resolution`
  const [open] = (await program.get(path)).json().items
  const {itemId} = await deps.db
    .selectFrom('resolution')
    .select('itemId')
    .where('id', '=', open.record.id)
    .executeTakeFirstOrThrow()
  t.is((await program.get(open.href)).status, 200)
  await deps.db.updateTable('agendaItem').set({secrecy: 'secret'}).where('id', '=', itemId).execute()
  t.deepEqual([(await person.getJson(open.href)).status, (await program.get(open.href)).status], [200, 404])
  t.false((await readAllPages(program, path)).flatMap(({items}) => pluckIds(items)).includes(open.id))
})

test('every listed rule can be read, with the statements of law that its page shows', async (t) => {
  const {person, program} = await (await openProvince(t)).as('hr-head')
  const rules = (await readAllPages(program, '/compliance/rules')).flatMap(({items}) => items)
  for (const {href} of rules) t.is((await program.get(href)).status, 200, href)
  const path = '/compliance/rules/data-protection/access-in-30-days'
  const {versions, legalFacts, citation} = (await program.get(path)).json()
  t.like(versions, [{from: '2022-06-01', to: null, parameters: {days: 30}}])
  t.true(legalFacts.length > 0)
  t.like((await person.getJson(path)).json(), {legalFacts, citation})
  t.is((await program.get(`${path}x`)).status, 404)
})

test('a program gets the figures of the printed statement, or an extract if its owner may not read the statement', async (t) => {
  const {deps, nobody, as, withToken} = await openProvince(t)
  const hr = await as('hr-head')
  const officer = await withToken(nobody.as((await createTestPerson(deps, {roles: ['hr-officer']})).cookie))
  for (const [{person, program}, query, expected] of [
    [hr, '', 'statement'],
    [hr, '?scope=own', 'extract'],
    [officer, '', 'extract'],
  ] as const) {
    const path = `/compliance/years/2570/statement/print${query}`
    const {kind, total, leftOut, rules} = (await program.get(path)).json()
    t.deepEqual([kind, leftOut === null], [expected, expected === 'statement'])
    t.is((await person.getJson(path)).json().kind, kind)
    t.deepEqual((await readStatementWorkbook(person, `/compliance/years/2570/statement.xlsx${query}`)).total, total)
    t.is(
      rules.reduce((sum: number, {counts}: {counts: typeof total}) => sum + counts.checked, 0),
      total.checked,
    )
  }
  t.is((await hr.program.get('/compliance/years/2600/statement/print')).status, 404)
})
