// What people do with the agreements of the example province, through the same actions as the pages use.

import type {Deps} from '#core'
import {agreements} from '#modules/performance/agreement/agreement.store.ts'
import {agreementSubject} from '#modules/performance/agreement/agreement.ts'
import {beginChange} from '#modules/performance/agreement/change.actions.ts'
import {proposeAgreement} from '#modules/performance/agreement/signing.actions.ts'
import {oneUnit} from '#modules/performance/decimal.ts'
import {draftOf} from '#modules/performance/indicator/draft.actions.ts'
import {changeIndicator} from '#modules/performance/indicator/indicator.actions.ts'
import type {IndicatorInput} from '#modules/performance/indicator/indicator.fields.ts'
import {indicatorsOf} from '#modules/performance/indicator/indicator.store.ts'
import {targetNames, targetsOf} from '#modules/performance/indicator/indicator.ts'
import {recordResult} from '#modules/performance/indicator/result.actions.ts'
import {sendReport, writeReport} from '#modules/performance/report/report.actions.ts'
import {reportsOf} from '#modules/performance/report/report.store.ts'
import {openDecision, sign} from '#services/approvals'
import {addDays, type Day, fiscalYearStart} from '#thai'
import {type DemoIndicator, labels, type ReportedValue} from './agreement-indicators.ts'
import {as, onDay} from './calibration-on-day.ts'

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

/** HR, or the official who gives the agreement, sends it; then each side signs in turn. */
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

/** Records the results that are known for a period and, with `sends`, the report on it. */
export async function reported(
  deps: Deps,
  account: string,
  {id, period, sends}: {id: string; period: number; sends: boolean},
  rows: readonly {name: string; value: ReportedValue; note?: string | undefined}[],
): Promise<void> {
  await as(deps, account, async (tx) => {
    const known = new Map((await indicatorsOf(tx.db, id)).map((each) => [each.name, each.id]))
    for (const {name, value, note = null} of rows) {
      if (value === undefined) continue
      const result = {value: value === null ? null : units(value), note, version: 0}
      await recordResult(tx, known.get(name) ?? '', period, result, [])
    }
    if (!sends) return
    const version = (await reportsOf(tx.db, id)).find((report) => report.period === period)?.version ?? 0
    await writeReport(tx, id, period, {...labels, version})
    await sendReport(tx, deps, id, period, version + 1)
  })
}

/** In March one side cannot keep its promise, and both agree on easier targets. */
export async function changedInMarch(deps: Deps, year: number, id: string, account: string): Promise<void> {
  const day = addDays(fiscalYearStart(year), 165)
  await as(onDay(deps, day), account, async (tx) => {
    const version = (await agreements.locked(tx, id, null)).version
    const reason = 'ระบบเบิกจ่ายปรับปรุงใหม่ ใช้เวลาตรวจรายการมากกว่าที่ประมาณไว้'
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
