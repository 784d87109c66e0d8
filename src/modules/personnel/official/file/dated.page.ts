// The tables of an official's postings, pay and status with their days. Corrected rows are marked.

import type {Translate} from '#core'
import {formatBaht, formatDay, formatInstant, type Lang} from '#thai'
import {confirmButton} from '#web'
import type {Dated} from '../../tables.ts'
import type {Directory} from '../../unit/unit-directory.ts'
import {officialPath, postName} from '../official.ts'
import {pastChanges} from '../official-correction.ts'
import type {DatedKind, DatedRows} from '../official-file.store.ts'
import type {OfficialSummary} from './read-file.ts'

export type DatedContext = {t: Translate; lang: Lang; may(field: string): boolean; keeps: boolean}

/**
 * One table for each kind with something to tell that the reader may see. `since` is null if the first day is not
 * known.
 */
export function datedTablesOf({row, rows, directory}: OfficialSummary, locale: DatedContext) {
  const {t, may} = locale
  const kinds: DatedKind[] = ['posting', ...(may('salary') ? ['salary' as const] : []), 'status']
  return kinds
    .filter((kind) => tellsMore(rows[kind]))
    .map((kind) => ({
      kind,
      title: t(`official.dated.${kind}`),
      heading: t(`official.dated.what.${kind}`),
      rows: tableRows(row.id, kind, rows, directory, locale),
    }))
}

/** A single row without a first day adds nothing to what the page shows anyway. */
const tellsMore = (rows: readonly Dated[]): boolean => rows.length > 1 || rows[0]?.validFrom != null

function tableRows(officialId: string, kind: DatedKind, all: DatedRows, directory: Directory, locale: DatedContext) {
  const holding = all[kind].find(({supersededAt, pending}) => supersededAt === null && pending === 0)
  return all[kind].map((each) => ({
    id: each.id,
    since: each.validFrom,
    ...describeRow(kind, each, directory, locale),
    recordedAt: each.recordedAt,
    superseded: each.supersededAt !== null,
    state: stateOf(each, each === holding, locale),
    note: each.supersededAt ? locale.t('official.dated.supersededAt', {at: each.supersededAt}) : null,
    mistake:
      locale.keeps && pastChanges(all[kind]).includes(each)
        ? `${officialPath(officialId)}/changes/${each.id}/withdrawal`
        : null,
    withdrawal: locale.keeps && isForthcoming(each) ? withdrawalOf(officialId, each, locale) : null,
  }))
}

const isForthcoming = ({pending, supersededAt}: Dated): boolean => pending === 1 && supersededAt === null

export function describeRow(
  kind: DatedKind,
  row: DatedRows[DatedKind][number],
  directory: Directory,
  {t}: Pick<DatedContext, 't'>,
) {
  if ('salary' in row)
    return {
      what: row.salary === null ? t('layout.none') : `${formatBaht(row.salary)} ${t('form.moneyUnit')}`,
      where: null,
    }
  if ('status' in row) return {what: row.status, where: null}
  if (kind !== 'posting' || !('unitId' in row)) return {what: '', where: null}
  const number = row.positionNumber ? t('official.dated.number', {number: row.positionNumber}) : null
  const post = postName(row) || t('official.dated.noPost')
  return {what: [post, number].filter(Boolean).join(' · '), where: directory.get(row.unitId)?.label ?? null}
}

function stateOf(row: Dated, isCurrent: boolean, {t}: DatedContext) {
  if (row.supersededAt !== null) return {label: t('official.dated.superseded'), tone: 'neutral'}
  if (row.pending === 1) return {label: t('official.dated.forthcoming'), tone: 'info'}
  return isCurrent ? {label: t('official.dated.current'), tone: 'good'} : null
}

function withdrawalOf(officialId: string, {id, validFrom, recordedAt}: Dated, {t, lang}: DatedContext) {
  const day = validFrom === null ? '' : formatDay(validFrom, lang, 'long')
  return confirmButton(
    {
      action: `${officialPath(officialId)}/forthcoming/${id}/withdrawal`,
      label: t('official.dated.withdraw'),
      what: t('official.dated.withdrawWhat', {day, at: formatInstant(recordedAt, lang)}),
      follows: [t('official.dated.withdrawFollows')],
    },
    t,
  )
}
