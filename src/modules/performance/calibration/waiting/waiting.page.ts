import {can} from '#core'
import {fullName} from '#thai'
import {pageHead, pagerOf, withQuery} from '#web'
import {appraisalSubject, formPath} from '../../appraisal/appraisal.ts'
import {appraisalsPath, roundName} from '../../round/round.ts'
import {type Directory, officeNamed, progressPath, signedPath, waitingPath} from '../calibration.ts'
import type {Reading} from '../round-read.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import {dueOn, isLate, recordedBy, steps} from '../step.ts'
import type {WaitingRow} from './waiting.store.ts'
import {waitsFor, waitsForOfficial} from './waiting.ts'

export const pageSize = 50

export type WaitingRead = {
  round: FollowedRound
  /** The page's rows, plus one extra row if another page follows. */
  rows: readonly WaitingRow[]
  directory: Directory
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
export function waitingPage(
  {round, rows, directory, readable, withAccount}: WaitingRead,
  {asked: params, reader}: Reading,
) {
  const {ability, today, t} = reader
  const {step, unit, after} = params
  const shown = rows.slice(0, pageSize)
  const isWithoutAccount = (officialId: string | null) => officialId !== null && !withAccount.has(officialId)
  const fields = {round: round.id, step, unit}
  const next = rows.length > pageSize ? withQuery(waitingPath, {...fields, after: shown.at(-1)?.id ?? null}) : null
  const office = officeNamed(directory, unit)
  const title = t(`calibration.progress.step.${step}`)
  const late = isLate(step, round, today)
  return {
    ...pageHead(
      title,
      {label: t('appraisalRound.many'), href: appraisalsPath},
      {label: t('calibration.progress.title'), href: withQuery(progressPath, {round: round.id})},
    ),
    lead: t(late ? 'calibration.waiting.late' : 'calibration.waiting.lead', {
      round: roundName(round, reader),
      day: dueOn(step, round),
    }),
    tabsLabel: t('calibration.waiting.steps'),
    tabs: steps.map((each) => ({
      label: t(`calibration.progress.column.${each}`),
      href: withQuery(waitingPath, {...fields, step: each}),
      current: each === step,
    })),
    chips: office === null ? [] : [{label: office, href: withQuery(waitingPath, {...fields, unit: null})}],
    clear: withQuery(waitingPath, {...fields, unit: null}),
    items: shown.map((row) => ({
      id: row.id,
      href: readable.has(row.id) ? formPath(row.id) : null,
      name: fullName(row),
      position: row.positionTitle,
      unit: officeNamed(directory, row.unitId) ?? '',
      waitsFor: waitsFor(step, row, t),
      noAccount: isWithoutAccount(waitsForOfficial(step, row)),
    })),
    signed:
      (step === 'review' || step === 'acknowledge') &&
      shown.some((row) => can(ability, recordedBy[step], appraisalSubject, row))
        ? {href: withQuery(signedPath, {...fields, after}), label: t(`calibration.signed.${step}.title`)}
        : null,
    next,
    total: null,
    pager: pagerOf(after === null ? null : withQuery(waitingPath, fields), next),
    export: shown.length > 0 ? {href: withQuery(`${waitingPath}/export.xlsx`, fields), count: null} : null,
    empty: {why: t('calibration.waiting.none'), todo: null, action: null},
  }
}
