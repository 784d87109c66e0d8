// Helpers that take the demo's performance agreements through their workflow, such as submitting and signing. They call
// the same actions as the web pages.

import type {Deps, Tx} from '#core'
import {agreements} from '#modules/performance/agreement/agreement.store.ts'
import {agreementSubject} from '#modules/performance/agreement/agreement.ts'
import {beginAgreementChange} from '#modules/performance/agreement/change.actions.ts'
import {proposeAgreement} from '#modules/performance/agreement/signing.actions.ts'
import {indicatorValueScale} from '#modules/performance/decimal.ts'
import {
  addIndicator,
  changeIndicator,
  findAgreementDraft,
  setIndicatorMeasurement,
} from '#modules/performance/indicator/indicator.actions.ts'
import type {IndicatorInput} from '#modules/performance/indicator/indicator.fields.ts'
import {listAgreementIndicators} from '#modules/performance/indicator/indicator.store.ts'
import {targetFieldNames} from '#modules/performance/indicator/indicator.ts'
import {parseYearlyTargets} from '#modules/performance/indicator/measurement.ts'
import type {ResultGridRowInput} from '#modules/performance/report/grid.ts'
import {
  saveAgreementReportText,
  saveResultGrid,
  submitAgreementReport,
  verifyReport,
} from '#modules/performance/report/report.actions.ts'
import {listAgreementReports, loadResultGrid} from '#modules/performance/report/report.store.ts'
import {findOpenDecision, signApprovalRequest} from '#services/approvals'
import {addDays, type Day, fiscalYearStart} from '#thai'
import {createBackdatedDeps, runAsAccount} from '../acting.ts'
import {type DemoIndicator, demoReportNarrative, type ReportedValue} from './agreement-indicators.ts'
import {agreementsText as text} from './texts/index.ts'

const toStoredUnits = (value: number): number => Math.round(value * indicatorValueScale)

type IndicatorDefinition = Pick<DemoIndicator, 'name' | 'weight' | 'measure' | 'direction' | 'dataSource'> & {
  targets: readonly number[]
}

/** The indicator as a form would send it. */
export const toIndicatorFormInput = ({weight, targets, ...rest}: IndicatorDefinition): IndicatorInput => ({
  ...rest,
  ...targetsOfInput(targets.map(toStoredUnits)),
  weight: weight * 100,
  evidence: null,
  owner: null,
  version: 0,
})

const targetsOfInput = (targets: readonly number[]) =>
  Object.fromEntries(targetFieldNames.map((name, at) => [name, targets[at] ?? null])) as Record<
    (typeof targetFieldNames)[number],
    number | null
  >

/** Submits an agreement as `sender` (HR or the responsible official), and then has each signer sign in turn. */
export async function submitAndSignAgreement(
  deps: Deps,
  day: Day,
  id: string,
  signers: readonly string[],
  sender = 'hr-head',
) {
  const then = createBackdatedDeps(deps, day)
  const approvalRequestId = await runAsAccount(then, sender, async (tx) => {
    const version = (await agreements.locked(tx, id, null)).version
    return proposeAgreement(tx, then, id, {note: null, version, signedOn: null})
  })
  for (const [at, account] of signers.entries()) {
    const laterDeps = createBackdatedDeps(deps, addDays(day, at * 2))
    await runAsAccount(laterDeps, account, async (tx) => {
      const version = (await findOpenDecision(tx.db, agreementSubject, id))?.version ?? 0
      await signApprovalRequest(tx, laterDeps, approvalRequestId, {
        outcome: 'sign',
        words: null,
        returnTo: null,
        version,
      })
    })
  }
}

/** Adds an indicator to a draft, with its formula and the targets of its periods. */
export async function addDemoIndicator(tx: Tx, agreementId: string, indicator: DemoIndicator): Promise<void> {
  const id = await addIndicator(tx, agreementId, toIndicatorFormInput(indicator))
  const {prorated = false, parts} = indicator
  if (!prorated && !parts) return
  const [numeratorName = null, denominatorName = null] = parts ?? []
  await setIndicatorMeasurement(tx, agreementId, id, {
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

function toResultCells({value, note, ownSource, parts, outOf}: ReportedRow): Omit<ResultGridRowInput, 'key'> {
  if (parts) return {rollUp: 'sum'}
  if (typeof value !== 'number') return {note: value === null ? (note ?? null) : null}
  return outOf
    ? {numerator: toStoredUnits((value * outOf) / 100), denominator: toStoredUnits(outOf)}
    : {value: toStoredUnits(value), note: ownSource ?? null}
}

const versionOf = async ({db}: Tx, id: string, period: number): Promise<number> =>
  (await listAgreementReports(db, id)).find((report) => report.period === period)?.version ?? 0

/** Records the known results of a period and, if `sends` is set, submits the period's report. */
export async function seedPeriodResults(
  deps: Deps,
  account: string,
  {id, period, sends}: {id: string; period: number; sends: boolean},
  values: readonly ReportedRow[],
): Promise<void> {
  await runAsAccount(deps, account, async (tx) => {
    const known = new Map((await listAgreementIndicators(tx.db, id)).map((each) => [each.name, each.id]))
    const rows = values.map((row) => ({key: known.get(row.name) ?? '', ...toResultCells(row)}))
    const grid = await loadResultGrid(tx.db, await agreements.locked(tx, id, null), period)
    await saveResultGrid(tx, id, period, {rows, version: grid.version})
    if (!sends) return
    const version = await versionOf(tx, id, period)
    await saveAgreementReportText(tx, id, period, {...demoReportNarrative, version})
    await submitAgreementReport(tx, deps, id, period, version + 1)
  })
}

export const verifyDemoReport = (deps: Deps, id: string, period: number) =>
  runAsAccount(deps, 'hr-head', async (tx) => verifyReport(tx, id, period, await versionOf(tx, id, period)))

/** Amends an agreement in March: one indicator's targets are eased, and both sides sign the new version. */
export async function seedMidYearAgreementAmendment(
  deps: Deps,
  year: number,
  id: string,
  account: string,
): Promise<void> {
  const day = addDays(fiscalYearStart(year), 165)
  await runAsAccount(createBackdatedDeps(deps, day), account, async (tx) => {
    const version = (await agreements.locked(tx, id, null)).version
    const reason = text.changeReason
    await beginAgreementChange(tx, id, {reason, version})
    const agreement = await agreements.locked(tx, id, null)
    const row = agreement && (await findAgreementDraft(tx.db, agreement))?.indicators.at(-1)
    if (!row) return
    const {name, weight, measure, direction, dataSource, evidence} = row
    const eased = targetsOfInput(parseYearlyTargets(row).map((target) => target + toStoredUnits(0.2)))
    const input = {name, weight, measure, direction, dataSource, evidence, ...eased, owner: null, version: row.version}
    await changeIndicator(tx, id, row.id, input)
  })
  await submitAndSignAgreement(deps, addDays(day, 2), id, [account, 'governor'])
}
