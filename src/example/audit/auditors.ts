// Seeds the example's auditors and agency heads. The unit's independence is confirmed, and one auditor has a prohibited
// second duty.
import {consoleActor, type Deps, type Tx, transact} from '#core'
import {listOpenAuditUnits} from '#modules/audit'
import {listAuditableAgencies} from '#modules/audit/agencies.ts'
import {
  acknowledgeEthics,
  confirmIndependence,
  recordAuditorDuty,
  recordAuditorTraining,
} from '#modules/audit/planning/auditor/auditor.actions.ts'
import {recordAuditorAbsence} from '#modules/audit/planning/schedule/leave.actions.ts'
import {findUnitByName} from '#modules/personnel'
import {confirmGrant, createAccount, grantRole, loadActorByUsername} from '#services/accounts'
import {addDays, addMonths, fiscalYearOf, fiscalYearStart} from '#thai'
import {buildDemoCaller, createBackdatedRunner} from '../acting.ts'
import {exampleLang} from '../language.ts'
import {agencies as audited} from './audited-agencies.ts'
import type {AgencyRespondents} from './engagement-scenario.ts'
import {auditorsText as text} from './texts/index.ts'

export async function seedAuditors(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const act = createBackdatedRunner(deps, today)
  const as = (account: string, action: (tx: Tx, self: string) => Promise<void>) =>
    act(account, (tx, _deps, self) => action(tx, self))
  const ids = new Map<string, string>()
  for (const account of ['chief-auditor', 'auditor', 'auditor-2'])
    ids.set(account, (await loadActorByUsername(deps, account)).officialId ?? '')
  const fiscalYear = fiscalYearOf(today)
  const heldOn = addDays(fiscalYearStart(fiscalYearOf(today)), 45)
  const past = heldOn < today ? heldOn : today
  const lastYear = addDays(fiscalYearStart(fiscalYearOf(today) - 1), 120)
  await as('chief-auditor', async (tx, self) => {
    const office = (await listAuditableAgencies(tx.db)).find(({name}) => name === audited.office)?.id ?? null
    for (const unit of await listOpenAuditUnits(tx.db))
      await confirmIndependence(tx, deps, unit.id, {confirmedOn: today, fiscalYear, limits: null})
    await acknowledgeEthics(tx, deps, self, {acknowledgedOn: today, fiscalYear})
    await recordAuditorTraining(tx, self, {
      topic: text.training.riskAssessment,
      heldOn: past,
      fiscalYear,
      hours: 42,
    })
    await recordAuditorTraining(tx, self, {
      topic: text.training.management,
      heldOn: lastYear,
      fiscalYear: fiscalYear - 1,
      hours: 24,
    })
    await recordAuditorDuty(tx, ids.get('auditor-2') ?? '', {
      kind: 'procurement',
      what: text.duties.procurement,
      agencyId: office,
      fromDay: addMonths(today, -3),
      toDay: null,
    })
    await recordAuditorDuty(tx, ids.get('auditor') ?? '', {
      kind: 'committee',
      what: text.duties.acceptance,
      agencyId: office,
      fromDay: addMonths(today, -8),
      toDay: addMonths(today, -5),
    })
  })
  await as('auditor', async (tx, self) => {
    await acknowledgeEthics(tx, deps, self, {acknowledgedOn: today, fiscalYear})
    await recordAuditorTraining(tx, self, {topic: text.training.procurement, heldOn: past, fiscalYear, hours: 18})
    await recordAuditorTraining(tx, self, {
      topic: text.training.reportWriting,
      heldOn: lastYear,
      fiscalYear: fiscalYear - 1,
      hours: 30,
    })
  })
  const april = addDays(fiscalYearStart(fiscalYearOf(today)), 187)
  const away = [
    {account: 'auditor', kind: 'vacation', from: 0, to: 2, note: null},
    {account: 'auditor-2', kind: 'training', from: -14, to: -10, note: text.trainingLeaveNote},
    {account: 'chief-auditor', kind: 'vacation', from: 22, to: 26, note: null},
  ] as const
  for (const {account, kind, from, to, note} of away)
    await as(account, (tx, officialId) =>
      recordAuditorAbsence(tx, {officialId, kind, fromDay: addDays(april, from), toDay: addDays(april, to), note}),
    )
  await as('auditor-2', async (tx, self) => {
    await recordAuditorTraining(tx, self, {
      topic: text.training.informationSystems,
      heldOn: lastYear,
      fiscalYear: fiscalYear - 1,
      hours: 12,
    })
  })
}

/**
 * The heads of three audited agencies. The standard demo accounts include none, and someone has to respond for these
 * agencies.
 */
const heads = [
  {account: 'works-head', called: text.heads.works, unit: 'ยผจ.มห'},
  {account: 'health-head', called: text.heads.health, unit: 'สสจ.มห'},
  {account: 'disaster-head', called: text.heads.disaster, unit: 'ปภจ.มห'},
] as const

/** The accounts that respond for each agency, by agency name. An agency that is not listed does not respond. */
export const respondentsByAgency: Record<string, AgencyRespondents> = {
  สำนักงานโยธาธิการและผังเมืองจังหวัดมุกดาหาร: {head: 'works-head', contact: ''},
  สำนักงานสาธารณสุขจังหวัดมุกดาหาร: {head: 'health-head', contact: ''},
  สำนักงานป้องกันและบรรเทาสาธารณภัยจังหวัดมุกดาหาร: {head: 'disaster-head', contact: ''},
  สำนักงานจังหวัดมุกดาหาร: {head: 'head-of-office', contact: ''},
  สำนักงานคลังจังหวัดมุกดาหาร: {head: 'unit-head', contact: 'unit-contact'},
}

export async function seedAgencyHeads(deps: Deps): Promise<void> {
  const caller = await buildDemoCaller(deps, consoleActor('demo'))
  const today = deps.clock.today()
  const fromDay = addMonths(fiscalYearStart(fiscalYearOf(today) - 2), -3)
  for (const {account, called, unit} of heads) {
    const grant = await transact(deps, caller, async (tx) => {
      const id = await createAccount(tx, {accountName: account, name: called, officialId: null, lang: exampleLang})
      const scopeId = (await findUnitByName(tx.db, unit))?.id ?? null
      return grantRole(tx, id, {role: 'unit-head', scopeKind: 'unit', scopeId, fromDay, toDay: null, reason: null})
    })
    const waiting = await deps.db
      .selectFrom('roleGrant')
      .select(['version', 'awaitsSecond'])
      .where('id', '=', grant)
      .executeTakeFirstOrThrow()
    if (waiting.awaitsSecond)
      await createBackdatedRunner(deps, today)('governor', (tx) => confirmGrant(tx, grant, waiting))
  }
}
