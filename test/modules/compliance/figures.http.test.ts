import test from 'ava'
import {insertMany} from '#core'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import type {StatementEdition} from '#modules/compliance/statement/edition.ts'
import {loadOfficeWideStatementFigures} from '#modules/compliance/statement/figures.ts'
import {buildRuleReport} from '#modules/compliance/statement/rule-report.ts'
import {compareEditionWithRecords} from '#modules/compliance/statement/statement.paper.ts'
import type {OverviewCard} from '#services/briefing'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {setToday} from '../../sweeps/duties/scenarios.ts'
import {setUpComplianceOffice} from './law-office.ts'
import {followUpRuleId, setUpNeglectedFindings} from './neglected-finding.ts'
import {changeOfficial} from './support.ts'

type Figure = {count: number; href: string}
type CountRow = {id: string; counts: {columns: (Figure & {name: string})[]}[]}

const read = async (who: Client, path: string) => (await who.getJson(path)).json()
const toNumber = (text: string | null) => Number(text?.replaceAll(',', ''))
const figuresOfRows = (rows: CountRow[]) => rows.flatMap(({counts}) => counts.flatMap(({columns}) => columns))
const sumFigures = (rows: CountRow[], column: string) =>
  figuresOfRows(rows).reduce((sum, {name, count}) => sum + (name === column ? count : 0), 0)

const figuresOfCard = ({id, figure, href, chart, note}: OverviewCard): Figure[] => [
  {count: toNumber(figure), href},
  ...(chart?.kind === 'bars' ? chart.rows.map((row) => ({count: toNumber(row.value), href: row.href ?? ''})) : []),
  ...(chart && id === 'breaches' ? [{count: toNumber(chart.rows.at(-1)?.value ?? null), href}] : []),
  ...(note?.href
    ? [{count: Number(note.label.match(/\d+/g)?.find((number) => number !== '90')), href: note.href}]
    : []),
]

/** Returns the total that a list states, and the number of its rows. A sorted list reads every row to get its total. */
async function countListed(who: Client, href: string): Promise<number[]> {
  const {total, items, pager} = await read(who, href)
  if (!pager.next) return [total, items.length]
  return [total, (await read(who, `${href}${href.includes('?') ? '&' : '?'}sort=since`)).total]
}

test('every figure of the cards and of the overview equals the list that it links to', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const account of ['governor', 'hr-head', 'auditor']) {
    const who = await signedInClient(deps, nobody, account)
    const page = await read(who, '/compliance')
    const {cards, totals, units, pressedRules, calmRules, severities, authorities} = page
    const rows = [{counts: totals}, ...units, ...pressedRules, ...severities, ...authorities]
    const figures: Figure[] = [
      ...cards.flatMap(figuresOfCard),
      ...figuresOfRows(account === 'governor' ? [...rows, ...calmRules] : rows).filter(({count}) => count > 0),
      {count: toNumber(cards[0].figure), href: page.breachesHref},
    ]
    for (const {count, href} of figures) t.deepEqual(await countListed(who, href), [count, count], `${account} ${href}`)
    t.is(sumFigures(units, 'breached'), toNumber(cards[0].figure), account)
    for (const column of ['breached', 'missed', 'undecided', 'due'])
      t.is(sumFigures(units, column), sumFigures(pressedRules, column), `${account} ${column}`)
  }
  const governor = await signedInClient(deps, nobody, 'governor')
  const cardOn = async (path: string) =>
    (await read(governor, path)).cards.find(({id}: OverviewCard) => id === 'breaches')
  t.deepEqual(await cardOn('/overview'), await cardOn('/compliance'))
})

