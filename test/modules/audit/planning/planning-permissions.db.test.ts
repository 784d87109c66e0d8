import test from 'ava'
import type {Expression} from 'kysely'
import {type Ability, can, type Deps, type Role, roles} from '#core'
import {newId} from '#lib'
import {charters, visibleCharters} from '#modules/audit/planning/charter/audit-charter.store.ts'
import {longTermPlans} from '#modules/audit/planning/long-term-plan/long-term-audit-plan.store.ts'
import {annualAuditPlans, visiblePlans} from '#modules/audit/planning/plan/annual-audit-plan.store.ts'
import {riskAssessments} from '#modules/audit/planning/risk/risk-assessment.store.ts'
import {auditables} from '#modules/audit/planning/universe/auditable.store.ts'
import {testDeps} from '../../../support/app.ts'
import {insertManyAuditables} from '../../../support/modules/audit/auditables.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

const states = ['draft', 'proposed', 'approved', 'rejected', 'superseded'] as const
const published = [null, '2027-01-15']
const recorded = {recordedAt: '2027-01-15T00:00:00.000Z', recordedByName: 'ผู้ทดสอบ'}

type Row = {id: string; unitId: string; provinceId?: string; publishedOn?: string | null; state?: string}
type Rows = Record<'Auditable' | 'RiskAssessment' | 'LongTermAuditPlan' | 'AnnualAuditPlan' | 'AuditCharter', Row[]>

/**
 * Inserts planning records for every combination of unit, province, status and publication date, including null where
 * allowed.
 */
async function rowsOf(deps: Deps, units: readonly string[], provinces: readonly string[]): Promise<Rows> {
  const {db} = deps
  const papers = units.flatMap((unitId) =>
    provinces.flatMap((provinceId) =>
      published.flatMap((publishedOn) =>
        states.map((state) => ({id: newId(), unitId, provinceId, publishedOn, state})),
      ),
    ),
  )
  const approved = {approvedOn: null, approvedBy: null, decisionId: null}
  const charters = papers.map((row, edition) => ({...row, ...approved, ...recorded, edition, text: 'ก', version: 1}))
  const plans = papers.map(({state: _, ...row}, at) => ({...row, id: newId(), fiscalYear: 2500 + at}))
  const longTerm = papers.map(({unitId, state}, edition) => ({id: newId(), unitId, state, edition}))
  const risks = units.map((unitId) => ({id: newId(), unitId}))
  const none = {publishedLetter: null, reviewedOn: null}
  await db
    .insertInto('auditCharter')
    .values(charters.map((row) => ({...row, ...none})))
    .execute()
  await db
    .insertInto('annualAuditPlan')
    .values(plans.map((row) => ({...row, ...recorded, approvedOn: null, approvedBy: null, publishedLetter: null})))
    .execute()
  const span = {fromYear: 2571, toYear: 2574, strategy: 'ก', version: 1}
  await db
    .insertInto('longTermAuditPlan')
    .values(longTerm.map((row) => ({...row, ...span, ...approved, ...recorded})))
    .execute()
  const open = {
    fiscalYear: 2571,
    completedOn: null,
    completedByName: null,
    summary: null,
    frozenAt: null,
    things: 0,
    assessed: 0,
    stamp: 0,
    version: 1,
  }
  await db
    .insertInto('riskAssessment')
    .values(risks.map((row) => ({...row, ...open})))
    .execute()
  const things: Row[] = []
  for (const unitId of units)
    for (const id of await insertManyAuditables(deps, unitId, 4, (at) => ({budgetSource: at % 2 ? null : 'province'})))
      things.push({id, unitId})
  return {
    Auditable: things,
    RiskAssessment: risks,
    LongTermAuditPlan: longTerm,
    AnnualAuditPlan: plans,
    AuditCharter: charters,
  }
}

type Listing = {
  subject: keyof Rows
  action: 'read' | 'inspect'
  ids(db: Deps['db'], ability: Ability): Promise<string[]>
}

const idsOf = async (found: Promise<readonly {id: string}[]>) => (await found).map(({id}) => id)

/** Returns the IDs of the records whose history the user may read. */
const idsTold = async (
  db: Deps['db'],
  table: 'annualAuditPlan' | 'auditCharter',
  readable: Expression<unknown> | null,
) =>
  readable
    ? idsOf(
        db
          .selectFrom(table)
          .select('id')
          .where('id', 'in', readable as Expression<string>)
          .execute(),
      )
    : []

const listings: Listing[] = [
  {subject: 'Auditable', action: 'read', ids: (db, of) => idsOf(auditables.all(db, of).execute())},
  {subject: 'RiskAssessment', action: 'read', ids: (db, of) => idsOf(riskAssessments.all(db, of).execute())},
  {subject: 'LongTermAuditPlan', action: 'read', ids: (db, of) => idsOf(longTermPlans.all(db, of).execute())},
  {subject: 'AnnualAuditPlan', action: 'read', ids: (db, of) => idsOf(visiblePlans(db, of))},
  {
    subject: 'AnnualAuditPlan',
    action: 'inspect',
    ids: (db, of) => idsTold(db, 'annualAuditPlan', annualAuditPlans.readable(db, of)),
  },
  {subject: 'AuditCharter', action: 'read', ids: (db, of) => idsOf(visibleCharters(db, of))},
  {subject: 'AuditCharter', action: 'inspect', ids: (db, of) => idsTold(db, 'auditCharter', charters.readable(db, of))},
]

const insiders: readonly Role[] = ['governor', 'chief-auditor', 'auditor']
const audience: readonly Role[] = ['deputy-governor', 'head-of-office', 'front-office', 'unit-head', 'auditee-contact']

test('each list of planning records contains exactly the records that the user may open, for every role and scope', async (t) => {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const places = ['จังหวัดมุกดาหาร', 'สำนักงานจังหวัดมุกดาหาร', 'หน่วยงานตรวจสอบภายใน', 'สำนักงานคลังจังหวัดมุกดาหาร']
  const rows = await rowsOf(deps, places.map(id), [units[0]?.provinceId ?? '', newId()])
  for (const role of roles)
    for (const place of places) {
      const scope = role === 'administrator' ? null : id(place)
      const {ability} = (await createTestPerson(deps, {roles: [role], unitId: scope})).caller
      for (const {subject, action, ids} of listings) {
        const may = rows[subject].filter((row) => can(ability, action, subject, row))
        const where = `${role} over ${place}: ${action} ${subject}`
        t.deepEqual((await ids(deps.db, ability)).sort(), may.map((row) => row.id).sort(), where)
        if (insiders.includes(role)) continue
        const told =
          audience.includes(role) && action === 'read' && ['AnnualAuditPlan', 'AuditCharter'].includes(subject)
        t.is(may.length > 0, told, where)
        t.true(
          may.every(({publishedOn, state}) => publishedOn && !['draft', 'proposed', 'rejected'].includes(state ?? '')),
        )
      }
    }
})
