// What people do with the agreements of the example province, through the same actions as the pages use.

import type {Deps, Tx} from '#core'
import {agreements} from '#modules/performance/agreement/agreement.store.ts'
import {agreementSubject} from '#modules/performance/agreement/agreement.ts'
import {beginChange} from '#modules/performance/agreement/change.actions.ts'
import {proposeAgreement} from '#modules/performance/agreement/signing.actions.ts'
import {oneUnit} from '#modules/performance/decimal.ts'
import {
  addIndicator,
  changeIndicator,
  draftOf,
  setMeasurement,
} from '#modules/performance/indicator/indicator.actions.ts'
import type {IndicatorInput} from '#modules/performance/indicator/indicator.fields.ts'
import {indicatorsOf} from '#modules/performance/indicator/indicator.store.ts'
import {targetNames} from '#modules/performance/indicator/indicator.ts'
import {targetsOf} from '#modules/performance/indicator/measurement.ts'
import type {TypedRow} from '#modules/performance/report/grid.ts'
import {recordResults, sendReport, verifyReport, writeReport} from '#modules/performance/report/report.actions.ts'
import {readGrid, reportsOf} from '#modules/performance/report/report.store.ts'
import {openDecision, sign} from '#services/approvals'
import {addDays, type Day, fiscalYearStart} from '#thai'
import {as, onDay} from '../acting.ts'
import {type DemoIndicator, labels, type ReportedValue} from './agreement-indicators.ts'
import {agreementsText as text} from './texts/index.ts'

const units = (value: number): number => Math.round(value * oneUnit)

type AgreementDeedsInput = Pick<DemoIndicator, 'name' | 'weight' | 'measure' | 'direction' | 'dataSource'> & {
  targets: readonly number[]
}

/** The indicator as a form would send it. */
export const indicatorInput = ({weight, targets, ...rest}: AgreementDeedsInput): IndicatorInput => ({
  ...rest,
  ...targetsOfInput(targets.map(units)),
  weight: weight * 100,
  evidence: null,
  owner: null,
  version: 0,
})

const targetsOfInput = (targets: readonly number[]) =>
  Object.fromEntries(targetNames.map((name, at) => [name, targets[at] ?? null])) as Record<
    (typeof targetNames)[number],
    number | null
  >

/** Submits an agreement as `sender` (HR or the responsible official), and then has each signer sign in turn. */
export async function signedBy(deps: Deps, day: Day, id: string, signers: readonly string[], sender = 'hr-head') {
  const then = onDay(deps, day)
  const approvalRequestId = await as(then, sender, async (tx) => {
    const version = (await agreements.locked(tx, id, null)).version
    return proposeAgreement(tx, then, id, {note: null, version, signedOn: null})
  })
  for (const [at, account] of signers.entries()) {
    const laterDeps = onDay(deps, addDays(day, at * 2))
    await as(laterDeps, account, async (tx) => {
      const version = (await openDecision(tx.db, agreementSubject, id))?.version ?? 0
      await sign(tx, laterDeps, approvalRequestId, {outcome: 'sign', words: null, returnTo: null, version})
    })
  }
}

/** Adds an indicator to a draft, with its formula and the targets of its periods. */
export async function addMeasured(tx: Tx, agreementId: string, indicator: DemoIndicator): Promise<void> {
  const id = await addIndicator(tx, agreementId, indicatorInput(indicator))
  const {prorated = false, parts} = indicator
  if (!prorated && !parts) return
  const [numeratorName = null, denominatorName = null] = parts ?? []
  await setMeasurement(tx, agreementId, id, {
    prorated,
    targets: [],
    numeratorName,
    denominatorName,
    multiplier: '100',
    rollUp: parts ? 'sum' : null,
    version: 1,
  })
}

type ReportedRow = Pick<DemoIndicator, 'name' | 'note' | 'ownSource' | 'parts'> & {value: ReportedValue; outOf?: number}

function cellsOf({value, note, ownSource, parts, outOf}: ReportedRow): Omit<TypedRow, 'key'> {
  if (parts) return {rollUp: 'sum'}
  if (typeof value !== 'number') return {note: value === null ? (note ?? null) : null}
  return outOf
    ? {numerator: units((value * outOf) / 100), denominator: units(outOf)}
    : {value: units(value), note: ownSource ?? null}
}

const versionOf = async ({db}: Tx, id: string, period: number): Promise<number> =>
  (await reportsOf(db, id)).find((report) => report.period === period)?.version ?? 0

/** Records the known results of a period and, if `sends` is set, submits the period's report. */
export async function reported(
  deps: Deps,
  account: string,
  {id, period, sends}: {id: string; period: number; sends: boolean},
  values: readonly ReportedRow[],
): Promise<void> {
  await as(deps, account, async (tx) => {
    const known = new Map((await indicatorsOf(tx.db, id)).map((each) => [each.name, each.id]))
    const rows = values.map((row) => ({key: known.get(row.name) ?? '', ...cellsOf(row)}))
    const grid = await readGrid(tx.db, await agreements.locked(tx, id, null), period)
    await recordResults(tx, id, period, {rows, version: grid.version})
    if (!sends) return
    const version = await versionOf(tx, id, period)
    await writeReport(tx, id, period, {...labels, version})
    await sendReport(tx, deps, id, period, version + 1)
  })
}

export const verified = (deps: Deps, id: string, period: number) =>
  as(deps, 'hr-head', async (tx) => verifyReport(tx, id, period, await versionOf(tx, id, period)))

/** Amends an agreement in March: one indicator's targets are eased, and both sides sign the new version. */
export async function changedInMarch(deps: Deps, year: number, id: string, account: string): Promise<void> {
  const day = addDays(fiscalYearStart(year), 165)
  await as(onDay(deps, day), account, async (tx) => {
    const version = (await agreements.locked(tx, id, null)).version
    const reason = text.changeReason
    await beginChange(tx, id, {reason, version})
    const agreement = await agreements.locked(tx, id, null)
    const row = agreement && (await draftOf(tx.db, agreement))?.indicators.at(-1)
    if (!row) return
    const {name, weight, measure, direction, dataSource, evidence} = row
    const eased = targetsOfInput(targetsOf(row).map((target) => target + units(0.2)))
    const input = {name, weight, measure, direction, dataSource, evidence, ...eased, owner: null, version: row.version}
    await changeIndicator(tx, id, row.id, input)
  })
  await signedBy(deps, addDays(day, 2), id, [account, 'governor'])
}
