// Seeds the province's performance agreements: last year's with its scores, and this year's in progress. Both are
// cascaded to three agencies.

import type {Deps, Tx} from '#core'
import {draftAgreement} from '#modules/performance/agreement/agreement.actions.ts'
import {agreements} from '#modules/performance/agreement/agreement.store.ts'
import {setAgreementTerms} from '#modules/performance/agreement/change.actions.ts'
import {recordExternalPartySignature} from '#modules/performance/agreement/signing.actions.ts'
import {cascadeIndicator} from '#modules/performance/cascade/cascade.actions.ts'
import {addIndicator} from '#modules/performance/indicator/indicator.actions.ts'
import {listAgreementIndicators} from '#modules/performance/indicator/indicator.store.ts'
import {findUnitByName} from '#modules/personnel'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {createBackdatedDeps, runAsAccount} from '../acting.ts'
import {
  type DemoIndicator,
  demoAgencyAgreements,
  provinceIndicators,
  subordinateAgreements,
} from './agreement-indicators.ts'
import {
  addDemoIndicator,
  seedMidYearAgreementAmendment,
  seedPeriodResults,
  submitAndSignAgreement,
  toIndicatorFormInput,
  verifyDemoReport,
} from './agreement-steps.ts'
import {agreementsText as text} from './texts/index.ts'

export async function seedPerformanceAgreements(deps: Deps): Promise<void> {
  const year = fiscalYearOf(deps.clock.today())
  await seedLastYear(deps, year - 1)
  await seedThisYear(deps, year)
}

type SignedAgreements = {province: string; offices: {id: string; account: string}[]}

async function seedLastYear(deps: Deps, year: number): Promise<void> {
  const {province, offices} = await seedSignedAgreements(deps, year)
  const start = fiscalYearStart(year)
  await seedMidYearAgreementAmendment(deps, year, offices[0]?.id ?? '', 'unit-head')
  for (const [at, [period, day]] of [[6, 190] as const, [9, 281] as const, [12, 372] as const].entries()) {
    const then = addDays(start, day)
    if (then > deps.clock.today()) return
    for (const [place, {id, account}] of offices.entries()) {
      const {carries = [], own = []} = demoAgencyAgreements[place] ?? {}
      await seedPeriodResults(
        createBackdatedDeps(deps, then),
        account,
        {id, period, sends: true},
        reportedValues([...carries, ...own], at),
      )
      await verifyDemoReport(createBackdatedDeps(deps, then), id, period)
    }
    await seedPeriodResults(
      createBackdatedDeps(deps, addDays(then, 4)),
      'hr-head',
      {id: province, period, sends: true},
      reportedValues(provinceIndicators, at),
    )
    await verifyDemoReport(createBackdatedDeps(deps, addDays(then, 4)), province, period)
  }
}

const reportedValues = (rows: readonly Pick<DemoIndicator, 'name' | 'last'>[], at: number) =>
  rows.map((row) => ({...row, value: row.last[at]}))

/** After the first quarter one agency's report is verified, one is sent and one is a draft. */
async function seedThisYear(deps: Deps, year: number): Promise<void> {
  const {province, offices} = await seedSignedAgreements(deps, year)
  await seedSubordinateAgreements(deps, year, offices.find(({account}) => account === 'head-of-office')?.id ?? '')
  const then = addDays(fiscalYearStart(year), 98)
  if (then > deps.clock.today()) return
  for (const [place, {id, account}] of offices.entries()) {
    const {carries = [], own = []} = demoAgencyAgreements[place] ?? {}
    const rows = [...carries, ...own].map((row) => ({...row, value: row.now}))
    const sends = rows.every(({value}) => value !== undefined)
    await seedPeriodResults(createBackdatedDeps(deps, then), account, {id, period: 3, sends}, rows)
    if (place === 0) await verifyDemoReport(createBackdatedDeps(deps, then), id, 3)
  }
  const rows = provinceIndicators.map((row) => ({...row, value: row.now}))
  await seedPeriodResults(
    createBackdatedDeps(deps, addDays(then, 3)),
    'hr-head',
    {id: province, period: 3, sends: true},
    rows,
  )
}

