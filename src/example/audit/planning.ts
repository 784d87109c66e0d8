// Three years of planning: one plan was decided on paper by a deputy, one was sent back once, and one was approved
// late.
import type {Deps, Tx} from '#core'
import {listOpenAuditUnits} from '#modules/audit'
import {listAuditableAgencies} from '#modules/audit/agencies.ts'
import {visibleAuditors} from '#modules/audit/planning/auditor/auditor.store.ts'
import {
  draftCharter,
  proposeCharter,
  publishCharter,
  reviewCharter,
} from '#modules/audit/planning/charter/audit-charter.actions.ts'
import {
  addLongTermItem,
  draftLongTermPlan,
  proposeLongTermPlan,
} from '#modules/audit/planning/long-term-plan/long-term-audit-plan.actions.ts'
import {
  addAnnualPlanItem,
  createAnnualPlan,
  draftNextPlanEdition,
  lockDraftAnnualPlan,
  publishPlan,
  recordPlanOmission,
  removeAnnualPlanItem,
  submitAnnualPlanForApproval,
} from '#modules/audit/planning/plan/annual-audit-plan.actions.ts'
import {findAnnualPlanByYear} from '#modules/audit/planning/plan/annual-audit-plan.store.ts'
import {listPlanEditionItems} from '#modules/audit/planning/plan/plan-item.store.ts'
import {
  carryRiskScoresForward,
  concludeRiskAssessment,
  scoreAuditableArea,
} from '#modules/audit/planning/risk/risk-assessment.actions.ts'
import {addAuditable, copyUniverseFromLastYear} from '#modules/audit/planning/universe/auditable.actions.ts'
import {listYearAuditables} from '#modules/audit/planning/universe/auditable.store.ts'
import {findUnitByName} from '#modules/personnel'
import {findOpenAccountId} from '#services/accounts'
import {recordCurrentStepFromPaper, signApprovalRequest} from '#services/approvals'
import {storeFile} from '#services/files'
import {confirmMandate, recordMandate} from '#services/mandates'
import {addDays, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {createBackdatedRunner, isTodayOrEarlier, type RunAsDemoAccount} from '../acting.ts'
import {charterText, demoAuditableAreas, demoPlanItems, orderedRiskFactorKeys} from './auditable-areas.ts'
import {roundDistricts} from './district-round-story.ts'
import type {DatedStep} from './engagement-scenario.ts'
import {districtRoundText, planningText as text} from './texts/index.ts'

const findAuditUnitId = async (tx: Tx): Promise<string> => (await listOpenAuditUnits(tx.db))[0]?.id ?? ''

/** The auditable area whose risk score is carried forward in the latest year. */
const carriedForwardArea = demoAuditableAreas.find(({kind}) => kind === 'assets')

/**
 * Records a year's risk assessment, in which two auditors score each auditable area. Scores fall over the years as
 * areas are audited.
 */
async function seedRiskAssessment(deps: Deps, year: number, day: Day): Promise<void> {
  const act = createBackdatedRunner(deps, day)
  const years = fiscalYearOf(deps.clock.today()) - year
  for (const account of ['chief-auditor', 'auditor'] as const)
    await act(account, async (tx) => {
      for (const row of await listYearAuditables(tx.db, await findAuditUnitId(tx), year)) {
        const thing = demoAuditableAreas.find(({name}) => name === row.name)
        if (!thing || (years === 0 && thing === carriedForwardArea)) continue
        const scores = thing.scores[account].map((score, at) =>
          years > 0 && at === 1 && score < 3 ? score + 1 : score,
        )
        const byFactor = Object.fromEntries(orderedRiskFactorKeys.map((key, at) => [key, scores[at] ?? 1]))
        const input = byFactor as Record<(typeof orderedRiskFactorKeys)[number], number>
        await scoreAuditableArea(tx, row.id, {...input, reason: thing.reason, evidence: null})
      }
    })
  const concluded = addDays(day, 7)
  await createBackdatedRunner(deps, concluded)('chief-auditor', async (tx) => {
    const unitId = await findAuditUnitId(tx)
    const left = (await listYearAuditables(tx.db, unitId, year)).filter(({risk}) => risk === null).map(({id}) => id)
    if (left.length > 0)
      await carryRiskScoresForward(tx, unitId, {year, things: left, reason: text.riskAssessment.carriedScoreReason})
    await concludeRiskAssessment(tx, unitId, {
      year,
      summary: text.riskAssessment.summary,
    })
  })
}

/** A one-page PDF that the demo uses as the scan of a signed approval slip. */
export const signedApprovalSlipPdf = Buffer.from(
  `%PDF-1.4
1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj
2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj
3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>endobj
4 0 obj<</Length 61>>stream
BT /F 18 Tf 72 760 Td (Decision slip of the example) Tj ET
endstream endobj
5 0 obj<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>endobj
trailer<</Root 1 0 R>>
%%EOF
`,
)

const approve = {outcome: 'approve', words: null, returnTo: null, version: 1} as const

export async function seedAuditPlanning(deps: Deps): Promise<void> {
  const year = fiscalYearOf(deps.clock.today())
  const before = (of: number, days: number): Day => addDays(fiscalYearStart(of), -days)
  await seedCharter(deps, year)
  await seedLongTermPlan(deps, year)
  const first = year - 2
  await seedUniverse(createBackdatedRunner(deps, before(first, 80)), first, 'typed')
  await seedRiskAssessment(deps, first, before(first, 50))
  await seedPlanApprovedOnPaper(deps, first, before(first, 12))
  await seedUniverse(createBackdatedRunner(deps, before(year - 1, 80)), year - 1, 'copied')
  await seedRiskAssessment(deps, year - 1, before(year - 1, 48))
  await seedReturnedPlan(deps, year - 1, before(year - 1, 20))
  await seedUniverse(createBackdatedRunner(deps, before(year, 75)), year, 'copied')
  await seedRiskAssessment(deps, year, before(year, 40))
  await seedLatePlan(deps, year)
}

async function seedCharter(deps: Deps, year: number): Promise<void> {
  const drafted = addDays(fiscalYearStart(year - 1), 60)
  const act = createBackdatedRunner(deps, drafted)
  const id = await act('chief-auditor', async (tx) => draftCharter(tx, await findAuditUnitId(tx), {text: charterText}))
  const approvalRequestId = await act('chief-auditor', (tx, then) =>
    proposeCharter(tx, then, id, {route: 'governor', note: null}),
  )
  await createBackdatedRunner(deps, addDays(drafted, 5))('governor', (tx, then) =>
    signApprovalRequest(tx, then, approvalRequestId, approve),
  )
  const published = addDays(drafted, 10)
  await createBackdatedRunner(deps, published)('chief-auditor', (tx) =>
    publishCharter(tx, id, {publishedOn: published, publishedLetter: 'มห 0017.6/ว 2210', version: 3}),
  )
  const reviewed = addDays(drafted, 30)
  await createBackdatedRunner(deps, reviewed)('chief-auditor', (tx) =>
    reviewCharter(tx, deps, id, {
      reviewedOn: reviewed,
      fiscalYear: year - 1,
      result: 'fit',
      note: text.charter.reviewNote,
      version: 4,
    }),
  )
}

async function seedLongTermPlan(deps: Deps, year: number): Promise<void> {
  const day = addDays(fiscalYearStart(year - 2), -40)
  const act = createBackdatedRunner(deps, day)
  const approvalRequestId = await act('chief-auditor', async (tx, then) => {
    const fromYear = year - 2
    const toYear = year + 1
    const strategy = text.longTermStrategy
    const id = await draftLongTermPlan(tx, await findAuditUnitId(tx), {fromYear, toYear, strategy})
    const known = await listAuditableAgencies(tx.db)
    for (const {thing, kind} of demoPlanItems) {
      const {agency, name, reason} = demoAuditableAreas[thing] ?? {agency: '', name: '', reason: ''}
      const agencyId = known.find((each) => each.name === agency)?.id ?? ''
      const years = [fromYear + (thing % 2), fromYear + 2 + (thing % 2)]
      await addLongTermItem(tx, id, {what: name, agencyId, auditableId: null, kind, years, why: reason})
    }
    return proposeLongTermPlan(tx, then, id, {route: 'governor', note: null})
  })
  await createBackdatedRunner(deps, addDays(day, 6))('governor', (tx, then) =>
    signApprovalRequest(tx, then, approvalRequestId, approve),
  )
}

/**
 * Creates a year's audit universe. The first year's universe is entered by hand; each later universe is copied from the
 * year before.
 */
async function seedUniverse(act: RunAsDemoAccount, year: number, how: 'typed' | 'copied'): Promise<void> {
  await act('chief-auditor', async (tx) => {
    const unitId = await findAuditUnitId(tx)
    if (how === 'copied') return void (await copyUniverseFromLastYear(tx, unitId, year))
    const known = new Map((await listAuditableAgencies(tx.db)).map(({id, name}) => [name, id]))
    for (const {agency, kind, name, source, budget, lastAuditedOn} of demoAuditableAreas)
      await addAuditable(tx, unitId, year, {
        agencyId: known.get(agency) ?? '',
        kind,
        name,
        budgetSource: source,
        budget: budget === null ? null : budget * 100,
        disbursed: null,
        contract: null,
        detail: null,
        lastAuditedOn,
        openFindings: null,
      })
  })
}

/**
 * Drafts an annual plan with its items. If `explains` is set, a reason is recorded for each high-risk area that is left
 * out.
 */
async function draftAnnualPlan(act: RunAsDemoAccount, year: number, explains: boolean): Promise<string> {
  return act('chief-auditor', async (tx) => {
    const unitId = await findAuditUnitId(tx)
    const planId = await createAnnualPlan(tx, unitId, year)
    const rows = await listYearAuditables(tx.db, unitId, year)
    const rowOf = (thing: number) => rows.find(({name}) => name === demoAuditableAreas[thing]?.name)
    for (const [at, {thing, kind, objective, months, personDays, budget}] of demoPlanItems.entries()) {
      const row = rowOf(thing)
      if (!row || (!explains && at === 3)) continue
      await addAnnualPlanItem(tx, planId, {
        what: text.plan.itemTitle(row.name),
        agencyId: row.agencyId,
        auditableId: row.id,
        kind,
        objective,
        why: demoAuditableAreas[thing]?.reason ?? null,
        months: [...months],
        times: 1,
        auditors: await firstTwoAuditorIds(tx),
        personDays,
        budget: budget * 100,
        orderedBy: null,
        orderLetter: null,
        orderedOn: null,
        version: 0,
      })
    }
    if (explains)
      for (const row of rows.filter(({risk, withinRemit}) => withinRemit === 1 && (risk ?? 0) >= 230))
        if (!demoPlanItems.some(({thing}) => rowOf(thing)?.id === row.id))
          await recordPlanOmission(tx, planId, row.id, {reason: text.plan.leftOutReason})
    return planId
  })
}

/** Adds one item for all districts of the round. It names the first district's area, and covers the others by name. */
async function addDistrictRoundItem(tx: Tx, planId: string, year: number): Promise<void> {
  const {area, objective} = districtRoundText
  const known = await listAuditableAgencies(tx.db)
  const [agencyId = '', ...otherAgencyIds] = roundDistricts.map(
    ({name}) => known.find((it) => it.name === name)?.id ?? '',
  )
  const areas = await listYearAuditables(tx.db, await findAuditUnitId(tx), year)
  await addAnnualPlanItem(tx, planId, {
    ...{what: text.plan.itemTitle(area.name), kind: 'financial', objective, why: area.reason, agencyId, otherAgencyIds},
    auditableId: areas.find((it) => it.agencyId === agencyId && it.name === area.name)?.id ?? null,
    ...{months: [5, 6], times: 1, auditors: await firstTwoAuditorIds(tx), personDays: 30, budget: 18_000_00},
    ...{orderedBy: null, orderLetter: null, orderedOn: null, version: 0},
  })
}

const firstTwoAuditorIds = async ({db, ability}: Tx): Promise<string[]> =>
  (await visibleAuditors(db, ability)).slice(0, 2).map(({id}) => id)

async function publish(deps: Deps, planId: string, day: Day, letter: string): Promise<void> {
  if (!isTodayOrEarlier(deps, day)) return
  await createBackdatedRunner(deps, day)('chief-auditor', (tx) =>
    publishPlan(tx, planId, {publishedOn: day, publishedLetter: letter}),
  )
}

/**
 * Seeds a plan that a deputy approved on paper, on delegated authority in the governor's absence. The front office
 * records the approval.
 */
async function seedPlanApprovedOnPaper(deps: Deps, year: number, day: Day): Promise<void> {
  const act = createBackdatedRunner(deps, day)
  const deputy = (await findOpenAccountId(deps.db, 'deputy-governor')) ?? ''
  const province = (await findUnitByName(deps.db, 'จ.มห'))?.id ?? ''
  const ordered = addDays(day, -20)
  const mandate = await createBackdatedRunner(deps, ordered)('front-office', (tx, then) =>
    recordMandate(tx, then, {
      kind: 'delegated',
      office: 'governor',
      unitId: province,
      accountId: deputy,
      position: 'รองผู้ว่าราชการจังหวัดมุกดาหาร',
      matters: ['annual-audit-plan'],
      limit: 5_000_000_00,
      agencies: [],
      orderNumber: text.delegationOrder(year - 1),
      orderedOn: ordered,
      fromDay: ordered,
      toDay: addDays(ordered, 90),
    }),
  )
  await createBackdatedRunner(deps, ordered)('governor', (tx) => confirmMandate(tx, mandate, {version: 1}))
  const planId = await draftAnnualPlan(createBackdatedRunner(deps, addDays(day, -6)), year, true)
  const approvalRequestId = await createBackdatedRunner(deps, addDays(day, -4))('chief-auditor', (tx, then) =>
    submitAnnualPlanForApproval(tx, then, planId, {route: 'governor', note: null}),
  )
  await act('front-office', async (tx, then) => {
    const input = {...approve, signer: deputy, signedOn: day}
    const {unitId} = await recordCurrentStepFromPaper(tx, then, approvalRequestId, input)
    await storeFile(tx, {
      name: text.plan.slipFileName,
      bytes: signedApprovalSlipPdf,
      subject: 'Decision',
      subjectId: approvalRequestId,
      unitId,
      field: 'scan',
    })
  })
  await publish(deps, planId, addDays(day, 8), 'มห 0017.6/ว 1874')
}

async function seedReturnedPlan(deps: Deps, year: number, day: Day): Promise<void> {
  const planId = await draftAnnualPlan(createBackdatedRunner(deps, addDays(day, -3)), year, true)
  await createBackdatedRunner(deps, addDays(day, -3))('chief-auditor', (tx) => addDistrictRoundItem(tx, planId, year))
  const send = (on: Day, note: string | null) =>
    createBackdatedRunner(deps, on)('chief-auditor', (tx, then) =>
      submitAnnualPlanForApproval(tx, then, planId, {route: 'governor', note}),
    )
  const first = await send(day, null)
  await createBackdatedRunner(deps, addDays(day, 2))('governor', (tx, then) =>
    signApprovalRequest(tx, then, first, {
      outcome: 'return',
      words: text.plan.returnComment,
      returnTo: '0',
      version: 1,
    }),
  )
  const second = await send(addDays(day, 6), text.plan.resubmissionNote)
  await createBackdatedRunner(deps, addDays(day, 9))('governor', (tx, then) =>
    signApprovalRequest(tx, then, second, approve),
  )
  await publish(deps, planId, addDays(day, 30), 'มห 0017.6/ว 1992')
}

/** Returns the date by which a year's example plan is approved, even if the approval was late. */
export const planInForceOn = (year: number): Day => addDays(fiscalYearStart(year), 2)

/** Seeds a plan that is approved two days after the legal deadline. */
async function seedLatePlan(deps: Deps, year: number): Promise<void> {
  const due = addDays(fiscalYearStart(year), -1)
  const planId = await draftAnnualPlan(createBackdatedRunner(deps, addDays(due, -5)), year, false)
  const approvalRequestId = await createBackdatedRunner(deps, addDays(due, -2))('chief-auditor', (tx, then) =>
    submitAnnualPlanForApproval(tx, then, planId, {route: 'governor', note: null}),
  )
  await createBackdatedRunner(deps, addDays(due, 2))('governor', (tx, then) =>
    signApprovalRequest(tx, then, approvalRequestId, approve),
  )
  await publish(deps, planId, addDays(due, 10), 'มห 0017.6/ว 2051')
}

const reason = text.plan.revisionReason

/**
 * Returns the step in which, after a flood, the governor approves a new version of the plan without its last two
 * audits of a single agency.
 */
export function buildPlanReductionDemoStep(deps: Deps, year: number): DatedStep {
  const on = addDays(fiscalYearEnd(year), -90)
  const act = createBackdatedRunner(deps, on)
  async function does() {
    const approvalRequestId = await act('chief-auditor', async (tx, then) => {
      const planId = (await findAnnualPlanByYear(tx.db, await findAuditUnitId(tx), year))?.id ?? ''
      await draftNextPlanEdition(tx, planId, {reason})
      const {edition} = await lockDraftAnnualPlan(tx, planId)
      const items = (await listPlanEditionItems(tx.db, edition.id)).filter(({otherAgencyIds}) => !otherAgencyIds)
      for (const {id, auditableId} of items.slice(-2)) {
        await removeAnnualPlanItem(tx, planId, id)
        await recordPlanOmission(tx, planId, auditableId ?? '', {reason})
      }
      return submitAnnualPlanForApproval(tx, then, planId, {route: 'governor', note: null})
    })
    await act('governor', (tx, then) =>
      signApprovalRequest(tx, then, approvalRequestId, {outcome: 'approve', words: null, returnTo: null, version: 1}),
    )
  }
  return {on, does}
}
