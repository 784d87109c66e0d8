import {type Ability, canSome, type Translate} from '#core'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatNumber, formatYear, type Lang} from '#thai'
import {buildPager, type Column, confirmButton, listPage, pageHead, withQuery} from '#web'
import {canEditRegister} from './register.actions.ts'
import type {RegisterRow} from './register.store.ts'
import {registerPath, registersPath} from './register.ts'
import type {NumberState, RegisterNumberTable} from './tables.ts'

const tones = {taken: 'good', reserved: 'info', released: 'attention'} as const satisfies Record<NumberState, string>
export const registerNumberStates = Object.keys(tones) as NumberState[]

const nameOf = ({nameTh, nameEn}: Pick<RegisterRow, 'nameTh' | 'nameEn'>, lang: Lang): string =>
  lang === 'th' ? nameTh : nameEn

export const registerTitle = (row: RegisterRow, lang: Lang): string =>
  `${nameOf(row, lang)} ${formatYear(row.year, lang, 'long')}`

type RegisterListData = {
  rows: readonly RegisterRow[]
  counts: ReadonlyMap<string, ReadonlyMap<string, number>>
  /**
   * The year for which this user may create the missing document number registers, or null if there is no such year.
   */
  toBegin: number | null
}

export function registersPage({rows, counts, toBegin}: RegisterListData, ability: Ability, lang: Lang, t: Translate) {
  const place = {
    ...pageHead(t('register.title')),
    lead: t('register.lead'),
    begin:
      toBegin === null
        ? null
        : confirmButton(
            {
              action: registersPath,
              label: t('register.begin', {year: toBegin}),
              what: t('register.beginWhat', {year: toBegin}),
            },
            t,
          ),
    addKind: canSome(ability, 'edit', 'Register') ? `${registersPath}/new` : null,
    empty: {why: t('register.none'), todo: t('register.noneTodo'), action: null},
  }
  const items = rows.map((row) => ({
    id: row.id,
    href: registerPath(row.id),
    name: nameOf(row, lang),
    year: row.year,
    last: row.lastNumber,
    reserved: counts.get(row.id)?.get('reserved') ?? 0,
    released: counts.get(row.id)?.get('released') ?? 0,
  }))
  const columns: Column<(typeof items)[number]>[] = [
    {label: 'register.year', of: ({year}) => t('date.bothYears', {year}), as: 'number'},
    {label: 'register.last', of: ({last}) => String(last), as: 'number'},
    {label: 'register.reserved', of: ({reserved}) => formatNumber(reserved), as: 'number'},
    {label: 'register.released', of: ({released}) => formatNumber(released), as: 'number'},
  ]
  return listPage(place, 'register.one', items, columns, t)
}

type RegisterPageData = {
  row: RegisterRow
  numbers: readonly RegisterNumberTable[]
  state: NumberState | null
  below: number | null
  more: boolean
  /** The URL path of each numbered document that the user may read, keyed by the id of its register entry. */
  hrefs: ReadonlyMap<string, string>
  history: RecordTimeline
}

export function registerPage(shown: RegisterPageData, ability: Ability, lang: Lang, t: Translate) {
  const {row, numbers, state, below, more, hrefs, history} = shown
  const canEdit = canEditRegister(ability, row.unitId)
  const path = registerPath(row.id)
  const next = more ? withQuery(path, {state, below: numbers.at(-1)?.number ?? 0}) : null
  return {
    ...pageHead(registerTitle(row, lang), {label: t('register.title'), href: registersPath}),
    lead: t('register.standing', {last: row.lastNumber, next: row.lastNumber + 1}),
    enter: canEdit ? `${path}/entries/new` : null,
    menu: canEdit
      ? [
          {label: t('register.reserve.title'), href: `${path}/reservations/new`, icon: 'flag'},
          {label: t('register.late.title'), href: `${path}/late-entries/new`, icon: 'history'},
          {label: t('register.settle.title'), href: `${path}/standing`, icon: 'settings'},
          {label: t('register.rename.title'), href: `${path}/name`, icon: 'settings'},
        ]
      : [],
    tabs: [null, ...registerNumberStates].map((each) => ({
      label: t(`register.state.${each ?? 'all'}`),
      href: each === null ? path : `${path}?state=${each}`,
      current: each === state,
    })),
    tabsLabel: t('register.state.title'),
    items: numbers.map((each) => ({
      id: each.id,
      number: `${each.number}/${row.year}`,
      badge: {tone: tones[each.state], label: t(`register.state.${each.state}`)},
      manner: each.manner === 'next' ? null : t(`register.manner.${each.manner}`),
      label: each.state === 'taken' && each.subject !== null && !hrefs.has(each.id) ? t('register.hidden') : each.label,
      href: hrefs.get(each.id) ?? null,
      day: each.takenOn,
      by: each.recordedByName,
      reason: each.subject !== null && !hrefs.has(each.id) ? null : each.reason,
      correct: canEdit && each.state === 'taken' && each.subject === null ? `${path}/entries/${each.number}` : null,
      release:
        canEdit && each.state === 'reserved'
          ? confirmButton(
              {
                action: `${path}/reservations/${each.number}/removal`,
                label: t('register.release'),
                what: t('register.releaseWhat', {number: each.number}),
                version: each.version,
              },
              t,
            )
          : null,
    })),
    next,
    total: null,
    pager: buildPager(below === null ? null : withQuery(path, {state}), next),
    empty: {why: t('register.noNumbers'), todo: null, action: null},
    ...toHistoryViewModel(history),
  }
}
