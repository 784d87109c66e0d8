// Seeds the province's performance agreements: last year's with its scores, and this year's in progress. Both are
// cascaded to three agencies.

import type {Deps, Tx} from '#core'
import {draftAgreement} from '#modules/performance/agreement/agreement.actions.ts'
import {agreements} from '#modules/performance/agreement/agreement.store.ts'
import {settleTerms} from '#modules/performance/agreement/change.actions.ts'
import {recordOutsideSignature} from '#modules/performance/agreement/signing.actions.ts'
import {handOn} from '#modules/performance/cascade/hand-on.actions.ts'
import {addIndicator} from '#modules/performance/indicator/indicator.actions.ts'
import {indicatorsOf} from '#modules/performance/indicator/indicator.store.ts'
import {unitNamed} from '#modules/personnel'
import {addDays, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {as, onDay} from '../acting.ts'
import {addMeasured, changedInMarch, indicatorInput, reported, signedBy, verified} from './agreement-deeds.ts'
import {agencies, below, type DemoIndicator, ofProvince} from './agreement-indicators.ts'
import {agreementsText as text} from './texts/index.ts'

export async function agreementsDemo(deps: Deps): Promise<void> {
  const year = fiscalYearOf(deps.clock.today())
  await lastYear(deps, year - 1)
  await thisYear(deps, year)
}

type Promised = {province: string; offices: {id: string; account: string}[]}

async function lastYear(deps: Deps, year: number): Promise<void> {
  const {province, offices} = await promised(deps, year)
  const start = fiscalYearStart(year)
  await changedInMarch(deps, year, offices[0]?.id ?? '', 'unit-head')
  for (const [at, [period, day]] of [[6, 190] as const, [9, 281] as const, [12, 372] as const].entries()) {
    const then = addDays(start, day)
    if (then > deps.clock.today()) return
    for (const [place, {id, account}] of offices.entries()) {
      const {carries = [], own = []} = agencies[place] ?? {}
      await reported(onDay(deps, then), account, {id, period, sends: true}, reportedValues([...carries, ...own], at))
      await verified(onDay(deps, then), id, period)
    }
    await reported(
      onDay(deps, addDays(then, 4)),
      'hr-head',
      {id: province, period, sends: true},
      reportedValues(ofProvince, at),
    )
    await verified(onDay(deps, addDays(then, 4)), province, period)
  }
}

const reportedValues = (rows: readonly Pick<DemoIndicator, 'name' | 'last'>[], at: number) =>
  rows.map((row) => ({...row, value: row.last[at]}))

/** After the first quarter one agency's report is verified, one is sent and one is a draft. */
async function thisYear(deps: Deps, year: number): Promise<void> {
  const {province, offices} = await promised(deps, year)
  await carriedBelow(deps, year, offices.find(({account}) => account === 'head-of-office')?.id ?? '')
  const then = addDays(fiscalYearStart(year), 98)
  if (then > deps.clock.today()) return
  for (const [place, {id, account}] of offices.entries()) {
    const {carries = [], own = []} = agencies[place] ?? {}
    const rows = [...carries, ...own].map((row) => ({...row, value: row.now}))
    const sends = rows.every(({value}) => value !== undefined)
    await reported(onDay(deps, then), account, {id, period: 3, sends}, rows)
    if (place === 0) await verified(onDay(deps, then), id, 3)
  }
  const rows = ofProvince.map((row) => ({...row, value: row.now}))
  await reported(onDay(deps, addDays(then, 3)), 'hr-head', {id: province, period: 3, sends: true}, rows)
}

/** Seeds a year's agreements, which are drafted, cascaded to the agencies and signed before the fiscal year begins. */
async function promised(deps: Deps, year: number): Promise<Promised> {
  const start = fiscalYearStart(year)
  const drafted = onDay(deps, addDays(start, -25))
  const isQuarterly = year === fiscalYearOf(deps.clock.today())
  const found = await as(drafted, 'hr-head', async (tx) => {
    const draft = async (kind: string, unit: string) => {
      const unitId = (await unitNamed(tx.db, unit))?.id ?? null
      const id = await draftAgreement(tx, drafted, {kind, fiscalYear: year, unitId, official: null})
      if (isQuarterly) await reportEveryQuarter(tx, id)
      return id
    }
    const province = await draft('ministry.province', 'จ.มห')
    for (const each of ofProvince) await addMeasured(tx, province, each)
    const above = new Map((await indicatorsOf(tx.db, province)).map(({id, name}) => [name, id]))
    const offices: Promised['offices'] = []
    for (const {account, unit, carries, own} of agencies) {
      const id = await draft('governor.agency', unit)
      for (const {name, weight} of carries)
        await handOn(tx, above.get(name) ?? '', {agreements: [id], weight: weight * 100})
      for (const each of own) await addIndicator(tx, id, indicatorInput(each))
      offices.push({id, account})
    }
    return {province, offices}
  })
  for (const {id, account} of found.offices) await signedBy(deps, addDays(start, -12), id, [account, 'governor'])
  await signedBy(deps, addDays(start, -8), found.province, ['governor'])
  await as(onDay(deps, addDays(start, -3)), 'hr-head', async (tx) => {
    const version = (await agreements.locked(tx, found.province, null)).version
    const signature = {receiverName: text.receiver, signedOn: tx.today, version}
    await recordOutsideSignature(tx, found.province, signature)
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
  await settleTerms(tx, id, {makerName, makerPost, receiverName, receiverPost, scale, periods, version})
}

/**
 * The Provincial Office passes indicators on to the head of a group and to one official, each in an agreement of their
 * own.
 */
async function carriedBelow(deps: Deps, year: number, officeId: string): Promise<void> {
  const above = new Map((await indicatorsOf(deps.db, officeId)).map(({id, name}) => [name, id]))
  const day: Day = addDays(fiscalYearStart(year), -6)
  for (const {account, kind, carries, own} of below) {
    const then = onDay(deps, day)
    const id = await as(then, account, (tx) =>
      draftAgreement(tx, then, {kind, fiscalYear: year, unitId: null, official: null}),
    )
    await as(then, 'hr-head', (tx) =>
      handOn(tx, above.get(carries.name) ?? '', {agreements: [id], weight: carries.weight * 100}),
    )
    await as(then, account, (tx) => addIndicator(tx, id, indicatorInput(own)))
    await signedBy(deps, day, id, ['head-of-office'], account)
  }
}
