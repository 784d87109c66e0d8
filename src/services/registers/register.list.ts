// The list of the registers of document numbers.
import {canSome} from '#core'
import {pluckIds} from '#lib'
import {defineList} from '#services/lists'
import {confirmButton} from '#web'
import {countRegisterNumbers, type RegisterRow, visibleRegisters} from './register.store.ts'
import {defaultRegisterKinds, registerName, registerPath, registersPath, registerYear} from './register.ts'

export const registerList = defineList<RegisterRow>({
  path: registersPath,
  title: 'register.title',
  allows: (ability) => canSome(ability, 'read', 'Register'),
  isGrouped: false,
  exports: false,
  view: 'registers/index',
  async open({deps: {db}, ability, today, lang, t}) {
    const rows = await visibleRegisters(db, ability)
    const counts = await countRegisterNumbers(db, pluckIds(rows))
    const year = registerYear(today)
    const mayEdit = canSome(ability, 'edit', 'Register')
    const isBegun = defaultRegisterKinds.every(({code}) => rows.some((row) => row.year === year && row.code === code))
    const countColumn = (state: string, label: string) => ({
      name: state,
      label: t(label),
      kind: 'number' as const,
      value: ({id}: RegisterRow) => counts.get(id)?.get(state) ?? 0,
    })
    const begin = {action: registersPath, label: t('register.begin', {year}), what: t('register.beginWhat', {year})}
    return {
      columns: [
        {name: 'name', label: t('register.one'), value: (row) => registerName(row, lang)},
        {
          name: 'year',
          label: t('register.year'),
          value: (row) => String(row.year),
          valueLabel: (each) => (/^\d{4}$/.test(each) ? t('date.bothYears', {year: Number(each)}) : each),
        },
        {name: 'last', label: t('register.last'), kind: 'number', value: (row) => row.lastNumber, format: String},
        countColumn('reserved', 'register.reserved'),
        countColumn('released', 'register.released'),
      ],
      readAll: () => rows,
      href: ({id}) => registerPath(id),
      page: () => ({
        lead: t('register.lead'),
        links: [mayEdit && {label: t('register.kind.title'), href: `${registersPath}/new`}],
        empty: {why: t('register.none'), todo: t('register.noneTodo')},
        slots: {begin: mayEdit && !isBegun ? confirmButton(begin, t) : null},
      }),
    }
  },
})
