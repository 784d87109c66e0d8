// The numbers of one register, the highest first.
import {canSome, type Translate} from '#core'
import {orNotFound} from '#lib'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {defineList, type ListColumn, translatedCodes} from '#services/lists'
import {confirmButton, idParam, withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {loadNumberedDocumentPaths} from './holders.ts'
import {canEditRegister} from './register.actions.ts'
import {listRegisterNumbers, type RegisterRow, visibleRegister} from './register.store.ts'
import {registerPath, registersPath, registerTitle} from './register.ts'
import type {NumberState, RegisterNumberTable} from './tables.ts'

/** `href` is the path of the numbered document, if the reader may read it. */
type ListedNumber = RegisterNumberTable & {href: string | null}

const tones = {taken: 'good', reserved: 'info', released: 'attention'} as const satisfies Record<NumberState, string>
const states = Object.keys(tones) as NumberState[]

const isWithheld = ({subject, href}: ListedNumber) => subject !== null && href === null

const buildColumns = ({year}: RegisterRow, t: Translate): ListColumn<ListedNumber>[] => [
  {name: 'number', label: t('register.number'), value: ({number}) => `${number}/${year}`, width: 'nowrap'},
  {
    name: 'label',
    label: t('register.label'),
    value: (row) => (row.state === 'taken' && isWithheld(row) ? t('register.hidden') : row.label),
    href: (row) => row.href,
    width: 'widest',
  },
  {
    name: 'reason',
    label: t('register.late.reason'),
    value: (row) => (isWithheld(row) ? null : row.reason),
    under: 'label',
  },
  {
    name: 'state',
    label: t('register.state.title'),
    value: (row) => row.state,
    ...translatedCodes(states, 'register.state', t),
    tone: (row) => tones[row.state],
    remarks: ({manner}) => [manner !== 'next' && t(`register.manner.${manner}`)],
  },
  {name: 'takenOn', label: t('register.takenOn'), kind: 'day', value: (row) => row.takenOn},
  {name: 'by', label: t('register.by'), value: (row) => row.recordedByName},
]

const listRowActions = (path: string, {state, subject, number, version}: ListedNumber, t: Translate) => [
  state === 'taken' && subject === null && {label: t('register.correct.title'), href: `${path}/entries/${number}`},
  state === 'reserved' &&
    confirmButton(
      {
        action: `${path}/reservations/${number}/removal`,
        label: t('register.release'),
        what: t('register.releaseWhat', {number}),
        version,
      },
      t,
    ),
]

export const registerNumberList = defineList<ListedNumber, RegisterRow>({
  path: registerPath(':id'),
  title: 'register.one',
  allows: (ability) => canSome(ability, 'read', 'Register'),
  load: async (ctx, {db}) => orNotFound(await visibleRegister(db, ctx.state.caller.ability, idParam(ctx))),
  isGrouped: false,
  exports: false,
  view: 'registers/show',
  open({deps, caller, ability, query, lang, t}, register) {
    const {state = null} = readFilters(query, {state: choiceFilter(states)})
    const path = registerPath(register.id)
    const canEdit = canEditRegister(ability, register.unitId)
    return {
      title: registerTitle(register, lang),
      columns: buildColumns(register, t),
      async readPage({before = ''}, limit) {
        const below = /^\d{1,7}$/.test(before) ? Number(before) : null
        const found = await listRegisterNumbers(deps.db, register.id, {state, below, limit: limit + 1})
        const numbers = found.slice(0, limit)
        const hrefs = await loadNumberedDocumentPaths(deps, ability, numbers)
        const last = found.length > limit ? numbers.at(-1) : undefined
        return {
          rows: numbers.map((row) => ({...row, href: hrefs.get(row.id) ?? null})),
          next: last ? {before: last.number} : null,
        }
      },
      rowActions: (row) => (canEdit ? listRowActions(path, row, t) : []),
      page: async () => ({
        above: [{label: t('register.title'), href: registersPath}],
        lead: t('register.standing', {last: register.lastNumber, next: register.lastNumber + 1}),
        add: canEdit && {label: t('register.enter.title'), href: `${path}/entries/new`},
        links: canEdit
          ? [
              {label: t('register.reserve.title'), href: `${path}/reservations/new`},
              {label: t('register.late.title'), href: `${path}/late-entries/new`},
              {label: t('register.settle.title'), href: `${path}/standing`},
              {label: t('register.rename.title'), href: `${path}/name`},
            ]
          : [],
        tabs: [null, ...states].map((each) => ({
          label: t(`register.state.${each ?? 'all'}`),
          href: withQuery(path, {state: each}),
          current: each === state,
        })),
        empty: {why: t('register.noNumbers')},
        slots: toHistoryViewModel(await loadTimeline(deps, caller, 'Register', register.id, lang)),
      }),
    }
  },
})