test('a duty that was done late leaves the card of unresolved breaches, and its trend from that day', async (t) => {
  const {deps, hr, governor, absent} = await setUpComplianceOffice(t)
  await changeOfficial(deps, absent, {absentSince: null, onProbationSince: '2026-06-15'})
  async function cardOn(day: string) {
    setToday(deps, day)
    await runComplianceCheck(deps)
    const {cards} = await read(governor, '/overview')
    return cards.find(({id}: OverviewCard) => id === 'breaches')
  }
  t.like(await cardOn('2027-01-15'), {figure: '1', isBreach: true})
  setToday(deps, '2027-01-16')
  for (const evaluatedOn of ['2026-10-15', '2027-01-10'])
    await createFormSubmitterForLink(t, hr, `/personnel/officials/${absent}/probation-evaluation`).send({evaluatedOn})
  await cardOn('2027-01-16')
  const card = await cardOn('2027-01-30')
  t.like(card, {figure: '0', isBreach: false, chart: {rows: [{value: '1'}, {value: '0'}]}})
  t.deepEqual(await countListed(governor, card.href), [0, 0])
  t.is((await read(governor, '/compliance/results?progress=late')).total, 1)
})

test('results without a unit have a row in the unit table, and their list states a total above a thousand', async (t) => {
  const {deps, hr, absent} = await setUpComplianceOffice(t)
  await changeOfficial(deps, absent, {absentSince: '2026-12-01'})
  await runComplianceCheck(deps)
  const breach = await deps.db
    .selectFrom('ruleResult')
    .selectAll()
    .where('outcome', '=', 'breached')
    .executeTakeFirstOrThrow()
  const many = Array.from({length: 1002}, (_, at) => ({...breach, id: newId(), occurrence: String(at), unitId: null}))
  await deps.db.transaction().execute((writer) => insertMany(writer, 'ruleResult', many))
  const {units, cards} = await read(hr, '/compliance')
  t.like(units, [{id: 'none', name: 'หน่วยงานนอกทะเบียนหรือไม่ระบุ'}, {id: breach.unitId}])
  const [figure] = figuresOfRows(units)
  t.is(figure?.count, 1002)
  t.is((await read(hr, figure?.href ?? '')).total, 1002)
  t.deepEqual([cards[0].figure, (await read(hr, cards[0].href)).total], ['1,003', 1003])
})

test('a record’s missed rounds count once in the statement, the overview and the rule’s pages, and remain in the plain list', async (t) => {
  const {deps, chief} = await setUpNeglectedFindings(t)
  const {client} = chief
  const isOfRule = ({id}: {id: string}) => id === followUpRuleId
  const report = async (year: number) =>
    buildRuleReport(await loadOfficeWideStatementFigures(deps, deps.db, year), {}, 'th')
  t.like((await report(2570)).practice.find(isOfRule), {missed: 2, open: 2})
  const {pressedRules, rules} = await read(client, '/compliance')
  const {items} = await read(client, '/compliance/rules')
  const rows = [pressedRules, rules, items].map((all) => all.find(isOfRule))
  const missed = figuresOfRows([...rows, await read(client, `/compliance/rules/${followUpRuleId}`)])
  for (const {count, href} of missed.filter(({name}) => name === 'missed'))
    t.deepEqual([count, ...(await countListed(client, href))], [2, 2, 2], href)
  t.is((await read(client, `/compliance/results?rule=${followUpRuleId}&outcome=breached`)).total, 4)
  setToday(deps, '2027-10-05')
  await runComplianceCheck(deps)
  t.like((await report(2570)).practice.find(isOfRule), {missed: 2})
  t.like((await report(2571)).older.find(isOfRule), {missed: 2})
})

test('a statement that was submitted with every round counted shows no difference until the records change', async (t) => {
  const {deps} = await setUpNeglectedFindings(t)
  const {countsRoundsOnce: _, ...released} = await loadOfficeWideStatementFigures(deps, deps.db, 2570, false)
  t.like(
    buildRuleReport(released, {}, 'th').practice.find(({id}) => id === followUpRuleId),
    {missed: 4},
  )
  const compare = (figures: object) =>
    compareEditionWithRecords(
      deps,
      deps.db,
      {fiscalYear: 2570, figures: JSON.stringify(figures)} as StatementEdition,
      'en',
    )
  t.deepEqual(await compare(released), [])
  t.deepEqual(await compare(await loadOfficeWideStatementFigures(deps, deps.db, 2570)), [])
  setToday(deps, '2027-07-20')
  await runComplianceCheck(deps)
  t.regex(JSON.stringify(await compare(released)), /Finding followed up in time: [^"]*4[^",]*6/)
})
