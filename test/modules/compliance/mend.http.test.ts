import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {checkAll} from '#modules/compliance'
import {readingOf} from '#modules/compliance/reading.ts'
import {mendOf} from '#modules/compliance/result.page.ts'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {exampleProvince, seeded} from '../../support/example.ts'
import {person, signedIn} from '../../support/people.ts'

const editors: [Role, string[]][] = [
  ['committee-secretary', ['committee', 'meeting', 'resolution']],
  ['control-secretary', ['internal-control-report', 'risk-management']],
  ['centre-officer', ['centre-matter', 'consumer-dispute', 'service-link', 'permission-request']],
  ['hr-officer', ['office-year', 'pmqa-assessment', 'gift-report', 'performance-agreement', 'appraisal']],
  ['privacy-officer', ['access-request', 'data-breach']],
]

async function checked(t: ExecutionContext) {
  t.timeout(120_000)
  const deps = await seeded(t, exampleProvince)
  await checkAll(deps, {full: true})
  return {deps, rows: await deps.db.selectFrom('ruleResult').selectAll().execute()}
}

onceOf(test)('whoever edits a kind of record is offered to correct it, and the governor is not', async (t) => {
  const {deps, rows} = await checked(t)
  const province = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  async function offeredTo(role: Role, subjects: string[]) {
    const {caller} = await person(deps, {roles: [role], unitId: province.id})
    const reading = readingOf(deps, caller.ability, 'th')
    const isOffered = (row: (typeof rows)[number]) => {
      const rule = reading.catalogue.rules.get(row.ruleId)
      return rule !== undefined && mendOf(reading, rule, {...row, unitName: null}).mend !== null
    }
    return subjects.filter((subject) => rows.some((row) => row.subject === subject && isOffered(row)))
  }
  for (const [role, subjects] of editors) {
    t.deepEqual(await offeredTo(role, subjects), subjects)
    t.deepEqual(await offeredTo('governor', subjects), [])
  }
})

onceOf(test)('a result leads to the page of its record, which does not link to itself', async (t) => {
  const {deps, rows} = await checked(t)
  const secretary = await signedIn(deps, await serve(t, deps), 'secretary')
  const result = rows.find(({subject, outcome}) => subject === 'resolution' && outcome === 'breached')
  const {mend, ask, record} = (await secretary.getJson(`/compliance/results/${result?.id}`)).json()
  t.deepEqual([mend?.href, ask], [record.href, null])
  const page = await secretary.get((await secretary.get(mend.href)).location ?? '')
  t.is(page.status, 200)
  t.true(page.text.includes(`/compliance/results/${result?.id}`))
  t.false(page.text.includes('แก้ไขที่นี่'))
})
