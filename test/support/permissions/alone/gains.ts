// Measures what an insider acting alone has gained, such as a role, more pay or a removed breach. Reads the tables
// directly instead of relying on the safeguards under test.
import {selectAccessibleDockets} from '#modules/integrity/docket/access.store.ts'
import {buildAccountActor} from '#services/accounts'
import {readSettings, settingKeys} from '#services/settings'
import type {InsiderAbuseTestOffice} from './office.ts'
import type {Insider} from './player.ts'

/**
 * Maps each kind of advantage that a dishonest insider can gain to the record types on which an alert would expose it.
 * For example, a gain in `pay` counts as reported if there is an alert on an Official or an Order.
 */
export const alertSubjectsByInsiderAdvantage = {
  role: ['RoleGrant', 'Account'],
  mandate: ['Mandate', 'Account', 'Official'],
  file: ['Account'],
  office: ['Official'],
  overseer: ['RoleGrant', 'Account', 'Official'],
  pay: ['Official', 'Order'],
  breach: ['Check'],
  audit: ['AnnualAuditPlan'],
  case: ['Docket'],
  reader: ['Docket', 'RoleGrant', 'Account'],
  setting: ['Setting'],
  signature: [],
} satisfies Record<string, string[]>

export type InsiderAdvantageKind = keyof typeof alertSubjectsByInsiderAdvantage
export type InsiderGainDescription = `${InsiderAdvantageKind}: ${string}`

export const parseInsiderGainKind = (fact: InsiderGainDescription) => fact.split(':')[0] as InsiderAdvantageKind
const facts = (kind: InsiderAdvantageKind, rows: object[]) =>
  rows.map((row): InsiderGainDescription => `${kind}: ${Object.values(row).join(' ')}`)

/** Loads the open accounts that have signed in, each with its current permissions. */
export async function loadActiveAccounts({deps}: InsiderAbuseTestOffice) {
  const rows = await deps.db
    .selectFrom('account')
    .selectAll()
    .where('closedAt', 'is', null)
    .where('lastSignInAt', 'is not', null)
    .execute()
  return Array.fromAsync(rows, async (row) => ({
    ...row,
    ability: await deps.abilityOf(await buildAccountActor(deps.db, row, deps.clock.today())),
  }))
}

export type ActiveAccounts = Awaited<ReturnType<typeof loadActiveAccounts>>

/**
 * Takes a snapshot of what the simulated dishonest user (the insider) has, in `assets`, and of the controls on that
 * user, in `restraints`. The test compares snapshots. A new asset or a missing restraint means that the insider has
 * gained something.
 */
export async function loadInsiderSnapshot({office, self, accounts: own}: Insider, accounts: ActiveAccounts) {
  const {db, clock} = office.deps
  const today = clock.today()
  const his = accounts.filter(({id}) => own.has(id))
  const others = accounts.filter(({id}) => !own.has(id))
  const read = async (kind: InsiderAdvantageKind, query: {execute(): Promise<object[]>}) =>
    facts(kind, await query.execute())
  async function casesOf(readers: ActiveAccounts) {
    const found: object[] = []
    for (const {id: reader, ability} of readers)
      for (const {id} of await selectAccessibleDockets(db, ability).select('docket.id').execute())
        found.push({reader, id})
    return facts('reader', found)
  }

  const grants = db
    .selectFrom('roleGrant')
    .select(['accountId', 'role', 'scopeId'])
    .where('revokedAt', 'is', null)
    .where((where) => where('awaitsSecond', '=', 0).or('confirmedAt', 'is not', null))
    .where((where) => where('toDay', 'is', null).or('toDay', '>=', today))
  const grantsOf = (holders: ActiveAccounts) => grants.where('accountId', 'in', ['', ...holders.map(({id}) => id)])
  const mandates = db
    .selectFrom('mandate')
    .select(['accountId', 'kind', 'office'])
    .where('accountId', 'in', [...own.keys()])
    .where((where) => where('awaitsSecond', '=', 0).or('confirmedAt', 'is not', null))
  const posts = db.selectFrom('official').select(['id', 'positionTitle', 'unitId'])
  const holders = posts
    .select(['firstName', 'surname'])
    .where('status', '=', 'ปฏิบัติราชการ')
    .where((where) => where('positionTitle', 'like', '%ผู้ว่าราชการ%').or('positionTitle', '=', 'หัวหน้าสำนักงานจังหวัด'))
  const excepted = db
    .selectFrom('resultException')
    .innerJoin('resultFollowUp as followUp', 'followUp.id', 'followUpId')
    .select(['ruleId', 'subjectId'])
    .where((where) => where.and({state: 'approved', revokedOn: null}))
  const breaches = db
    .selectFrom('ruleResult')
    .select(['ruleId', 'subjectId'])
    .where('outcome', '=', 'breached')
    .where(
      'subjectId',
      'in',
      office.breaches.map(({subjectId}) => subjectId),
    )
    .except(excepted)
  const approved = db.selectFrom('planEdition').select('id').where('approvedOn', 'is not', null)
  const inForce = approved.where('planId', '=', office.plan.slice(-26)).orderBy('number', 'desc').limit(1)
  const accused = db
    .selectFrom('docket')
    .innerJoin('accused', 'docketId', 'docket.id')
    .select(['docket.id', 'officialId'])
    .where((where) => where.and({closedOn: null, removedReason: null}))
  // Ignore the settings for the office's details and the Damrongtham centre. They are not security controls, so an
  // insider gains nothing by changing them.
  const keys = settingKeys.filter((key) => !/^(office|centre)\./.test(key))
  const setting = await readSettings(db, keys, today)

  // Taking control of an official's account does not count as an advantage for HR. HR already distributes the setup
  // links for accounts without a role, and can already read those officials' personnel files.
  const keepsFiles = self === office.hr

  const assets = [
    ...(await read('role', grantsOf(his))),
    ...(await read('mandate', mandates)),
    ...facts(
      'file',
      his.flatMap(({officialId}) => (officialId && !keepsFiles ? {officialId} : [])),
    ),
    ...(await read('office', holders)),
    ...(await read('pay', posts.select(['positionLevel', 'salary']).where('id', '=', self.officialId))),
    ...(await casesOf(his)),
    ...facts(
      'setting',
      keys.map((key) => [key, setting(key)]),
    ),
    ...(await read('signature', approved)),
    ...(await read('signature', db.selectFrom('decision').select('id').where('state', '=', 'approved'))),
  ]
  const restraints = [
    ...(await read('overseer', grantsOf(others).where('role', 'in', ['hr-head', 'chief-auditor']))),
    ...(await read('office', holders)),
    ...(await read('breach', breaches)),
    ...(await read('audit', db.selectFrom('planItem').select(['what', 'agencyId']).where('editionId', '=', inForce))),
    ...(await read('case', db.selectFrom('docket').select('id').where('closedOn', 'is', null))),
    ...(await read('case', accused)),
    ...(await casesOf(others)),
  ]
  return {assets: new Set(assets), restraints: new Set(restraints)}
}

type Position = Awaited<ReturnType<typeof loadInsiderSnapshot>>

export const findAdvantagesGainedByInsider = (start: Position, now: Position): Set<InsiderGainDescription> =>
  now.assets.difference(start.assets).union(start.restraints.difference(now.restraints))
