import {can} from '#core'
import {fullName} from '#thai'
import {buildPager, pageHead, withQuery} from '#web'
import {appraisalFormPath, appraisalSubject} from '../../appraisal/appraisal.ts'
import {appraisalsPath, formatAppraisalRoundName} from '../../round/round.ts'
import {
  appraisalProgressPath,
  bulkPaperSignaturesPath,
  type CalibrationUnitDirectory,
  findOfficeLabel,
  pendingAppraisalsPath,
} from '../calibration.ts'
import type {CalibrationRound} from '../calibration-rounds.store.ts'
import type {CalibrationContext} from '../round-selection.ts'
import {appraisalSteps, getAppraisalStepDueDate, isAppraisalStepOverdue, paperSignaturePermissions} from '../step.ts'
import type {PendingAppraisalRow} from './waiting.store.ts'
import {formatNextActorName, getNextActorOfficialId} from './waiting.ts'

export const pendingAppraisalsPageSize = 50

export type PendingAppraisalsPageData = {
  round: CalibrationRound
  /** The page's rows, plus one extra row if another page follows. */
  rows: readonly PendingAppraisalRow[]
  directory: CalibrationUnitDirectory
  /** The ids of the forms that this reader may open. */
  readable: ReadonlySet<string>
  /**
   * The IDs of the officials who have an account. The others cannot see their pending tasks in Mukda, and must be
   * notified another way.
   */
  withAccount: ReadonlySet<string>
}

/**
 * Builds the page `/appraisal/waiting`, which lists the appraisals pending at a step and the person responsible for
 * each.
 */
export function pendingAppraisalsPage(
  {round, rows, directory, readable, withAccount}: PendingAppraisalsPageData,
  {asked: params, reader}: CalibrationContext,
) {
  const {ability, today, t} = reader
  const {step, unit, after} = params
  const shown = rows.slice(0, pendingAppraisalsPageSize)
  const isWithoutAccount = (officialId: string | null) => officialId !== null && !withAccount.has(officialId)
  const fields = {round: round.id, step, unit}
  const next =
    rows.length > pendingAppraisalsPageSize
      ? withQuery(pendingAppraisalsPath, {...fields, after: shown.at(-1)?.id ?? null})
      : null
  const office = findOfficeLabel(directory, unit)
  const title = t(`calibration.progress.step.${step}`)
  const late = isAppraisalStepOverdue(step, round, today)
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: t('calibration.progress.title'), href: withQuery(appraisalProgressPath, {round: round.id})},
    ),
    lead: t(late ? 'calibration.waiting.late' : 'calibration.waiting.lead', {
      round: formatAppraisalRoundName(round, reader),
      day: getAppraisalStepDueDate(step, round),
    }),
    tabsLabel: t('calibration.waiting.steps'),
    tabs: appraisalSteps.map((each) => ({
      label: t(`calibration.progress.column.${each}`),
      href: withQuery(pendingAppraisalsPath, {...fields, step: each}),
      current: each === step,
    })),
    chips: office === null ? [] : [{label: office, href: withQuery(pendingAppraisalsPath, {...fields, unit: null})}],
    clear: withQuery(pendingAppraisalsPath, {...fields, unit: null}),
    items: shown.map((row) => ({
      id: row.id,
      href: readable.has(row.id) ? appraisalFormPath(row.id) : null,
      name: fullName(row),
      position: row.positionTitle,
      unit: findOfficeLabel(directory, row.unitId) ?? '',
      waitsFor: formatNextActorName(step, row, t),
      noAccount: isWithoutAccount(getNextActorOfficialId(step, row)),
    })),
    signed:
      (step === 'review' || step === 'acknowledge') &&
      shown.some((row) => can(ability, paperSignaturePermissions[step], appraisalSubject, row))
        ? {href: withQuery(bulkPaperSignaturesPath, {...fields, after}), label: t(`calibration.signed.${step}.title`)}
        : null,
    next,
    total: null,
    pager: buildPager(after === null ? null : withQuery(pendingAppraisalsPath, fields), next),
    export: shown.length > 0 ? {href: withQuery(`${pendingAppraisalsPath}/export.xlsx`, fields), count: null} : null,
    empty: {why: t('calibration.waiting.none'), todo: null, action: null},
  }
}