/** Seeds a year's agreements, which are drafted, cascaded to the agencies and signed before the fiscal year begins. */
async function seedSignedAgreements(deps: Deps, year: number): Promise<SignedAgreements> {
  const start = fiscalYearStart(year)
  const drafted = createBackdatedDeps(deps, addDays(start, -25))
  const isQuarterly = year === fiscalYearOf(deps.clock.today())
  const found = await runAsAccount(drafted, 'hr-head', async (tx) => {
    const draft = async (kind: string, unit: string) => {
      const unitId = (await findUnitByName(tx.db, unit))?.id ?? null
      const id = await draftAgreement(tx, drafted, {kind, fiscalYear: year, unitId, official: null})
      if (isQuarterly) await reportEveryQuarter(tx, id)
      return id
    }
    const province = await draft('ministry.province', 'จ.มห')
    for (const each of provinceIndicators) await addDemoIndicator(tx, province, each)
    const above = new Map((await listAgreementIndicators(tx.db, province)).map(({id, name}) => [name, id]))
    const offices: SignedAgreements['offices'] = []
    for (const {account, unit, carries, own} of demoAgencyAgreements) {
      const id = await draft('governor.agency', unit)
      for (const {name, weight} of carries)
        await cascadeIndicator(tx, above.get(name) ?? '', {agreements: [id], weight: weight * 100})
      for (const each of own) await addIndicator(tx, id, toIndicatorFormInput(each))
      offices.push({id, account})
    }
    return {province, offices}
  })
  for (const {id, account} of found.offices)
    await submitAndSignAgreement(deps, addDays(start, -12), id, [account, 'governor'])
  await submitAndSignAgreement(deps, addDays(start, -8), found.province, ['governor'])
  await runAsAccount(createBackdatedDeps(deps, addDays(start, -3)), 'hr-head', async (tx) => {
    const version = (await agreements.locked(tx, found.province, null)).version
    const signature = {receiverName: text.receiver, signedOn: tx.today, version}
    await recordExternalPartySignature(tx, found.province, signature)
  })
  return found
}

/**
 * Sets an agreement to quarterly reporting. Each agreement chooses its reporting periods from those that its framework
 * allows.
 */
async function reportEveryQuarter(tx: Tx, id: string): Promise<void> {
  const row = await agreements.locked(tx, id, null)
  if (!row) return
  const {makerName, makerPost, receiverName, receiverPost, scale, version} = row
  const periods = ['3', '6', '9', '12']
  await setAgreementTerms(tx, id, {makerName, makerPost, receiverName, receiverPost, scale, periods, version})
}

/**
 * The Provincial Office passes indicators on to the head of a group and to one official, each in an agreement of their
 * own.
 */
async function seedSubordinateAgreements(deps: Deps, year: number, officeId: string): Promise<void> {
  const above = new Map((await listAgreementIndicators(deps.db, officeId)).map(({id, name}) => [name, id]))
  const day: Day = addDays(fiscalYearStart(year), -6)
  for (const {account, kind, carries, own} of subordinateAgreements) {
    const then = createBackdatedDeps(deps, day)
    const id = await runAsAccount(then, account, (tx) =>
      draftAgreement(tx, then, {kind, fiscalYear: year, unitId: null, official: null}),
    )
    await runAsAccount(then, 'hr-head', (tx) =>
      cascadeIndicator(tx, above.get(carries.name) ?? '', {agreements: [id], weight: carries.weight * 100}),
    )
    await runAsAccount(then, account, (tx) => addIndicator(tx, id, toIndicatorFormInput(own)))
    await submitAndSignAgreement(deps, day, id, ['head-of-office'], account)
  }
}
